import type { EraId } from '../../../core/era/era.ts';
import {
	classicShape,
	DEFAULT_NETWORK,
	numberedMachines,
	UNKNOWN_START_MS
} from '../../../core/world/cluster-shape.ts';
import type { Recording } from '../../../core/world/recording.ts';

/** The Docker versions that the sandbox offers, newest first. */
export const SANDBOX_ERAS: readonly EraId[] = ['29', '28.2', '1.12.0-rc1'];

export const MANAGER_COUNTS = [1, 3, 5, 7] as const;
/** The worker counts that have their own button. Other counts can be typed in. */
export const WORKER_COUNTS = [0, 1, 2, 3, 4, 5] as const;
/**
 * Maximum number of workers in a sandbox. It's lower than the CLI's limit, because the browser runs a terminal and a
 * simulated engine for each machine.
 */
export const MAX_WORKERS = 25;

/** The kinds of cluster that the sandbox offers: Docker's swarm mode, or one of two versions of standalone Swarm. */
export const SWARM_KINDS = ['mode', 'rc1', '1.2.5'] as const;
type SwarmKind = (typeof SWARM_KINDS)[number];

export interface SandboxShape {
	managers: number;
	workers: number;
	formed: boolean;
	era: EraId;
	seed: number;
}

/** The values of the sandbox's settings form. `workersText` and `seedText` are unvalidated input. */
export interface Choice {
	kind: SwarmKind;
	managers: number;
	workersText: string;
	formed: boolean;
	era: EraId;
	seedText: string;
}

export const DEFAULT_CHOICE: Readonly<Choice> = {
	kind: 'mode',
	managers: 3,
	workersText: '2',
	formed: true,
	era: SANDBOX_ERAS[0]!,
	seedText: '7'
};

/** Returns an empty recording that starts the chosen cluster, or undefined if the form has an invalid value. */
export function recordingOf({ kind, managers, workersText, formed, era, seedText }: Choice): Recording | undefined {
	const seed = parseSeed(seedText);
	const workers = parseWorkers(workersText);
	if (seed === undefined) return undefined;
	if (kind !== 'mode') return withStartTime(classicRecording(kind, seed));
	return workers === undefined ? undefined : withStartTime(sandboxRecording({ managers, workers, formed, era, seed }));
}

/**
 * Lets stand-ins take as long to start as in the drill, so that both say the same about an update. Embeds don't get
 * this, because their pages' scripts may send a request right after starting a container.
 */
function withStartTime(recording: Recording): Recording {
	return { ...recording, version: 6, cluster: { ...recording.cluster, standInStartMs: UNKNOWN_START_MS } };
}

export const hasStacks = (era: EraId): boolean => !era.startsWith('1.12');

/**
 * Adjusts the settings so that a stack can be deployed right away: an initialised swarm, on a Docker version that
 * supports stacks.
 */
export function forStacks(choice: Choice): Choice {
	return { ...choice, kind: 'mode', formed: true, era: hasStacks(choice.era) ? choice.era : DEFAULT_CHOICE.era };
}

/** Parses a random seed. Returns undefined unless the text is an unsigned 32-bit integer. */
export function parseSeed(text: string): number | undefined {
	return parseCount(text, 4_294_967_295);
}

/** Parses a number of workers. Returns undefined if it's invalid or too large. */
export function parseWorkers(text: string): number | undefined {
	return parseCount(text, MAX_WORKERS);
}

function parseCount(text: string, max: number): number | undefined {
	if (!/^\d{1,10}$/.test(text.trim())) return undefined;
	const count = Number(text.trim());
	return count <= max ? count : undefined;
}

export function sandboxRecording({ managers, workers, formed, era, seed }: SandboxShape): Recording {
	return {
		// Use a literal, because importing the version constant would make the form load another chunk. The compiler checks
		// that the value is correct.
		version: 1,
		seed,
		era,
		cluster: { machines: numberedMachines(managers, workers), formed, network: DEFAULT_NETWORK },
		missingImages: [],
		lesson: '',
		inputs: [],
		end: 0
	};
}

/** Returns an empty recording with the machines of the standalone Swarm lessons, running Docker 1.12.0-rc1. */
function classicRecording(version: Exclude<SwarmKind, 'mode'>, seed: number): Recording {
	return {
		version: 1,
		seed,
		era: '1.12.0-rc1',
		cluster: classicShape(version),
		missingImages: [],
		lesson: '',
		inputs: [],
		end: 0
	};
}
