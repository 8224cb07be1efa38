import { PROMPT } from './buffer-lines.ts';
import { namingColumn, tablesOf, type Column, type Table } from './tables.ts';

/** The part of a wide terminal that's in view, in characters. */
interface Span {
	left: number;
	width: number;
}

/** A name may take this much of the view. A longer one would leave too little for the other columns. */
const MOST_KEPT = 0.45;
/** Characters that stay in view when it moves by a whole page. */
const OVERLAP = 4;
/** Browsers scroll by whole pixels, so the view may end a little before a character does. */
const SLACK = 0.3;

/** The columns that people run `node ls`, `service ls` and `stack ps` for. */
const TELLING = /^(?:NODE|REPLICAS|AVAILABILITY|(?:MANAGER )?STATUS|\w+ STATE)$/;

/** The rows in view of a terminal that's wider than its place: what's hidden of them, and where to scroll to see it. */
export class WideRows {
	private readonly rows: { text: string; table: Table | undefined }[];

	/** @param lines the last `count` of them are in view; those above may have a table's head */
	constructor(
		lines: readonly string[],
		count: number,
		private readonly span: Span
	) {
		const tables = tablesOf(lines);
		this.rows = lines.map((line, i) => ({ text: line.trimEnd(), table: tables[i] })).slice(-count);
	}

	/** The rows that go on beyond the right edge. */
	get cut(): number[] {
		return this.rows.flatMap(({ text }, i) => (text.length > this.edge ? [i] : []));
	}

	/** The columns that can't be read to their end, in the lowest table that has any. */
	get hidden(): Column[] {
		const table = this.rows.findLast(({ text, table }) => table && text.length > this.edge)?.table ?? [];
		const rows = this.rows.filter((row) => row.table === table);
		return table.filter(({ start, end }) =>
			rows.some(({ text }) => text.length > start && text.slice(0, end).trimEnd().length > Math.max(start, this.edge))
		);
	}

	/** For each row, the cell that stays at the left edge once it has got there; '' for none. */
	get kept(): string[] {
		return this.rows.map(({ text, table }) => {
			const column = this.keptColumn(table);
			if (!column || this.span.left <= column.start + SLACK) return '';
			return text.slice(column.start, column.end).padEnd(column.end - column.start);
		});
	}

	/** As `kept`, but whatever doesn't belong to the last table stays as a whole. So the prompt can still be read. */
	get keptAroundTable(): string[] {
		const { kept, lastTable } = this;
		return this.rows.map(({ text, table }, i) =>
			table === lastTable || !text ? kept[i]! : text.padEnd(this.span.width + OVERLAP)
		);
	}

	/**
	 * Where the view has to begin to show the states in the last command's table, beside the rows' names.
	 * @param quotes if some of them are headings, those columns are shown instead
	 */
	telling(quotes: readonly string[]): number {
		const table = this.lastTable;
		if (!table) return 0;
		const quoted = table.filter(({ name }) => quotes.includes(name));
		const hasNames = this.keptWidth > 0 && namingColumn(table) !== table[0];
		const wanted = quoted.length > 0 ? quoted : table.filter(({ name }) => hasNames && TELLING.test(name));
		if (wanted.length === 0) return 0;
		const rows = this.rows.filter((row) => row.table === table);
		const end = Math.max(...rows.map(({ text }) => text.slice(0, wanted.at(-1)!.end).trimEnd().length));
		const first = table.find(
			(column) => column === wanted[0] || end <= column.start - this.keptWidth + this.span.width
		)!;
		return end <= this.span.width + SLACK ? 0 : Math.max(0, first.start - this.keptWidth);
	}

	/** undefined if another command has run since. */
	private get lastTable(): Table | undefined {
		return this.rows.findLast(({ text, table }) => table ?? (PROMPT.test(text) && text.replace(PROMPT, '')))?.table;
	}

	/** Where the view begins after a step to the right: at the first hidden column, but not beyond the longest row. */
	get next(): number {
		const { left, width } = this.span;
		const atColumn = (this.hidden[0]?.start ?? 0) - this.keptWidth;
		const wanted = atColumn > left + 1 ? atColumn : left + this.page;
		const longest = Math.max(...this.rows.map(({ text }) => text.length));
		return Math.max(left, Math.min(wanted, longest - width + 1));
	}

	/** Where the view begins after a step to the left. */
	get previous(): number {
		const wanted = this.span.left - this.page;
		return wanted < 2 * OVERLAP ? 0 : wanted;
	}

	private get edge(): number {
		return this.span.left + this.span.width + SLACK;
	}

	private get page(): number {
		return Math.max(1, this.span.width - this.keptWidth - OVERLAP);
	}

	private get keptWidth(): number {
		const column = this.keptColumn(this.rows.findLast(({ table }) => table)?.table);
		return column ? column.end - column.start : 0;
	}

	private keptColumn(table: Table | undefined): Column | undefined {
		const column = table && namingColumn(table);
		return column && column.end - column.start <= this.span.width * MOST_KEPT ? column : undefined;
	}
}
