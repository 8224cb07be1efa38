import type { ActionRow } from '../../course/lesson/incident/debrief-data.ts';

/** One of the learner's actions in a request for help. */
export interface SentRow extends ActionRow {
	/** How often the learner did this in a row, with the same result. */
	times: number;
}

export interface SentCommands {
	rows: SentRow[];
	/** The number of rows that have failed. */
	failures: number;
	/** Index of the row that the teacher should see first. */
	opensAt: number;
}

/** The exit code after Ctrl-C, which is how learners end a command such as `watch`. */
const INTERRUPTED = 130;

export const hasFailed = ({ code }: ActionRow): boolean => code !== undefined && code !== 0 && code !== INTERRUPTED;

const isRepeat = (row: ActionRow, before: ActionRow): boolean =>
	(['machine', 'line', 'file', 'code'] as const).every((key) => row[key] === before[key]);

/**
 * Lists a learner's actions without repetitions. The list opens at the step's first failure, because later ones often
 * follow from it. If the step has none, it opens at the last failure before it, or else at its end.
 * @param stepStart the virtual time at which the learner's step began
 */
export function sentCommands(actions: readonly ActionRow[], stepStart: number): SentCommands {
	const rows: SentRow[] = [];
	for (const action of actions) {
		const before = rows.at(-1);
		if (before && isRepeat(action, before)) rows[rows.length - 1] = { ...action, times: before.times + 1 };
		else rows.push({ ...action, times: 1 });
	}
	const failed = rows.filter(hasFailed);
	const first = failed.find(({ endedAt = 0 }) => endedAt >= stepStart) ?? failed.at(-1);
	return { rows, failures: failed.length, opensAt: first ? rows.indexOf(first) : rows.length - 1 };
}
