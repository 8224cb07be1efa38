// Notes the solutions that a learner opens while a lesson is their homework. A lesson's progress can't tell these from
// the ones that they saw before. Like attempts, the notes are stored by lesson and assigned seed.
import { isStringArray, withCurrentStepIds, type Progress } from '../../../classroom/progress/progress.ts';
import type { StepIds } from '../../../core/lesson/step-ids.ts';
import { parseStored, storage, type PageStorage } from '../storage.ts';

const seenIn = (store: PageStorage, lesson: string, seed: number): string[] =>
	parseStored(store.read(`seen.${lesson}.${seed}`), isStringArray) ?? [];

export function noteSeen(lesson: string, seed: number, steps: readonly string[], store = storage): void {
	if (steps.length === 0) return;
	store.write(`seen.${lesson}.${seed}`, JSON.stringify([...new Set([...seenIn(store, lesson, seed), ...steps])]));
}

/** Returns a lesson's progress without the solutions that the learner only saw outside the homework with this seed. */
export function withoutEarlierSolutions(
	progress: Progress,
	{ id, steps }: { id: string; steps: readonly StepIds[] },
	seed: number
): Progress {
	const { assisted: seen } = withCurrentStepIds({ ...progress, assisted: seenIn(storage, id, seed) }, steps);
	return { ...progress, assisted: progress.assisted.filter((step) => seen.includes(step)) };
}
