import type { EraId } from '../era/era.ts';
import { DEFAULT_NETWORK, numberedMachines, type ClusterShape } from '../world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../world/recording.ts';
import type { DrillLimits } from './limits.ts';

/** A stack file. */
export interface Source {
	name: string;
	text: string;
}

/** The input of a drill: the stack files, and the swarm to test them on. */
export interface DrillInput {
	/** Name of the stack file, without its folder. */
	name: string;
	text: string;
	/** Additional stack files to merge into the first, as with repeated `-c` flags. */
	overrides?: readonly Source[];
	/** Paths of env files to use instead of `.env`. Later files override earlier ones. */
	envFiles?: readonly string[];
	/** Reads a file by its path as written in the stack file. Returns undefined if it doesn't exist. */
	read(path: string): string | undefined;
	variable(name: string): string | undefined;
	/** A recording that sets up the swarm. The drill starts from its final state. */
	swarm: Recording;
	/** True if `swarm` is a copy of the user's own swarm, so the drill needn't make assumptions about the nodes. */
	isOwnSwarm: boolean;
	/** True if the user chose the number of nodes, so it isn't reported as an assumption. */
	isOwnCount?: boolean;
	/** The stack's name. If omitted, it's inferred from the file and the swarm. */
	stack?: string;
	/** For each service, the nodes that hold its data in the user's swarm. The node whose data is in use comes first. */
	homes?: readonly { service: string; nodes: readonly string[] }[];
	/** If true, reports findings without testing patches, which takes less than half the time. */
	skipsPatches?: boolean;
}

export const sourcesOf = ({
	name,
	text,
	overrides = []
}: Pick<DrillInput, 'name' | 'text' | 'overrides'>): Source[] => [{ name, text }, ...overrides];

export const withSources = (request: DrillInput, [first, ...overrides]: readonly Source[]): DrillInput => ({
	...request,
	...first,
	overrides
});

/**
 * The default cluster: three managers, so that one can fail, and two workers, so that a task can move to another
 * worker.
 */
export const DEFAULT_DRILL_CLUSTER: ClusterShape = {
	machines: numberedMachines(3, 2),
	formed: true,
	network: DEFAULT_NETWORK
};

export function emptySwarm(era: EraId, cluster = DEFAULT_DRILL_CLUSTER, seed = 1): Recording {
	return { version: RECORDING_VERSION, seed, era, cluster, missingImages: [], lesson: '', inputs: [], end: 0 };
}

/** Thrown if the drill can't start. */
export class CannotDrill extends Error {
	override name = 'CannotDrill';
	/** @param why the limit that the stack exceeds, or 'swarm' if the swarm can't deploy stacks */
	constructor(readonly why: keyof DrillLimits | 'swarm') {
		super(why);
	}
}
