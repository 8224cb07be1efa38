import type { ApiVersion } from './api-version.ts';
import type { Capabilities } from './capabilities.ts';

/** A version of Docker. */
export type EraId = '1.12.0-rc1' | '1.12.3' | '19.03' | '20.10' | '28.2' | '29';

/** Oldest first: the order `since` and `until` are compared in. */
export const ERA_IDS: readonly EraId[] = ['1.12.0-rc1', '1.12.3', '19.03', '20.10', '28.2', '29'];

/** The version of lessons, scripts and worlds that don't name one. Changing it would change what they print. */
export const DEFAULT_ERA: EraId = '28.2';

/** The newest API version that clients and engines of an era know. */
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
	/** Oldest API version that an engine answers, or that a client falls back to; '' before there was such a thing. */
	minApiVersion: string;
	goVersion: string;
	gitCommit: string;
	/** As `docker version` prints it. */
	built: string;
	os: string;
	arch: string;
	/** Who built it, as `docker version` says after "Client:" and "Server:"; '' for nobody. */
	platform: string;
}

/** A program that comes with the engine, as `docker version` and `docker info` name it. */
interface Component {
	version: string;
	commit: string;
}

export interface Hardware {
	kernel: string;
	operatingSystem: string;
	/** As uname -m */
	architecture: string;
	cpus: number;
	memoryBytes: number;
}

export interface Era {
	id: EraId;
	client: Build;
	engine: Build;
	components: { containerd: Component; runc: Component; init: Component };
	/** What the machines of this era are unless the cluster says otherwise. */
	hardware: Hardware;
	storage: { driver: string; status: readonly (readonly [string, string])[] };
	/** Names of the runtimes that `docker info` lists, and their programs. */
	runtimes: Readonly<Record<string, { path: string }>>;
	securityOptions: readonly string[] | null;
	/** Virtual wall clock at time 0 (milliseconds since 1970, UTC). */
	epochMs: number;
	raft: { heartbeatTick: number; electionTick: number; snapshotInterval: number; logEntriesForSlowFollowers: number };
	/** Pool of the ingress network. */
	ingressSubnet: string;
	/**
	 * How the client reads its command line: Docker's own flag package with its lists (until 1.12), or cobra.
	 */
	commandLine: 'mflag' | 'cobra';
	/** What it does differently than others. */
	capabilities: Capabilities;
}

/** Whether `era` is `since` or newer. */
export function atLeast(era: EraId, since: EraId): boolean {
	return ERA_IDS.indexOf(era) >= ERA_IDS.indexOf(since);
}
