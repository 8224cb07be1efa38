import { formatDate } from '../../shell/format/date-format.ts';
import type { ProcessRow } from './process-table.ts';

/** A process with the extra values that ps shows: its age, its share of memory, and its prefix in a tree view. */
export type PsRow = ProcessRow & { seconds: number; memory: number; branch: string };

export interface Column {
	title: string;
	/** The column width. As in printf, a negative width means left-aligned. */
	width: number;
	text: (row: PsRow) => string | number;
	/** Returns the sort key. Defaults to the column's text. */
	order?: ((row: PsRow) => number) | undefined;
}

const DAY_S = 86_400;
const byStart = ({ startedMs }: PsRow): number => startedMs;
const start = ({ startedMs, seconds }: PsRow): string => formatDate(startedMs, seconds < DAY_S ? '%H:%M' : '%b%d');
const elapsed = ({ seconds }: PsRow): string =>
	(seconds < DAY_S ? '' : `${Math.floor(seconds / DAY_S)}-`) +
	formatDate(1000 * seconds, seconds < 3600 ? '%M:%S' : '%T');

/** The columns that ps supports. The CPU columns are always zero, because CPU time isn't simulated. */
const TABLE: [names: string, title: string, width: number, text: Column['text'], order?: Column['order']][] = [
	['pid', 'PID', 7, (row) => row.pid],
	['ppid', 'PPID', 7, (row) => row.parent],
	['user euser uname', 'USER', -8, (row) => row.user],
	['uid euid', 'UID', 5, (row) => row.uid],
	['c', 'C', 2, () => 0],
	['ni nice', 'NI', 3, () => 0],
	['%cpu pcpu', '%CPU', 4, () => '0.0'],
	['%mem pmem', '%MEM', 4, (row) => (Math.floor(row.memory * 1000) / 10).toFixed(1), (row) => row.rss],
	['vsz vsize', 'VSZ', 6, (row) => row.vsz],
	['rss rssize', 'RSS', 5, (row) => row.rss],
	['tty tt', 'TT', -8, (row) => row.terminal],
	['tname', 'TTY', -8, (row) => row.terminal],
	['stat', 'STAT', -4, (row) => row.state],
	['s state', 'S', -1, (row) => row.state[0]!],
	['stime', 'STIME', -5, start, byStart],
	['start_time', 'START', -5, start, byStart],
	['start', 'STARTED', 8, (row) => formatDate(row.startedMs, row.seconds < DAY_S ? '%T' : '%b %d'), byStart],
	['lstart', 'STARTED', 24, (row) => formatDate(row.startedMs, '%a %b %e %T %Y'), byStart],
	['etime', 'ELAPSED', 11, elapsed, (row) => row.seconds],
	['etimes', 'ELAPSED', 7, (row) => row.seconds],
	['time cputime', 'TIME', 8, () => '00:00:00'],
	['bsdtime', 'TIME', 6, () => '0:00'],
	['comm ucomm', 'COMMAND', -15, (row) => row.branch + row.name],
	['ucmd', 'CMD', -15, (row) => row.branch + row.name],
	['args command', 'COMMAND', -27, (row) => row.branch + row.command],
	['cmd', 'CMD', -27, (row) => row.branch + row.command]
];

export const COLUMNS: ReadonlyMap<string, Column> = new Map(
	TABLE.flatMap(([names, title, width, text, order]) =>
		names.split(' ').map((name) => [name, { title, width, text, order }])
	)
);

/**
 * Formats one line of ps output. If a number overflows its column, the following columns give up padding to realign.
 */
export function lineOf(columns: readonly Column[], cell: (column: Column) => string | number): string {
	let [line, at] = ['', 0];
	for (const [i, column] of columns.entries()) {
		const width = Math.max(Math.abs(column.width), column.title.length);
		const text = String(cell(column)).slice(0, column.width < 0 && i < columns.length - 1 ? width : undefined);
		line = (i > 0 ? `${line} ` : '').padEnd(column.width < 0 ? at : at + width - text.length) + text;
		at += width + 1;
	}
	return line;
}
