import type { Progress } from '../../../classroom/progress/progress.ts';
import { readPractice } from '../../storage/progress/practice-log.ts';
import { hintedSteps } from '../../work/saving/hinted-steps.ts';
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
		const log = { ...readPractice(entry.id), hinted: hintedSteps(entry.id, worlds) };
		return { entry, progress, log, savedAt: world?.at };
	});
}
