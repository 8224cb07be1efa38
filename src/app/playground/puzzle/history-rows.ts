import { diffLines } from 'diff';
import { shortPath } from '../../../core/lesson/files/file-names.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import { withWholeFiles } from '../../../core/world/file-inputs.ts';
import type { Recording } from '../../../core/world/recording.ts';
import { learnerActionRows, type ActionRow } from '../../course/lesson/incident/debrief-data.ts';

/** An edit that changes more lines than this only names its file. */
const MAX_DIFF_LINES = 12;

/** Returns what was done before a puzzle began at the virtual time `arrival`, with the lines that each edit changed. */
export function historyRows(view: ClusterView, { inputs, cluster }: Recording, arrival: number): ActionRow[] {
	const earlier = inputs.filter(({ t, type }) => t < arrival && type !== 'puzzle');
	const saves = withWholeFiles(earlier, cluster).filter((input) => input.type === 'file');
	const rows = learnerActionRows(view, earlier, -1, arrival);
	return rows.map((row, i) => {
		const own = saves.filter(({ machine, path }) => machine === row.machine && shortPath(path) === row.file);
		const before = own.findLast(({ t }) => t < row.t!);
		const after = own.findLast(({ t }) => t <= (rows[i + 1]?.t ?? arrival));
		if (!before || !after) return row;
		const diff = diffLines(before.text, after.text).flatMap(({ added, removed, value }) =>
			added || removed
				? value
						.trimEnd()
						.split('\n')
						.map((line) => `${added ? '+' : '-'} ${line.trim()}`)
				: []
		);
		return diff.length > MAX_DIFF_LINES ? row : { ...row, diff };
	});
}
