import { hasEnded, nextLesson } from '../../catalog/course-route.ts';
import type { LessonRow } from '../../catalog/overview.ts';
import type { CourseEntry } from '../../catalog/site-index.ts';
import { unfinishedWork, type SavedWork } from './review.ts';
import type { StageView } from './stages.ts';

export interface Suggestions {
	/** The lesson to continue or to start next, or undefined if the required lessons are complete. */
	next: LessonRow | undefined;
	/** The index of the step at which to continue, if `next` is unfinished work. */
	step?: number;
	/** True if the learner has begun or finished a lesson, or their class is working on one. */
	isReturning: boolean;
	/** The other unfinished lessons, most recent first. */
	others: LessonRow[];
	/** The lesson that comes after `next`. Only set if `next` is a lesson that the learner has already begun. */
	following?: LessonRow | undefined;
}

/**
 * Chooses the lessons to suggest on the start and contents pages. Unfinished work takes priority.
 * @param last ID of the most recently visited lesson, if any
 * @param taught ID of the lesson that a live class is working on, which comes first unless the learner has finished it
 */
export function suggestLessons(
	course: readonly CourseEntry[],
	stages: readonly StageView[],
	last: string | undefined,
	works: readonly SavedWork[],
	taught?: string
): Suggestions {
	const rowOf = (id?: string): LessonRow | undefined => stages.flatMap(({ rows }) => rows).find((row) => row.id === id);
	const progressOf = (id: string) => works.find(({ entry }) => entry.id === id)?.progress;
	const ended = works.filter(({ entry, progress }) => hasEnded(entry, progress)).map(({ entry }) => entry.id);
	const current = ended.find((id) => id === last);
	const next = rowOf(nextLesson(course, progressOf, current)?.id);

	const unfinished = unfinishedWork(works, last).flatMap((id) => rowOf(id) ?? []);
	const due = ended.some((id) => id === taught) ? undefined : rowOf(taught);
	if (due && !unfinished.includes(due)) return { next: due, isReturning: true, others: unfinished };
	const [open, ...others] = due ? [due, ...unfinished.filter((row) => row !== due)] : unfinished;
	if (!open) return { next, isReturning: ended.length > 0, others };
	const step = open.cells.findIndex(({ id }) => id === progressOf(open.id)?.step);
	const following = ended.length > 0 && next && !unfinished.includes(next) ? next : undefined;
	return { next: open, step: Math.max(0, step), isReturning: true, others, following };
}
