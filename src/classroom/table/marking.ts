// Computes marks from learners' reports, for the class page and `swarmlab grade`.
import { assignedSeed, assignmentKey, type Assignment } from '../../core/grading/assignment.ts';
import { isForAssignment, marksOf, withVerdict, type Mark } from '../../core/grading/marks.ts';
import { numberKey } from '../../core/grading/names.ts';
import type { Unavailable } from '../../core/grading/submission.ts';
import { withCurrentStepIds, type Progress } from '../progress/progress.ts';
import { accountKey } from '../uploads/accounts.ts';
import { hashesOf } from '../uploads/report-keys.ts';
import type { Report } from '../uploads/report.ts';
import { compareFiles, withBestWork, type Replayed } from './best-work.ts';
import { classProgress, isLiveProgress } from './class-work.ts';
import type { Correction } from './decisions.ts';
import { lossesOf } from './losses.ts';
import { betterFile, findingsOnFiles, rivalsOf } from './other-files.ts';
import { progressOf, sourceFor, type Row } from './rows.ts';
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
	// Files from older sites don't name the class's lessons, so these have a vote of their own.
	const alike = commonest(commonest(named, assignmentKey), (one) => JSON.stringify({ ...one, taught: undefined }));
	return (
		commonest(
			alike.filter(({ taught }) => taught),
			JSON.stringify
		)[0] ?? alike[0]
	);
}

/**
 * Returns the replays needed to mark the rows, shortest first, so that a long replay doesn't delay the rest. Call it
 * again with their results, which show whether any of a learner's other files needs a replay, too.
 */
export function replaysOf(
	assignment: Assignment,
	lessons: readonly ClassLesson[],
	rows: readonly Row[],
	replayed: Replayed
): Replay[] {
	const replayOf = (report: Report, lesson: string): Replay | [] => {
		const attempts = report.attempts?.[lesson];
		if (attempts === undefined || !isForAssignment(assignment, report)) return [];
		return { report, lesson, seed: assignedSeed(assignment, report.name, lesson), attempts };
	};
	return rows
		.map((row) => withBestWork(assignment, row, lessons, replayed))
		.flatMap((row) =>
			lessons.flatMap((lesson) =>
				[
					...compareFiles(assignment, row, lesson, replayed).compared,
					...rivalsOf(assignment, row, lesson, replayed)
				].flatMap((report) => replayOf(report, lesson.id))
			)
		)
		.sort((a, b) => lengthOf(a) - lengthOf(b));
}

/** Returns the total duration of a replay's recordings, in virtual ms. The recordings haven't been validated yet. */
function lengthOf({ attempts }: Replay): number {
	const all = (Array.isArray(attempts) ? attempts : []) as ({ recording?: { end?: unknown } } | null)[];
	return all.reduce((sum, one) => sum + (typeof one?.recording?.end === 'number' ? one.recording.end : 0), 0);
}

interface MarkOptions {
	/** The lessons from class. In each standing, they come before the graded lessons. */
	taught?: readonly ClassLesson[];
	/** The teacher's assignments. A file for one of them isn't a failed attempt to hand in another. */
	known?: readonly Assignment[];
	/** The files that are still being replayed. Their rows have no points yet. */
	waiting?: ReadonlySet<Report>;
}

/** Computes the mark for each row. The rows in the result say which files count, now that they've been replayed. */
export function markAll(
	assignment: Assignment | undefined,
	lessons: readonly ClassLesson[],
	claimedRows: readonly Row[],
	replayed: Replayed,
	{ taught = [], known = [], waiting }: MarkOptions = {}
): Marked[] {
	const graded = assignment ?? NO_ASSIGNMENT;
	const rows = claimedRows.map((row) => withBestWork(graded, row, lessons, replayed));
	const isHandIn = (file: Report): boolean =>
		isForAssignment(graded, file) || !(isLiveProgress(file) || known.some((other) => isForAssignment(other, file)));
	const submissions = rows.map((row) => {
		const { report, name, account, number } = row;
		const byLesson = <T>(valueIn: (file: Report, lesson: string) => T | undefined): Record<string, T> =>
			Object.fromEntries(
				lessons.flatMap(({ id }) => {
					const value = valueIn(sourceFor(row, id), id);
					return value === undefined ? [] : [[id, value] as const];
				})
			);
		return {
			...report,
			isAbsent: assignment !== undefined && ![report, ...row.others].some(isHandIn),
			learner: name,
			number: number && numberKey(number),
			account: account && { id: accountKey(account), name: account.isAnonymous ? '' : account.name },
			names: byLesson((file) => file.name),
			hashes: byLesson((file, id) => hashesOf(file)[id]),
			lessons: withCurrentSteps(progressOf(row), lessons),
			replayed: byLesson((file, id) => replayed(file)[id])
		};
	});
	return marksOf(graded, lessons, submissions).map((own, i) => {
		const row = rows[i]!;
		const { report, correction } = row;
		const better = lessons.map((lesson) => betterFile(graded, row, lesson, replayed));
		const files = [report, ...row.others];
		const unavailable: Unavailable | undefined =
			files.find((file) => file.unavailable)?.unavailable ??
			(files.some((file) => waiting?.has(file)) ? { kind: 'pending' } : undefined);
		const listed = (row.rosterFindings ?? []).filter(({ kind }) => !own.findings.some((one) => one.kind === kind));
		const calculated = unavailable
			? withoutPoints(own, unavailable)
			: {
					...own,
					findings: [...own.findings, ...listed, ...findingsOnFiles(graded, row, lessons, better, replayed)]
				};
		const mark = correction ? applyCorrection(calculated, correction) : calculated;
		const claimed = submissions[i]!.lessons;
		const shown = isForAssignment(graded, report) ? confirmedProgress(claimed, lessons, mark) : claimed;
		const progress = { ...shown, ...classProgress(row, taught) };
		return {
			...standingOf({ ...report, lessons: progress }, [...taught, ...lessons]),
			report,
			row,
			mark,
			calculated,
			losses: assignment ? lossesOf(mark, lessons, submissions[i]!) : [],
			better
		};
	});
}

const withoutPoints = ({ lessons }: Mark, why: Unavailable): Mark =>
	withVerdict({ findings: [why], lessons: lessons.map((lesson) => ({ ...lesson, isCutShort: true })) }, 'ungraded');

/** Applies the teacher's correction to a mark. The verdict is 'ungraded' if and only if the result has no points. */
function applyCorrection(calculated: Mark, correction: Correction): Mark {
	const judged = correction.verdict === 'ungraded' ? calculated : withVerdict(calculated, correction.verdict);
	const points = correction.points ?? judged.points;
	if (points === undefined) return { ...judged, verdict: 'ungraded' };
	return { ...judged, points, verdict: judged.verdict === 'ungraded' ? 'partly' : judged.verdict };
}

function withCurrentSteps(all: Report['lessons'], lessons: readonly ClassLesson[]): Record<string, Progress> {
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
