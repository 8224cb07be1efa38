import type { Column } from '../command.ts';
import type { FormatSetting } from '../config-file.ts';
import type { CommandContext } from '../context.ts';
import { renderList } from './list.ts';
import type { Era } from '../../era/era.ts';
import { isInEra } from '../../era/rows.ts';
import type { Process } from '../../sim/process.ts';
import { alignColumns } from './table.ts';
import { spacedUnits } from './units.ts';

export interface ListOptions<T> {
	/** The --format text; '' and 'table' mean `table`. */
	readonly format: string;
	/** Where the config file may hold a format for this list. */
	readonly setting?: FormatSetting;
	/** Template of the default table; its columns are `columns` by name. */
	readonly table: string;
	readonly columns: readonly Column<T>[];
	readonly rows: readonly T[];
	/** Go's name of a row's type, for template errors: '*node.nodeContext'. */
	readonly typeName: string;
	/** What `--format raw` stands for, and what together with -q; where absent it is a text like any other. */
	readonly raw?: string;
	readonly quietRaw?: string;
	/** What -q prints of a row. */
	readonly quiet?: ((row: T) => string) | undefined;
	/** -q counts even where a template is given, too. */
	readonly quietWins?: boolean;
	/** A cell of nothing ends each row, but not the head (network ls of 1.12). */
	readonly endsInTab?: boolean;
	/** Least width of a column (default: the era's) and the space after it (default 3). */
	readonly minWidth?: number;
	readonly padding?: number;
}

/** Prints a list as a table, by a template or as names only. @throws CliError for a bad template */
export function* printList<T>(context: CommandContext, options: ListOptions<T>): Process<void> {
	const { format, quiet } = options;
	if (quiet && (format === '' || format === 'table' || (options.quietWins && format !== 'raw'))) {
		for (const row of options.rows) yield* context.printLine(quiet(row));
		return;
	}
	const configured = options.setting ? context.config.string(options.setting) : '';
	yield* context.print(renderList(context.era, options, configured));
}

/** Fills a template once for each row, and once for the head of a table. */
interface Filler {
	row(cells: ReadonlyMap<string, unknown>): string;
	head(titles: ReadonlyMap<string, unknown>): string;
}

export function layOut<T>(era: Era, options: ListOptions<T>, isTable: boolean, filler: Filler): string {
	const columns = options.columns.filter((column) => isInEra(era.id, column));
	const worded = era.capabilities.spacedUnits ? columns.map(inSpacedUnits) : columns;
	const end = options.endsInTab ? '\t\n' : '\n';
	const lines = options.rows.map((row) => filler.row(cellsOf(worded, row)) + end).join('');
	if (!isTable) return lines;
	const titles = new Map(columns.map((column) => [column.name, headerCell(column)]));
	return alignColumns(
		filler.head(titles) + '\n' + lines,
		options.minWidth ?? era.capabilities.tableWidth,
		options.padding
	);
}

export function cellsOf<T>(columns: readonly Column<T>[], row: T): Map<string, unknown> {
	return new Map(columns.map((column) => [column.name, column.value(row)]));
}

function inSpacedUnits<T>(column: Column<T>): Column<T> {
	if (column.header !== 'SIZE' && column.header !== 'CREATED') return column;
	return {
		...column,
		value(row) {
			const cell = column.value(row);
			return typeof cell === 'string' ? spacedUnits(cell) : cell;
		}
	};
}

/** In the header line a cell that takes an argument shows it: {{.Label "zone"}} is headed "zone". */
function headerCell<T>(column: Column<T>): unknown {
	if (column.header !== undefined) return column.header;
	// Others have no title: the template finds none in the map of titles.
	return column.name === 'Label' ? (name: string) => (name.split('.').pop() ?? '').replace(/[-_]/g, ' ') : undefined;
}
