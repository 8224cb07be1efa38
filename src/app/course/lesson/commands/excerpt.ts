import { tablesOf, widthOf, type Table } from '../../../xterm/scrolling/tables.ts';
import type { CommandResult } from '../../../simulation/session/command-result.ts';

/** A line of text, or consecutive rows of a table. */
export type Part = string | { table: Table; rows: string[][] };

/** The room below a card: enough for six tasks and their heading, at a phone's width. */
const ROWS = 7;
const COLUMNS = 44;
/** Matches the progress lines of tasks and image layers, unless they report an error. */
const ROUTINE =
	/^(?:\d+\/\d+|\w{12}):(?: (?:new|pending|assigned|accepted|preparing|ready|starting|running|complete|Waiting|(?:Pull|Push|Download|Extracting).*))?$|^ => (?!ERROR|WARN|=> naming)/;
const TOKEN = /(SWMTKN-1-\w{4})[\w-]+/g;

/**
 * Chooses the few lines of a result that its card shows: the end of a command that is running, has failed or has shown
 * progress, or else the start, or the part that the lesson quotes.
 * @returns the parts, and whether lines were cut off before and after them
 */
export function excerptOf(
	{ lines: printed, code, isRedrawn, isFullScreen }: CommandResult,
	quotes: readonly string[]
): { parts: Part[]; hasEarlier: boolean; hasLater: boolean } {
	const tables = tablesOf(printed);
	const lines = printed
		.map((text, i) => ({ text: tables[i] ? text : shortened(text, isRedrawn), table: tables[i] }))
		.filter(({ text }) => text !== '' && !(isRedrawn && ROUTINE.test(text)));
	/** Returns how many of the first lines fit, but at least one. */
	const fitting = (some: typeof lines): number => {
		let rows = 0;
		const over = some.findIndex(({ text, table }) => (rows += table ? 1 : Math.ceil(widthOf(text) / COLUMNS)) > ROWS);
		return over < 0 ? some.length : Math.max(1, over);
	};
	const lastPage = lines.length - fitting([...lines].reverse());
	const quoted = lines.findIndex(
		({ text, table }) => !table && quotes.some((quote) => quote.length > 2 && text.includes(quote))
	);
	const showsEnd = !isFullScreen && (code !== 0 || isRedrawn);
	const from = showsEnd ? lastPage : quoted < fitting(lines) ? 0 : Math.min(quoted, lastPage);
	const to = from + fitting(lines.slice(from));

	const parts: Part[] = [];
	for (const { text, table } of lines.slice(from, to)) {
		if (!table) {
			parts.push(text);
			continue;
		}
		const cells = table.map(({ start, end }) => text.slice(start, end).trim());
		const last = parts.at(-1);
		if (typeof last === 'object' && last.table === table) last.rows.push(cells);
		else parts.push({ table, rows: cells.every((cell, i) => cell === table[i]!.name) ? [] : [cells] });
	}
	return { parts, hasEarlier: from > 0, hasLater: to < lines.length };
}

function shortened(line: string, isPadded: boolean): string {
	const text = (isPadded ? line.replace(/ {2,}/g, ' ') : line).replace(TOKEN, '$1…');
	return text.length > ROWS * COLUMNS ? `${text.slice(0, ROWS * COLUMNS)}…` : text;
}
