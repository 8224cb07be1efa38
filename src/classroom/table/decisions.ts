// The teacher's manual changes to the class table. They're stored per file, because rows are regrouped whenever files
// are added.
import { assignmentKey, type Assignment } from '../../core/grading/assignment.ts';
import type { Verdict } from '../../core/grading/marks.ts';
import { reportKey } from '../uploads/report-keys.ts';
import type { Report } from '../uploads/report.ts';

export interface Correction {
	verdict: Verdict;
	/** The teacher's points. If undefined, points are calculated from the verdict and the replay. */
	points?: number | undefined;
	note: string;
	/** The key of the report that the correction was made for. */
	of: string;
}

export interface Decision {
	/** Files with the same label are grouped into one row. */
	label?: string;
	made?: 'merged' | 'split';
	isRemoved?: boolean;
	/** Corrections by assignment key. */
	corrections?: Readonly<Record<string, Correction | undefined>>;
}

/** The teacher's decisions, keyed by `reportKey`. */
export type Decisions = ReadonlyMap<string, Decision>;

/** Takes the current decisions, and returns the entries to add or replace. */
export type Change = (before: Decisions) => [string, Decision][];

/** The reports that make up one row of the class table. */
interface Files {
	report: Report;
	others: readonly Report[];
}

const keysOf = ({ report, others }: Files): string[] => [report, ...others].map(reportKey);

function forAll(keys: readonly string[], change: (old: Decision, key: string) => Decision): Change {
	return (before) => keys.map((key) => [key, { ...before.get(key), ...change(before.get(key) ?? {}, key) }]);
}

/** @param correction the new correction, or undefined to remove it */
export function correct(
	row: Files,
	assignment: Assignment | undefined,
	correction: Omit<Correction, 'of'> | undefined
): Change {
	const own = {
		[assignment ? assignmentKey(assignment) : '']: correction && { ...correction, of: reportKey(row.report) }
	};
	return forAll(keysOf(row), ({ corrections }) => ({ corrections: { ...corrections, ...own } }));
}

export const setRemoved = (row: Files, isRemoved: boolean): Change => forAll(keysOf(row), () => ({ isRemoved }));

export const merge = (one: Files, other: Files): Change =>
	forAll([one, other].flatMap(keysOf), () => ({ label: reportKey(one.report), made: 'merged' }));

/** Moves a report from a row into a new row, together with the corrections made for that report. */
export function split(row: Files, report: Report): Change {
	const leaving = reportKey(report);
	return forAll(keysOf(row), ({ corrections = {} }, key) => ({
		label: key === leaving ? key : reportKey(row.report),
		made: 'split',
		corrections: Object.fromEntries(
			Object.entries(corrections).filter(([, one]) => (one?.of === leaving) === (key === leaving))
		)
	}));
}
