import type { EraId } from '../../../core/era/era.ts';
import { classicShape, DEFAULT_NETWORK, numberedMachines } from '../../../core/world/cluster-shape.ts';
import type { Recording } from '../../../core/world/recording.ts';

/** Versions of Docker that can be had, newest first. */
export const SANDBOX_ERAS: readonly EraId[] = ['29', '28.2', '1.12.0-rc1'];

export const MANAGER_COUNTS = [1, 3, 5, 7] as const;
/** Numbers of workers with a button; any other one up to the largest can be typed. */
export const WORKER_COUNTS = [0, 1, 2, 3, 4, 5] as const;
/** Each machine has a terminal and a simulated engine, so a browser has less room than the command line. */
export const MOST_WORKERS = 25;

/** What makes a cluster of machines: Docker itself, or the program of before in one of its versions. */
export const SWARMS = ['mode', 'rc1', '1.2.5'] as const;
type SwarmKind = (typeof SWARMS)[number];

export interface SandboxShape {
	managers: number;
	workers: number;
	formed: boolean;
	era: EraId;
	seed: number;
}

/** What the form says. The two texts are as they were typed. */
export interface Choice {
	kind: SwarmKind;
	managers: number;
	workersText: string;
	formed: boolean;
	era: EraId;
	seedText: string;
}

export const USUAL_CHOICE: Readonly<Choice> = {
	kind: 'mode',
	managers: 3,
	workersText: '2',
	formed: true,
	era: SANDBOX_ERAS[0]!,
	seedText: '7'
};

/** @returns undefined if something in the form is wrong */
export function recordingOf({ kind, managers, workersText, formed, era, seedText }: Choice): Recording | undefined {
	const seed = parseSeed(seedText);
	const workers = parseWorkers(workersText);
	if (seed === undefined) return undefined;
	if (kind !== 'mode') return classicRecording(kind, seed);
	return workers === undefined ? undefined : sandboxRecording({ managers, workers, formed, era, seed });
}

export const hasStacks = (era: EraId): boolean => !era.startsWith('1.12');

/** The nearest choice on which a stack can be deployed at once. */
export function forStacks(choice: Choice): Choice {
	return { ...choice, kind: 'mode', formed: true, era: hasStacks(choice.era) ? choice.era : USUAL_CHOICE.era };
}

/** What is typed as a seed → the seed, or undefined when it is none. */
export function parseSeed(text: string): number | undefined {
	return parseCount(text, 4_294_967_295);
}

/** What is typed as a number of workers → the number, or undefined when it's impossible. */
export function parseWorkers(text: string): number | undefined {
	return parseCount(text, MOST_WORKERS);
}

function parseCount(text: string, most: number): number | undefined {
	if (!/^\d{1,10}$/.test(text.trim())) return undefined;
	const count = Number(text.trim());
	return count <= most ? count : undefined;
}

export function sandboxRecording({ managers, workers, formed, era, seed }: SandboxShape): Recording {
	return {
		// Importing the constant would cost the form another file. The compiler checks that they're the same.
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

/** The machines of the lessons on classic Swarm, before anything was typed; engines are of its time. */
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
