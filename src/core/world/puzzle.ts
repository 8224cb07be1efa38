// A puzzle is an input of a sandbox's recording, so it goes wherever that goes: into links, files and storage.
import type { Input } from './recording.ts';

/** Something that a puzzle's fix has to bring back. Its check compares with the virtual time `workedAt`, in ms. */
export type PuzzleGoal = { workedAt: number } & (
	| { kind: 'data'; service: string }
	| { kind: 'quorum' }
	| { kind: 'port'; port: number; service: string }
	/** `image` is the repository, without a tag. */
	| { kind: 'replicas'; service: string; count: number; image: string }
	| { kind: 'node'; machine: string }
);

/** Hands a broken sandbox over to somebody else, who gets new terminals. Everything before it is the puzzle's history. */
export interface Puzzle {
	type: 'puzzle';
	/** The sender's sentence, as plain text. */
	symptom: string;
	goals: PuzzleGoal[];
}

export const MAX_SYMPTOM_LENGTH = 300;
export const MAX_PUZZLE_GOALS = 50;

/** Returns a recording's puzzle. A solved one can be broken and shared again, so it's the last. */
export const puzzleIn = (inputs: readonly Input[]): (Puzzle & { t: number }) | undefined =>
	inputs.findLast((input) => input.type === 'puzzle');
