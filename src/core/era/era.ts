import type { ApiVersion } from './api-version.ts';
import type { Capabilities } from './capabilities.ts';

/** A version of Docker. */
export type EraId = '1.12.0-rc1' | '1.12.3' | '19.03' | '20.10' | '28.2' | '29';

/** All simulated Docker versions, oldest first. Version comparisons rely on this order. */
export const ERA_IDS: readonly EraId[] = ['1.12.0-rc1', '1.12.3', '19.03', '20.10', '28.2', '29'];

/** The Docker version for lessons, scripts and worlds that don't specify one. Changing it would change their output. */
export const DEFAULT_ERA: EraId = '28.2';

/** The highest API version that each Docker version supports. */
export const API_VERSIONS: Readonly<Record<EraId, ApiVersion>> = {
	'1.12.0-rc1': '1.24',
	'1.12.3': '1.24',
	'19.03': '1.40',
	'20.10': '1.41',
	'28.2': '1.50',
	'29': '1.54'
};

export interface Build {
	version: string;
	apiVersion: string;
	/** The oldest API version that the engine accepts or the client falls back to. Empty if the build has no minimum. */
	minApiVersion: string;
	goVersion: string;
	gitCommit: string;
	/** The build time, as printed by `docker version`. */
	built: string;
	os: string;
	arch: string;
	/** The platform name that `docker version` prints after "Client:" or "Server:". May be empty. */
	platform: string;
}

/** The version of a program that ships with the engine, such as containerd or runc. */
interface Component {
	version: string;
	commit: string;
}

export interface Hardware {
	kernel: string;
	operatingSystem: string;
	/** The CPU architecture, as printed by `uname -m`. */
	architecture: string;
	cpus: number;
	memoryBytes: number;
}

export interface Era {
	id: EraId;
	client: Build;
	engine: Build;
	components: { containerd: Component; runc: Component; init: Component };
	/** The default hardware of machines. A cluster's configuration can override it. */
	hardware: Hardware;
	storage: { driver: string; status: readonly (readonly [string, string])[] };
	/** The container runtimes that `docker info` lists, keyed by name. */
	runtimes: Readonly<Record<string, { path: string }>>;
	securityOptions: readonly string[] | null;
	/** The simulated wall-clock time at which a simulation starts, in Unix milliseconds. */
	epochMs: number;
	raft: { heartbeatTick: number; electionTick: number; snapshotInterval: number; logEntriesForSlowFollowers: number };
	/** The default subnet of the ingress network. */
	ingressSubnet: string;
	/** The client's argument parser: Docker's own mflag package (until 1.12) or cobra. */
	commandLine: 'mflag' | 'cobra';
	/** Behaviour that differs between Docker versions. */
	capabilities: Capabilities;
}

/** Returns true if Docker version `era` is the same as or newer than `since`. */
export function atLeast(era: EraId, since: EraId): boolean {
	return ERA_IDS.indexOf(era) >= ERA_IDS.indexOf(since);
}
