// From reports to marks, for the class page and for `swarmlab grade`.
import { assignedSeed, assignmentKey, type Assignment } from '../../core/grading/assignment.ts';
import type { ReplayResult } from '../../core/grading/attempt.ts';
import { isForAssignment, marksOf, withVerdict, type Mark } from '../../core/grading/marks.ts';
import { withNewNames, type Progress } from '../progress/progress.ts';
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

/** Nothing is for this one, so every file is "not verified". */
const NO_ASSIGNMENT: Assignment = { class: '', title: '', due: Infinity, lessons: [] };

/** The assignment that most files name, as most of them describe it. A single file can say anything. */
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

/** What has to be replayed before these reports can be marked. The shortest come first, so that they don't wait for a long one. */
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

/** The virtual milliseconds that a replay's recordings claim to have. They haven't been checked yet. */
function lengthOf({ attempts }: Replay): number {
	const all = (Array.isArray(attempts) ? attempts : []) as ({ recording?: { end?: unknown } } | null)[];
	return all.reduce((sum, one) => sum + (typeof one?.recording?.end === 'number' ? one.recording.end : 0), 0);
}

/** @param replayed the results of `replaysOf`, by lesson */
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
		lessons: withTodaysSteps(report, lessons),
		replayed: replayed(report)
	}));
	return marksOf(graded, lessons, submissions).map((calculated, i) => {
		const row = rows[i]!;
		const { report, correction } = row;
		const mark = correction ? corrected(calculated, correction) : calculated;
		const shown = isForAssignment(graded, report) ? confirmed(submissions[i]!.lessons, lessons, mark) : report.lessons;
		return { ...standingOf({ ...report, lessons: shown }, lessons), report, row, mark, calculated };
	});
}

/** A row is "not graded yet" exactly as long as it has no points, from its replays or from the teacher. */
function corrected(calculated: Mark, correction: Correction): Mark {
	const judged = correction.verdict === 'ungraded' ? calculated : withVerdict(calculated, correction.verdict);
	const points = correction.points ?? judged.points;
	if (points === undefined) return { ...judged, verdict: 'ungraded' };
	return { ...judged, points, verdict: judged.verdict === 'ungraded' ? 'partly' : judged.verdict };
}

function withTodaysSteps({ lessons: all }: Report, lessons: readonly ClassLesson[]): Record<string, Progress> {
	const renamed = lessons.flatMap(({ id, steps }) => (all[id] ? [[id, withNewNames(all[id], steps)] as const] : []));
	return { ...all, ...Object.fromEntries(renamed) };
}

/** The progress with the ticks that the replays have confirmed, in the place of its own. */
function confirmed(
	claimed: Readonly<Record<string, Progress>>,
	lessons: readonly ClassLesson[],
	mark: Mark
): Record<string, Progress> {
	const entries = lessons.flatMap(({ id }, i): [string, Progress][] => {
		const { done, assisted, isCutShort } = mark.lessons[i]!;
		// Where a replay was cut short says nothing about where the learner is.
		if (isCutShort && claimed[id]) return [[id, claimed[id]]];
		const own = claimed[id] ?? (done.length > 0 ? { step: '', assisted: [], answers: {} } : undefined);
		return own ? [[id, { ...own, done, assisted: [...own.assisted, ...assisted] }]] : [];
	});
	return Object.fromEntries(entries);
}
