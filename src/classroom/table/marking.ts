// Computes marks from learners' reports, for the class page and `swarmlab grade`.
import { assignedSeed, assignmentKey, type Assignment } from '../../core/grading/assignment.ts';
import type { ReplayResult } from '../../core/grading/attempt.ts';
import { isForAssignment, marksOf, withVerdict, type Mark } from '../../core/grading/marks.ts';
import { withCurrentStepIds, type Progress } from '../progress/progress.ts';
import { accountKey } from '../uploads/accounts.ts';
import { hashesOf } from '../uploads/report-keys.ts';
import type { Report } from '../uploads/report.ts';
import type { Correction } from './decisions.ts';
import type { Row } from './rows.ts';
import { standingOf, type ClassLesson, type Marked } from './standing.ts';

/** One learner's recordings of one lesson. */
export interface Replay {
	report: Report;
	lesson: string;
	seed: number;
	attempts: unknown;
}

/** A placeholder for when there's no assignment. No file matches it, so every file is marked "not verified". */
const NO_ASSIGNMENT: Assignment = { class: '', title: '', due: Infinity, lessons: [] };

/** Infers the assignment by majority vote among the files, because a single file can't be trusted. */
export function commonAssignment(reports: readonly Report[]): Assignment | undefined {
	const commonest = (all: readonly Assignment[], textOf: (one: Assignment) => string): Assignment[] => {
		const groups = new Map<string, Assignment[]>();
		for (const one of all) groups.set(textOf(one), [...(groups.get(textOf(one)) ?? []), one]);
		return [...groups.values()].sort((a, b) => b.length - a.length)[0] ?? [];
	};
	const intact = reports.filter(({ state, assignment }) => assignment && state === 'intact');
	const named = (intact.length > 0 ? intact : reports).flatMap(({ assignment }) => assignment ?? []);
	return commonest(commonest(named, assignmentKey), JSON.stringify)[0];
}

/** Returns the replays needed to mark the reports, shortest first, so that a long replay doesn't delay the rest. */
export function replaysOf(
	assignment: Assignment,
	lessons: readonly ClassLesson[],
	reports: readonly Report[]
): Replay[] {
	return reports
		.filter((report) => isForAssignment(assignment, report))
		.flatMap((report) =>
			lessons.flatMap(({ id: lesson }) => {
				const attempts = report.attempts?.[lesson];
				const seed = assignedSeed(assignment, report.name, lesson);
				return attempts === undefined ? [] : { report, lesson, seed, attempts };
			})
		)
		.sort((a, b) => lengthOf(a) - lengthOf(b));
}

/** Returns the total duration of a replay's recordings, in virtual ms. The recordings haven't been validated yet. */
function lengthOf({ attempts }: Replay): number {
	const all = (Array.isArray(attempts) ? attempts : []) as ({ recording?: { end?: unknown } } | null)[];
	return all.reduce((sum, one) => sum + (typeof one?.recording?.end === 'number' ? one.recording.end : 0), 0);
}

/**
 * Computes the mark for each row.
 * @param replayed returns a report's replay results, by lesson ID
 */
export function markAll(
	assignment: Assignment | undefined,
	lessons: readonly ClassLesson[],
	rows: readonly Row[],
	replayed: (report: Report) => Readonly<Record<string, ReplayResult>>
): Marked[] {
	const graded = assignment ?? NO_ASSIGNMENT;
	const submissions = rows.map(({ report, name, account, number }) => ({
		...report,
		learner: name,
		number,
		account: account && { id: accountKey(account), name: account.isAnonymous ? '' : account.name },
		hashes: hashesOf(report),
		lessons: withCurrentSteps(report, lessons),
		replayed: replayed(report)
	}));
	return marksOf(graded, lessons, submissions).map((calculated, i) => {
		const row = rows[i]!;
		const { report, correction } = row;
		const mark = correction ? applyCorrection(calculated, correction) : calculated;
		const shown = isForAssignment(graded, report)
			? confirmedProgress(submissions[i]!.lessons, lessons, mark)
			: report.lessons;
		return { ...standingOf({ ...report, lessons: shown }, lessons), report, row, mark, calculated };
	});
}

/** Applies the teacher's correction to a mark. The verdict is 'ungraded' if and only if the result has no points. */
function applyCorrection(calculated: Mark, correction: Correction): Mark {
	const judged = correction.verdict === 'ungraded' ? calculated : withVerdict(calculated, correction.verdict);
	const points = correction.points ?? judged.points;
	if (points === undefined) return { ...judged, verdict: 'ungraded' };
	return { ...judged, points, verdict: judged.verdict === 'ungraded' ? 'partly' : judged.verdict };
}

function withCurrentSteps({ lessons: all }: Report, lessons: readonly ClassLesson[]): Record<string, Progress> {
	const renamed = lessons.flatMap(({ id, steps }) =>
		all[id] ? [[id, withCurrentStepIds(all[id], steps)] as const] : []
	);
	return { ...all, ...Object.fromEntries(renamed) };
}

/** Replaces the completed steps that a file claims with those that the replays confirmed. */
function confirmedProgress(
	claimed: Readonly<Record<string, Progress>>,
	lessons: readonly ClassLesson[],
	mark: Mark
): Record<string, Progress> {
	const entries = lessons.flatMap(({ id }, i): [string, Progress][] => {
		const { done, assisted, isCutShort } = mark.lessons[i]!;
		// Keep the claimed progress if the replay was cut short, because later steps weren't checked.
		if (isCutShort && claimed[id]) return [[id, claimed[id]]];
		const own = claimed[id] ?? (done.length > 0 ? { step: '', assisted: [], answers: {} } : undefined);
		return own ? [[id, { ...own, done, assisted: [...own.assisted, ...assisted] }]] : [];
	});
	return Object.fromEntries(entries);
}
