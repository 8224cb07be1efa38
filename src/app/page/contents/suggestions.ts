import { hasEnded, isRequired, nextLesson } from '../../catalog/course-route.ts';
import { isReadyFor, type LessonRow } from '../../catalog/overview.ts';
import type { CourseEntry } from '../../catalog/site-index.ts';
import { recentWork, unfinishedWork, type SavedWork } from './review.ts';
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
	/** The lesson that comes after `next`. Only set if `next` is unfinished work or an optional incident. */
	following?: LessonRow | undefined;
}

/**
 * Chooses the lessons to suggest on the start and contents pages. Unfinished work takes priority, unless the learner
 * has since turned to incidents.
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
	const onRoute = nextLesson(course, progressOf, current);
	const next = rowOf(onRoute?.id);

	const unfinished = unfinishedWork(works, last).flatMap((id) => rowOf(id) ?? []);
	const due = ended.some((id) => id === taught) ? undefined : rowOf(taught);
	if (due && !unfinished.includes(due)) return { next: due, isReturning: true, others: unfinished };
	const incident = due ? undefined : nextIncident(stages, recentWork(works, last));
	if (incident) {
		const isOffered = onRoute && isRequired(onRoute) && !unfinished.includes(next!);
		return { next: incident, isReturning: true, others: unfinished, following: isOffered ? next : undefined };
	}
	const [open, ...others] = due ? [due, ...unfinished.filter((row) => row !== due)] : unfinished;
	if (!open) return { next, isReturning: ended.length > 0, others };
	const step = open.cells.findIndex(({ id }) => id === progressOf(open.id)?.step);
	const following = ended.length > 0 && next && !unfinished.includes(next) ? next : undefined;
	return { next: open, step: Math.max(0, step), isReturning: true, others, following };
}

/**
 * Chooses another incident for a learner whose last two pieces of work, or whose only one, were optional incidents. A
 * single incident between lessons is a side trip. After a solved incident, the next one isn't easier, if there's a choice.
 * @param recent most recent first
 */
function nextIncident(stages: readonly StageView[], recent: readonly SavedWork[]): LessonRow | undefined {
	const isEndedIncident = ({ entry, progress }: SavedWork): boolean =>
		!!entry.difficulty && !!entry.isElective && hasEnded(entry, progress);
	const [latest] = recent;
	if (!latest || !recent.slice(0, 2).every(isEndedIncident)) return undefined;
	const level = latest.progress.done.length > 0 ? latest.entry.difficulty! : 1;
	const isEasier = (row: LessonRow): number => Number(row.difficulty! < level);
	return stages
		.flatMap(({ rows }) => rows)
		.filter(({ id, difficulty }) => difficulty && !recent.some(({ entry }) => entry.id === id))
		.sort(
			(a, b) =>
				isEasier(a) - isEasier(b) || a.difficulty! - b.difficulty! || Number(isReadyFor(b)) - Number(isReadyFor(a))
		)[0];
}
