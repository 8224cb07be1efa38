// What the teacher has changed in the table. Rows change as files come in, so decisions are kept with the files.
import { assignmentKey, type Assignment } from '../../core/grading/assignment.ts';
import type { Verdict } from '../../core/grading/marks.ts';
import { reportKey } from '../uploads/report-keys.ts';
import type { Report } from '../uploads/report.ts';

export interface Correction {
	verdict: Verdict;
	/** Without them, they follow from the verdict and the replay. */
	points?: number | undefined;
	note: string;
	/** The key of the report that the teacher was looking at. */
	of: string;
}

export interface Decision {
	/** Files with the same label are one row. */
	label?: string;
	made?: 'merged' | 'split';
	isRemoved?: boolean;
	/** By the assignment's key. */
	corrections?: Readonly<Record<string, Correction | undefined>>;
}

/** By `reportKey`. */
export type Decisions = ReadonlyMap<string, Decision>;

/** Gives the decisions that are new, from all that there are. */
export type Change = (before: Decisions) => [string, Decision][];

/** A row. */
interface Files {
	report: Report;
	others: readonly Report[];
}

const keysOf = ({ report, others }: Files): string[] => [report, ...others].map(reportKey);

function forAll(keys: readonly string[], change: (old: Decision, key: string) => Decision): Change {
	return (before) => keys.map((key) => [key, { ...before.get(key), ...change(before.get(key) ?? {}, key) }]);
}

/** @param correction undefined takes it back */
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

/** Gives one of a row's other files a row of its own. It only takes along the corrections that were made for it. */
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
