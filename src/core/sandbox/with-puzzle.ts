import type { Puzzle } from '../world/puzzle.ts';
import { PUZZLE_VERSION } from '../world/recording-version.ts';
import type { Recording } from '../world/recording.ts';

/** The virtual ms between the sender's last moment and the puzzle's first, so that nobody watches the damage happen. */
const HAND_OVER_MS = 60_000;

/** Appends a puzzle to a session's recording. */
export function withPuzzle({ outcome: _, ...recording }: Recording, puzzle: Omit<Puzzle, 'type'>): Recording {
	const end = recording.end + HAND_OVER_MS;
	const inputs = [...recording.inputs, { t: end, type: 'puzzle' as const, ...puzzle }];
	return { ...recording, version: PUZZLE_VERSION, inputs, end };
}
