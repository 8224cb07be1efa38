// Makes a row for each learner, and chooses which of their files to grade.
import { assignmentKey, normalizeName, type Assignment } from '../../core/grading/assignment.ts';
import { isForAssignment } from '../../core/grading/marks.ts';
import { isSamePerson, nameSimilarity, numberKey } from '../../core/grading/names.ts';
import type { GradingFinding } from '../../core/grading/submission.ts';
import { accountsOf, type Account } from '../uploads/accounts.ts';
import type { Correction, Decision, Decisions } from './decisions.ts';
import { reportKey } from '../uploads/report-keys.ts';
import type { RefusedFile, Report } from '../uploads/report.ts';
import { groupByLearner, MAX_NAME_LENGTH, type Entry } from './learners.ts';
import { chooseSources, hasStepsFrom, progressFrom, type Sources } from './sources.ts';

/** One learner in the teacher's table. */
export interface Row {
	/** The row's ID, which is stable across a learner's updates in a live class. */
	key: string;
	name: string;
	account: Account | undefined;
	/** The learner's student number. */
	number: string | undefined;
	/** How the name and the number that the learner has entered differ from the roster's, which replace them. */
	rosterFindings?: readonly GradingFinding[];
	/** The file that gives the row its date. In an assignment, it's the newest one whose work counts. */
	report: Report;
	others: Report[];
	/** The files that lessons can be taken from, newest first. */
	ownFiles: readonly Report[];
	/** The file that counts for each lesson. In an assignment, only its lessons are listed, and replays can change the choice. */
	sources: Sources;
	/** Whether the teacher created this row by merging or splitting. */
	made: Decision['made'];
	correction: Correction | undefined;
	/** The files that have joined the row since the teacher made the correction. */
	sinceCorrection: readonly Report[];
}

/**
 * Groups reports into one row per learner, including learners whose upload is unreadable.
 * @param assignment if given, an intact file for this assignment is preferred over other files, even newer ones
 */
export function rowsOf(
	{ reports, refused = [] }: { reports: readonly Report[]; refused?: readonly RefusedFile[] },
	assignment?: Assignment,
	decisions: Decisions = new Map()
): { rows: Row[]; removed: Row[] } {
	const all = [...reports, ...refused.map(placeholderReport)];
	const accounts = accountsOf(all);
	const entries = all.flatMap((report): Entry | [] => {
		const account = accounts.get(report);
		const isForeign = Boolean(account?.name) && !isSamePerson(account!.name, report.name);
		const decision = decisions.get(reportKey(report)) ?? {};
		return account || report.state !== 'missing' ? { report, account, decision, isForeign } : [];
	});
	const [rows = [], removed = []] = [false, true].map((isRemoved) =>
		groupByLearner(
			entries.filter(({ decision }) => Boolean(decision.isRemoved) === isRemoved),
			assignment !== undefined
		).map((own) => rowOf(own, assignment))
	);
	return { rows, removed };
}

/** Returns the learner's name, with an ID to distinguish learners who share a name. */
export function labelOf({
	name,
	account,
	number
}: Pick<Row, 'name'> & Partial<Pick<Row, 'account' | 'number'>>): string {
	const id = account?.isAnonymous ? undefined : (account?.id ?? number);
	return id ? `${name} (${id})` : name;
}

export const sourceFor = ({ sources, report }: Row, lesson: string): Report => sources.get(lesson) ?? report;

/** Returns the progress that the row's files claim, by lesson ID. */
export const progressOf = ({ sources, report }: Row): Report['lessons'] => ({
	...report.lessons,
	...progressFrom(sources)
});

/** Returns true if the row has completed steps from this file, or if the file is the row's main one. */
export const isCounted = ({ sources, report }: Row, file: Report): boolean =>
	file === report || hasStepsFrom(sources, file);

/** Returns true if a file counts that the row didn't have when the teacher corrected it. */
export const isCorrectionOutdated = (row: Row): boolean =>
	!row.report.unavailable && row.sinceCorrection.some((file) => isCounted(row, file));

/** Returns an assignment's row with other sources. Its key stays, so that the page can follow the row during grading. */
export function withSources(row: Row, sources: Sources): Row {
	const report = newestCounted(row.ownFiles, sources) ?? row.report;
	return { ...row, sources, report, others: [row.report, ...row.others].filter((file) => file !== report) };
}

/** Returns the file that dates a row. A newer file that adds nothing must not make the earlier work late. */
const newestCounted = (files: readonly Report[], sources: Sources): Report | undefined =>
	files.find((file) => hasStepsFrom(sources, file));

/** Sorts the newest file first. Paths and keys break ties, so that it doesn't matter in which order files are added. */
const byAge = (one: Report, other: Report): number =>
	other.savedAt - one.savedAt ||
	one.source.localeCompare(other.source, 'en') ||
	reportKey(one).localeCompare(reportKey(other), 'en');

function rowOf(entries: readonly Entry[], assignment: Assignment | undefined): Row {
	const priority = ({ report, isForeign }: Entry): number => {
		if (!assignment || !isForAssignment(assignment, report)) return report.state === 'missing' ? 0 : 1;
		return report.state !== 'intact' ? 2 : isForeign ? 3 : 4;
	};
	const sorted = entries.toSorted((a, b) => priority(b) - priority(a) || byAge(a.report, b.report));
	const isGraded = (entry: Entry): boolean => priority(entry) > 1;
	const files = filesToCombine(sorted.filter((entry) => isGraded(entry) === isGraded(sorted[0]!)));
	const sources = new Map(
		[...chooseSources(files, assignment)].filter(([lesson]) => assignment?.lessons.includes(lesson) ?? true)
	);
	const report = (isGraded(sorted[0]!) && newestCounted(files, sources)) || sorted[0]!.report;
	const first = <T>(valueOf: (entry: Entry) => T | undefined): T | undefined => sorted.map(valueOf).find(Boolean);
	const account = first((entry) => entry.account);
	const correctionIn = ({ decision }: Entry): Correction | undefined =>
		decision.corrections?.[assignment ? assignmentKey(assignment) : ''];
	const correction = first(correctionIn);
	// A correction is stored with every file that its row has at the time.
	const isNew = (entry: Entry): boolean =>
		correction !== undefined && ![correctionIn(entry)?.of, reportKey(entry.report)].includes(correction.of);
	return {
		key: reportKey(report),
		// A file from home doesn't rename a learner whom the teacher knows from class.
		name: nameOf((!account && sorted.find((entry) => entry.report.seat)?.report) || report, account).slice(
			0,
			MAX_NAME_LENGTH
		),
		account,
		number: account?.isAnonymous ? undefined : first((entry) => entry.report.number),
		report,
		others: sorted.map((entry) => entry.report).filter((other) => other !== report),
		ownFiles: files,
		sources,
		made: first(({ decision }) => decision.made),
		correction,
		sinceCorrection: sorted.filter(isNew).map((entry) => entry.report)
	};
}

/**
 * Returns the files that lessons can be taken from, newest first. An upload can also hold a classmate's file, so being
 * in the same row isn't enough.
 * @param entries a row's files, starting with the most trusted one
 */
function filesToCombine(entries: readonly Entry[]): Report[] {
	const first = entries[0]!;
	const isSound = ({ report: { state } }: Entry): boolean => state === 'intact' || state === 'no checksum';
	if (!isSound(first)) return [first.report];
	const known = entries.filter((entry) => entry === first || entry.decision.made === 'merged');
	return entries
		.filter((entry) => isSound(entry) && known.some((other) => hasSameAuthor(entry, other)))
		.map(({ report }) => report)
		.sort(byAge);
}

function hasSameAuthor(one: Entry, other: Entry): boolean {
	const [{ name, number }, { name: otherName, number: otherNumber }] = [one.report, other.report];
	if (normalizeName(name) === normalizeName(otherName)) return true;
	if (number && otherNumber && numberKey(number) === numberKey(otherNumber))
		return nameSimilarity(name, otherName) !== 'unrelated';
	return one.isForeign === other.isForeign && isSamePerson(name, otherName);
}

function nameOf({ id, name, assignment }: Report, account: Account | undefined): string {
	if (!account) return name;
	if (account.isAnonymous) return `${account.name} ${account.id}`.trim();
	// Outside assignments, use the name that the learner entered, because no marks are exported to the platform.
	if (id && !assignment) return name;
	return account.name && !isSamePerson(account.name, name) ? account.name : name || account.id;
}

/** Caches the placeholder reports, because the table re-renders a row whenever its report object changes. */
const placeholders = new WeakMap<RefusedFile, Report>();

function placeholderReport(refused: RefusedFile): Report {
	const { source, account } = refused;
	const empty = { id: undefined, name: '', class: '', savedAt: 0, lessons: {}, checksum: '', unknown: 0 };
	if (!placeholders.has(refused))
		placeholders.set(refused, { ...empty, source, state: 'missing', ...(account && { account }) });
	return placeholders.get(refused)!;
}
