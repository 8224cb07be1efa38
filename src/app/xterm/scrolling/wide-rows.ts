import { PROMPT } from '../buffer-lines.ts';
import { keyColumns, nameColumn, tablesOf, type Column, type Table } from './tables.ts';

/** The part of a wide terminal that's in view, in characters. */
interface Span {
	left: number;
	width: number;
}

/** The largest fraction of the viewport that a pinned column may take. Wider columns aren't pinned. */
const MAX_PINNED_SHARE = 0.45;
/** The overlap between pages when scrolling horizontally, in characters. */
const OVERLAP = 4;
/** Rounding tolerance in characters, because browsers scroll by whole pixels. */
const SLACK = 0.3;

/** Works out what's clipped in a terminal that's wider than its container, and where to scroll to show it. */
export class WideRows {
	private readonly rows: { text: string; table: Table | undefined }[];

	/** @param lines the `count` visible rows, preceded by scrollback that may contain a table's header */
	constructor(
		lines: readonly string[],
		count: number,
		private readonly span: Span
	) {
		const tables = tablesOf(lines);
		this.rows = lines.map((line, i) => ({ text: line.trimEnd(), table: tables[i] })).slice(-count);
	}

	/** Indexes of the rows that extend past the right edge. */
	get clipped(): number[] {
		return this.rows.flatMap(({ text }, i) => (text.length > this.edge ? [i] : []));
	}

	/** The partly or fully hidden columns of the last table that overflows. */
	get hidden(): Column[] {
		const table = this.rows.findLast(({ text, table }) => table && text.length > this.edge)?.table ?? [];
		const rows = this.rows.filter((row) => row.table === table);
		return table.filter(({ start, end }) =>
			rows.some(({ text }) => text.length > start && text.slice(0, end).trimEnd().length > Math.max(start, this.edge))
		);
	}

	/** For each row, the name cell to pin to the left edge once it has scrolled out of view, or ''. */
	get pinned(): string[] {
		return this.rows.map(({ text, table }) => {
			const column = this.pinnedColumn(table);
			if (!column || this.span.left <= column.start + SLACK) return '';
			return text.slice(column.start, column.end).padEnd(column.end - column.start);
		});
	}

	/** Like `pinned`, but lines outside the last table are pinned in full, so that the prompt stays readable. */
	get pinnedAroundTable(): string[] {
		const { pinned, lastTable } = this;
		return this.rows.map(({ text, table }, i) =>
			table === lastTable || !text ? pinned[i]! : text.padEnd(this.span.width + OVERLAP)
		);
	}

	/**
	 * Returns the scroll offset, in characters, that shows the last table's status columns beside its pinned names.
	 * @param quotes text quoted by the lesson; columns with these headings take priority
	 */
	keyColumnsOffset(quotes: readonly string[]): number {
		const table = this.lastTable;
		if (!table) return 0;
		const wanted = keyColumns(table, quotes, this.pinnedWidth > 0);
		if (wanted.length === 0) return 0;
		const rows = this.rows.filter((row) => row.table === table);
		const end = Math.max(...rows.map(({ text }) => text.slice(0, wanted.at(-1)!.end).trimEnd().length));
		const first = table.find(
			(column) => column === wanted[0] || end <= column.start - this.pinnedWidth + this.span.width
		)!;
		return end <= this.span.width + SLACK ? 0 : Math.max(0, first.start - this.pinnedWidth);
	}

	/** The table printed by the last command, if any. */
	private get lastTable(): Table | undefined {
		return this.rows.findLast(({ text, table }) => table ?? (PROMPT.test(text) && text.replace(PROMPT, '')))?.table;
	}

	/** The scroll offset after one step to the right: the first hidden column, limited by the longest row. */
	get next(): number {
		const { left, width } = this.span;
		const atColumn = (this.hidden[0]?.start ?? 0) - this.pinnedWidth;
		const wanted = atColumn > left + 1 ? atColumn : left + this.page;
		const longest = Math.max(...this.rows.map(({ text }) => text.length));
		return Math.max(left, Math.min(wanted, longest - width + 1));
	}

	/** The scroll offset after one step to the left. */
	get previous(): number {
		const wanted = this.span.left - this.page;
		return wanted < 2 * OVERLAP ? 0 : wanted;
	}

	private get edge(): number {
		return this.span.left + this.span.width + SLACK;
	}

	private get page(): number {
		return Math.max(1, this.span.width - this.pinnedWidth - OVERLAP);
	}

	private get pinnedWidth(): number {
		const column = this.pinnedColumn(this.rows.findLast(({ table }) => table)?.table);
		return column ? column.end - column.start : 0;
	}

	private pinnedColumn(table: Table | undefined): Column | undefined {
		const column = table && nameColumn(table);
		return column && column.end - column.start <= this.span.width * MAX_PINNED_SHARE ? column : undefined;
	}
}
