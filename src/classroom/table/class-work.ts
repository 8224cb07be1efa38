// The lessons from class, which the table shows beside the homework. They have ticks, but no points.
import type { Assignment } from '../../core/grading/assignment.ts';
import { isSamePerson } from '../../core/grading/names.ts';
import type { Progress } from '../progress/progress.ts';
import type { Report } from '../uploads/report.ts';
import { progressOf, type Row } from './rows.ts';
import { chooseSources, progressFrom } from './sources.ts';

/**
 * Returns the IDs of the class's lessons that aren't homework. If the class takes the whole course, these are the
 * lessons that anybody has started.
 * @param course the IDs of all lessons
 */
export function taughtLessons(
	assignment: Assignment | undefined,
	course: readonly string[],
	rows: readonly Row[]
): string[] {
	if (!assignment?.taught) return [];
	const { taught, lessons } = assignment;
	const files = rows.flatMap(filesWithTicks);
	const ids = taught.length > 0 ? taught : course.filter((id) => files.some((file) => file.lessons[id]));
	return ids.filter((id) => course.includes(id) && !lessons.includes(id));
}

/** Takes each lesson from the learner's file with the most ticks in it, so that a file from home erases none. */
export function classProgress(row: Row, lessons: readonly { id: string }[]): Record<string, Progress> {
	const files = filesWithTicks(row).sort((a, b) => b.savedAt - a.savedAt);
	return Object.fromEntries(
		lessons.flatMap(({ id }) => {
			const [best] = files.flatMap((file) => file.lessons[id] ?? []).sort((a, b) => b.done.length - a.done.length);
			return best ? [[id, best] as const] : [];
		})
	);
}

/**
 * Returns the report to take a learner's quiz answers from. Live progress is preferred, because learners can keep
 * answering after they hand in.
 */
export function answersOf(row: Row): Report {
	const seats = [row.report, ...row.others].filter(isLiveProgress);
	return { ...row.report, name: row.name, lessons: { ...progressOf(row), ...progressFrom(chooseSources(seats)) } };
}

/** Returns true for what a live class receives by itself, as opposed to a file that the learner has handed in. */
export const isLiveProgress = ({ seat, assignment }: Report): boolean => seat !== undefined && !assignment;

/** Returns a row's files, without edited ones and without a classmate's file in the same upload. */
const filesWithTicks = ({ report, others, made }: Row): Report[] =>
	[report, ...others].filter(
		({ state, seat, name }) => state !== 'edited' && (seat || made === 'merged' || isSamePerson(name, report.name))
	);
