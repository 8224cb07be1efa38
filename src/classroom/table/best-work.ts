// Finds the file with a learner's best verified work in each lesson, with as few replays as possible.
import type { Assignment } from '../../core/grading/assignment.ts';
import type { ReplayResult } from '../../core/grading/attempt.ts';
import { isForAssignment, lessonWorth, VERDICTS, type LessonWorth } from '../../core/grading/marks.ts';
import { withCurrentStepIds } from '../progress/progress.ts';
import { claimedEditions } from '../progress/recorded-work.ts';
import type { Report } from '../uploads/report.ts';
import { withSources, type Row } from './rows.ts';
import { compareRanks, countUnassisted, sortByClaims, stepsIn, type Rank } from './sources.ts';
import type { ClassLesson } from './standing.ts';

/** Returns a report's finished replays, by lesson ID. */
export type Replayed = (report: Report) => Readonly<Record<string, ReplayResult>>;

/** Returns the row with each lesson taken from the file that's worth most, as far as the replays have got. */
export function withBestWork(
	assignment: Assignment,
	row: Row,
	lessons: readonly ClassLesson[],
	replayed: Replayed
): Row {
	const sources = new Map(row.sources);
	for (const lesson of lessons) {
		const { best } = compareFiles(assignment, row, lesson, replayed);
		if (best) sources.set(lesson.id, best);
	}
	return isForAssignment(assignment, row.report) ? withSources(row, sources) : row;
}

/**
 * Goes through a row's files from the highest claim down, and stops at the first one that still needs a replay.
 * @returns the best file so far, and all files whose replays the choice depends on
 */
export function compareFiles(
	assignment: Assignment,
	row: Row,
	lesson: ClassLesson,
	replayed: Replayed
): { best: Report | undefined; compared: Report[] } {
	const { id } = lesson;
	const files = row.ownFiles.filter((file) => isForAssignment(assignment, file));
	const rankOf = (file: Report, { points, confirmed, verdict }: LessonWorth): Rank => {
		const hasSteps = stepsIn(file, id).length > 0;
		const isOnTime = file.savedAt <= assignment.due;
		return [
			points ?? 0,
			points === undefined,
			confirmed > 0,
			hasSteps,
			isOnTime,
			hasSteps && VERDICTS.indexOf(verdict)
		];
	};
	const compared: Report[] = [];
	let best: { file: Report; worth: LessonWorth } | undefined;
	const beatsBest = (file: Report, worth: LessonWorth): boolean =>
		!best || compareRanks(rankOf(file, worth), rankOf(best.file, best.worth)) > 0;
	for (const file of sortByClaims(files, id, assignment)) {
		if (best && !beatsBest(file, worthAtMost(file, best.file, best.worth, id))) continue;
		compared.push(file);
		if (needsReplay(file, id, replayed)) break;
		const worth = worthOf(file, lesson, replayed);
		if (beatsBest(file, worth)) best = { file, worth };
	}
	return { best: best?.file, compared };
}

/** Returns the most that a replay can find in a file, measured by another file whose worth is known. */
export function worthAtMost(file: Report, known: Report, worth: LessonWorth, lesson: string): LessonWorth {
	const earning = countUnassisted(file, lesson);
	// In another edition of the lesson, fewer steps can be worth more points.
	const editions = new Set([file, known].flatMap(({ attempts }) => [...claimedEditions(attempts?.[lesson])]));
	const mayEarnMore = earning > (editions.size > 1 ? 0 : worth.earning);
	const points = mayEarnMore ? Infinity : earning === worth.earning ? (worth.points ?? 0) : 0;
	return { points, earning, confirmed: stepsIn(file, lesson).length, verdict: 'verified' };
}

export const needsReplay = (file: Report, lesson: string, replayed: Replayed): boolean =>
	file.attempts?.[lesson] !== undefined && !replayed(file)[lesson];

export function worthOf(file: Report, lesson: ClassLesson, replayed: Replayed): LessonWorth {
	const progress = file.lessons[lesson.id];
	const lessons = progress ? { [lesson.id]: withCurrentStepIds(progress, lesson.steps) } : {};
	return lessonWorth(lesson, { lessons, replayed: replayed(file) });
}
