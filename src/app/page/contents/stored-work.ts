import type { Progress } from '../../../classroom/progress/progress.ts';
import { readPractice } from '../../storage/progress/practice-log.ts';
import { readUiState } from '../../work/saving/ui-state.ts';
import type { WorldStore } from '../../storage/world-store.ts';
import type { CourseEntry } from '../../catalog/site-index.ts';
import type { SavedWork } from './review.ts';

/** Loads the saved data of every lesson that has progress. */
export function storedWork(
	course: readonly CourseEntry[],
	saved: Readonly<Record<string, Progress>>,
	worlds: WorldStore
): SavedWork[] {
	const own = worlds.all().filter(({ isShared }) => !isShared);
	return course.flatMap((entry) => {
		const progress = saved[entry.id];
		if (!progress) return [];
		const world = own.find(({ lesson }) => lesson === entry.id);
		const log = readPractice(entry.id);
		// Fall back to the saved session, where older versions of Swarmlab recorded the use of hints.
		const hinted = log.hinted ?? Object.keys(readUiState(world && worlds.uiState(world.id)).notes?.hints ?? {});
		return { entry, progress, log: { ...log, hinted }, savedAt: world?.at };
	});
}
