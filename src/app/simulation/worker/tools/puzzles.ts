// Entry point of the lazy chunk that makes and checks puzzles.
import type { Shortfall } from '../../../../core/sandbox/goal-check.ts';
import { PuzzleCopy, unsolved } from '../../../../core/sandbox/puzzle-copy.ts';
import type { Recording } from '../../../../core/world/recording.ts';

export { draftPuzzle } from '../../../../core/sandbox/draft-puzzle.ts';

let prepared: PuzzleCopy | undefined;

export function prepareFix(recording: Recording): void {
	prepared = new PuzzleCopy(unsolved(recording));
}

export function checkFix(recording: Recording): (Shortfall | undefined)[] {
	const puzzle = unsolved(recording);
	// Labs that are embedded in one page share a worker, so the prepared copy may be another puzzle's.
	const copy = JSON.stringify(prepared?.puzzle) === JSON.stringify(puzzle) ? prepared! : new PuzzleCopy(puzzle);
	prepared = undefined;
	return copy.testFix(recording);
}
