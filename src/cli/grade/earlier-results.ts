// Finds each lesson's score among the results of a learner's earlier uploads to Gradescope.
import type { ClassLesson } from '../../classroom/table/standing.ts';
import { LESSON_POINTS } from '../../core/grading/marks.ts';

/** A lesson's entry in results.json. */
export interface LessonResult {
	/** The lesson's ID. Results from 1.21.0 and earlier have none. */
	lesson?: string;
	name: string;
	score: number;
	output: string;
}

/** Returns the lessons' results for each of `previous_submissions`. An upload that couldn't be graded has none. */
export function uploadsIn(submissions: unknown): LessonResult[][] {
	const listOf = <T>(value: unknown): (T | null)[] => (Array.isArray(value) ? (value as T[]) : []);
	return listOf<{ results?: { tests?: unknown } | null }>(submissions).map((one) =>
		listOf<Record<string, unknown>>(one?.results?.tests).map((test) => {
			const lesson = (test?.['extra_data'] as { lesson?: unknown } | null | undefined)?.lesson;
			return {
				...(typeof lesson === 'string' && { lesson }),
				name: String(test?.['name']),
				score: Number(test?.['score']),
				output: String(test?.['output'] ?? '')
			};
		})
	);
}

/**
 * Returns the earlier results of each lesson, by its ID. No result counts for two lessons.
 * @param isInCourse returns true if any lesson has this title today, even one that isn't in the assignment
 */
export function resultsByLesson(
	uploads: readonly (readonly LessonResult[])[],
	lessons: readonly ClassLesson[],
	isInCourse: (title: string) => boolean
): Map<string, LessonResult[]> {
	const found = new Map<string, LessonResult[]>(lessons.map(({ id }) => [id, []]));
	for (const results of uploads) {
		const ids = lessonIds(results, lessons, isInCourse);
		for (const [i, result] of results.entries())
			if (result.score <= LESSON_POINTS) found.get(ids[i] ?? '')?.push(result);
	}
	return found;
}

/** Identifies the lessons of one upload's results. Without IDs, it goes by their titles, places and numbers of steps. */
function lessonIds(
	results: readonly LessonResult[],
	lessons: readonly ClassLesson[],
	isInCourse: (title: string) => boolean
): (string | undefined)[] {
	const ids = results.map(({ lesson }) => lesson);
	const match = (fits: (result: LessonResult, lesson: ClassLesson, isSamePlace: boolean) => boolean): void => {
		for (const [i, result] of results.entries())
			ids[i] ??= lessons.find((one, place) => !ids.includes(one.id) && fits(result, one, place === i))?.id;
	};
	const hasSameSteps = ({ output }: LessonResult, { steps }: ClassLesson): boolean =>
		Number(/^\d+ of (\d+)/.exec(output)?.[1] ?? steps.length) === steps.length;
	const isNamesake = ({ name }: LessonResult): boolean => results.filter((one) => one.name === name).length > 1;
	// Namesakes go first by their place, because one of them may have got a title of its own since.
	match(
		(result, lesson, isSamePlace) =>
			isSamePlace &&
			hasSameSteps(result, lesson) &&
			(result.name === lesson.title || (isNamesake(result) && !results.some(({ name }) => name === lesson.title)))
	);
	match((result, lesson) => result.name === lesson.title && hasSameSteps(result, lesson));
	match((result, lesson) => result.name === lesson.title);
	// A title that's still in use belongs to a lesson that the teacher has replaced, and not renamed.
	match((result, lesson, isSamePlace) => isSamePlace && hasSameSteps(result, lesson) && !isInCourse(result.name));
	return ids;
}
