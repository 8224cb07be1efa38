import { isRejected } from '../../core/grading/marks.ts';
import { isQuestion } from '../../core/grading/submission.ts';
import type { Listed } from './entries.ts';
import { isCorrectionOutdated } from './rows.ts';
import type { Marked } from './standing.ts';

/** The statuses of a row in the class table, from the least to the most urgent for the teacher. */
export const STATUSES = ['graded', 'missing', 'look'] as const;
export type Status = (typeof STATUSES)[number];

const ANSWERED_BY = { merged: 'otherName', split: 'namesake' } as const;

/** Returns true if a row has a question for the teacher. A correction answers it, until another file counts. */
export const hasQuestion = ({ row, mark }: Marked): boolean =>
	row.correction
		? isCorrectionOutdated(row)
		: mark.findings.some((one) => isQuestion(one) && one.kind !== (row.made && ANSWERED_BY[row.made]));

export const isLate = ({ mark }: Marked): boolean => mark.findings.some(({ kind }) => kind === 'late');

export const isBeingGraded = ({ mark }: Marked): boolean => mark.findings[0]?.kind === 'pending';

/**
 * Returns a row's status. It has none while it's being graded.
 * @param hasPoints false without homework, where nothing is graded or missing
 */
export function statusOf(marked: Marked, hasPoints: boolean): Status | undefined {
	const { verdict, points } = marked.mark;
	const isConfirmed = marked.row.correction !== undefined;
	if (isBeingGraded(marked)) return undefined;
	if (hasQuestion(marked)) return 'look';
	if (!hasPoints) return isRejected(verdict) && !isConfirmed ? 'look' : undefined;
	if (verdict === 'absent' && !points) return 'missing';
	return verdict === 'verified' || (isConfirmed && points !== undefined) ? 'graded' : 'look';
}

/**
 * Counts the rows of each status in a homework's table.
 * @param absent the learners on the roster who have no row of their own
 */
export function countStatuses(standings: readonly Marked[], absent: readonly Listed[]): Record<Status, number> {
	const counts = { graded: 0, missing: absent.length, look: 0 };
	for (const status of standings.flatMap((one) => statusOf(one, true) ?? [])) counts[status]++;
	return counts;
}
