// Ranks a learner's files by what they claim for a lesson. `best-work.ts` checks that ranking against the replays.
import type { Assignment } from '../../core/grading/assignment.ts';
import { isForAssignment } from '../../core/grading/marks.ts';
import type { Progress } from '../progress/progress.ts';
import { claimedSteps } from '../progress/recorded-work.ts';
import type { Report } from '../uploads/report.ts';

/** The file that counts for each lesson, by lesson ID. */
export type Sources = ReadonlyMap<string, Report>;

/** The criteria by which files are compared, most important first. Higher is better, and true beats false. */
export type Rank = readonly (number | boolean)[];

/** Returns a positive number if `one` is the better rank, a negative one if `other` is, and 0 for a tie. */
export const compareRanks = (one: Rank, other: Rank): number =>
	one.map((value, i) => Number(value) - Number(other[i])).find(Boolean) ?? 0;

/**
 * Chooses the file that claims the most in each lesson.
 * @param files one learner's files, newest first
 */
export function chooseSources(files: readonly Report[], assignment?: Assignment): Sources {
	const lessons = new Set(files.flatMap((file) => Object.keys({ ...file.lessons, ...file.attempts })));
	return new Map([...lessons].map((lesson) => [lesson, sortByClaims(files, lesson, assignment)[0]!]));
}

/**
 * Returns the files that have a lesson, starting with the one that claims the most. Among equals, a file that's on time
 * comes first, and then the newer one.
 * @param files one learner's files, newest first
 */
export function sortByClaims(files: readonly Report[], lesson: string, assignment?: Assignment): Report[] {
	const rankOf = (file: Report): Rank => {
		const { done = [], assisted = [], skipped = [], answers = {}, tries = {} } = progressIn(file, lesson) ?? {};
		const { length: steps } = stepsIn(file, lesson);
		const isActive = [assisted, skipped, answers, tries].some((part) => Object.keys(part).length > 0);
		if (!assignment || !isForAssignment(assignment, file)) return [0, false, false, steps, done.length, isActive];
		// Ticks without a recording raise a doubt, so they only speak for a file that has nothing else.
		const ticks = steps > 0 ? -Math.max(steps, done.length) : done.length;
		return [countUnassisted(file, lesson), steps > 0, file.savedAt <= assignment.due, steps, ticks, isActive];
	};
	return files
		.filter(({ lessons, attempts = {} }) => Object.hasOwn(lessons, lesson) || Object.hasOwn(attempts, lesson))
		.map((file) => ({ file, rank: rankOf(file) }))
		.sort((a, b) => compareRanks(b.rank, a.rank))
		.map(({ file }) => file);
}

/** Returns each lesson's progress from the file that counts for it. */
export const progressFrom = (sources: Sources): Record<string, Progress> =>
	Object.fromEntries(
		[...sources].flatMap(([lesson, file]) => {
			const progress = progressIn(file, lesson);
			return progress ? [[lesson, progress] as const] : [];
		})
	);

/** Returns true if the file counts for a lesson in which it has completed steps. */
export const hasStepsFrom = (sources: Sources, file: Report): boolean =>
	[...sources].some(([lesson, source]) => source === file && stepsIn(file, lesson).length > 0);

/** Returns the IDs of the steps that a file claims. In a file for an assignment, only recorded steps are included. */
export const stepsIn = (file: Report, lesson: string): readonly string[] =>
	file.attempts ? claimedSteps(file.attempts[lesson]) : (progressIn(file, lesson)?.done ?? []);

/** Counts the steps that would earn points if a replay confirmed all of the file's claims. */
export function countUnassisted(file: Report, lesson: string): number {
	const assisted = new Set(progressIn(file, lesson)?.assisted);
	return stepsIn(file, lesson).filter((step) => !assisted.has(step)).length;
}

/** Lesson IDs come from learners' files, so they can be names such as `constructor`. */
const progressIn = ({ lessons }: Report, lesson: string): Progress | undefined =>
	Object.hasOwn(lessons, lesson) ? lessons[lesson] : undefined;
