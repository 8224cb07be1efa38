import type { EraId } from '../era/era.ts';
import { DEFAULT_NETWORK, numberedMachines, type ClusterShape } from '../world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../world/recording.ts';
import type { DrillLimits } from './limits.ts';

/** A stack file. */
export interface Source {
	name: string;
	text: string;
}

/** What to drill, and where. */
export interface Order {
	/** Of the stack file, without its folder. */
	name: string;
	text: string;
	/** Further stack files, which are merged into it as with `-c`. */
	overrides?: readonly Source[];
	/** Paths for `read`. Their variables are used instead of those in `.env`, and later ones win. */
	envFiles?: readonly string[];
	/** The text of a file that the stack file names, by its path as written there; undefined if there's none. */
	read(path: string): string | undefined;
	variable(name: string): string | undefined;
	/** The drill begins at its end. */
	swarm: Recording;
	/** It's a copy of the user's swarm, so its nodes are the real ones. */
	isOwnSwarm: boolean;
	/** The user has chosen the number of nodes, so that's no guess. */
	isOwnCount?: boolean;
	/** The stack's name. Without it, the drill looks for one in the file and on the swarm. */
	stack?: string;
	/** The nodes on which the user's swarm has each service's data today. The one that's in use comes first. */
	homes?: readonly { service: string; nodes: readonly string[] }[];
	/** Only looks for findings, which takes less than half the time. */
	skipsPatches?: boolean;
}

export const sourcesOf = ({ name, text, overrides = [] }: Pick<Order, 'name' | 'text' | 'overrides'>): Source[] => [
	{ name, text },
	...overrides
];

export const withSources = (order: Order, [first, ...overrides]: readonly Source[]): Order => ({
	...order,
	...first,
	overrides
});

/** Three managers survive the loss of one, and two workers leave a task somewhere to go. */
export const USUAL_CLUSTER: ClusterShape = { machines: numberedMachines(3, 2), formed: true, network: DEFAULT_NETWORK };

export function emptySwarm(era: EraId, cluster = USUAL_CLUSTER, seed = 1): Recording {
	return { version: RECORDING_VERSION, seed, era, cluster, missingImages: [], lesson: '', inputs: [], end: 0 };
}

/** The drill can't begin. */
export class CannotDrill extends Error {
	override name = 'CannotDrill';
	/** @param why the limit that the stack is beyond, or 'swarm' if the swarm can't take stacks */
	constructor(readonly why: keyof DrillLimits | 'swarm') {
		super(why);
	}
}
