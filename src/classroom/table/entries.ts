// What a teacher adds to the class table, as it's stored in a live class's file or in the browser.
import { VERDICTS } from '../../core/grading/marks.ts';
import { isTooDeep } from '../progress/checksum.ts';
import { isProgress, isStringArray } from '../progress/progress.ts';
import type { RefusedFile, Report } from '../uploads/report.ts';
import type { Decision, Decisions } from './decisions.ts';

/** A learner on the roster. */
export interface Listed {
	name: string;
	number?: string | undefined;
}

/** The roster as it's stored. */
export interface StoredRoster {
	names: readonly string[];
	/** Each name's student number, or ''. Rosters from before version 7 of the class file have none. */
	numbers?: readonly string[];
}

export const storedRoster = (roster: readonly Listed[]): StoredRoster => ({
	names: roster.map(({ name }) => name),
	...(roster.some(({ number }) => number) && { numbers: roster.map(({ number = '' }) => number) })
});

export const isStoredRoster = (value: unknown): value is StoredRoster =>
	hasTexts(value) && isStringArray(value['names']) && isStringArray(value['numbers'] ?? []);

const listedIn = ({ names, numbers }: StoredRoster): Listed[] =>
	names.map((name, i) => ({ name, number: numbers?.[i] || undefined }));

/** One record of the table. Records are separate, so that two pages don't overwrite each other's additions. */
export type TableEntry = { key: string } & (
	| { report: Report }
	| { refused: RefusedFile }
	| { decision: Decision; /** Key of the report that the decision applies to. */ of: string }
	| StoredRoster
	| {
			/** Links of ended homework that only a browser had, before version 5 of the class file. */ earlier: readonly string[];
	  }
);

export interface Table {
	reports: Report[];
	refused: RefusedFile[];
	decisions: Decisions;
	listed: Listed[];
	earlier: string[];
}

export const tableOf = (entries: readonly TableEntry[]): Table => ({
	reports: entries.flatMap((entry) => ('report' in entry ? entry.report : [])),
	refused: entries.flatMap((entry) => ('refused' in entry ? entry.refused : [])),
	decisions: new Map(entries.flatMap((entry) => ('decision' in entry ? [[entry.of, entry.decision] as const] : []))),
	listed: entries.flatMap((entry) => ('names' in entry ? listedIn(entry) : [])),
	earlier: entries.flatMap((entry) => ('earlier' in entry ? entry.earlier : []))
});

/** Returns true for the entries that stay when the teacher clears the table. */
export const outlastsClearing = (entry: TableEntry): boolean => 'names' in entry || 'earlier' in entry;

type Fields = Readonly<Record<string, unknown>>;

/** Returns true if the value is an object with a string for each of the keys. */
const hasTexts = (value: unknown, ...keys: string[]): value is Fields =>
	typeof value === 'object' && value !== null && keys.every((key) => typeof (value as Fields)[key] === 'string');

/** Checks an entry's outline. Only the teacher can add entries, so this is about damage, and not about forgery. */
export function isTableEntry(value: unknown): value is TableEntry {
	// The limit leaves room for the levels around a file that was just shallow enough.
	if (!hasTexts(value, 'key') || isTooDeep(value, 110)) return false;
	if ('report' in value) return isReport(value['report']);
	if ('refused' in value) return hasTexts(value['refused'], 'source', 'why');
	if ('decision' in value) return typeof value['of'] === 'string' && isDecision(value['decision']);
	return 'names' in value ? isStoredRoster(value) : isStringArray(value['earlier']);
}

function isReport(value: unknown): boolean {
	if (!hasTexts(value, 'source', 'name', 'class', 'state', 'checksum')) return false;
	const { lessons, assignment } = value;
	return (
		hasTexts(lessons) &&
		Object.values(lessons).every(isProgress) &&
		(assignment === undefined || (hasTexts(assignment, 'class', 'title') && isStringArray(assignment['lessons'])))
	);
}

const isDecision = (value: unknown): boolean =>
	hasTexts(value) &&
	Object.values(value['corrections'] ?? {}).every(
		(one) => hasTexts(one, 'note', 'of') && VERDICTS.some((verdict) => verdict === one['verdict'])
	);
