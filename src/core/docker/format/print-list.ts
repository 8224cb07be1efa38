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
	/** The `--format` value. An empty string selects the default format. */
	readonly format: string;
	/** The config.json key that overrides this list's default format. */
	readonly setting?: FormatSetting;
	/** The template of the default table. Its fields refer to `columns` by name. */
	readonly table: string;
	readonly columns: readonly Column<T>[];
	readonly rows: readonly T[];
	/** The row's Go type name, shown in template errors. For example, '*node.nodeContext'. */
	readonly typeName: string;
	/** The template for `--format raw`. If omitted, "raw" is printed literally. */
	readonly raw?: string;
	readonly quietRaw?: string;
	/** Formats a row for `--quiet`. Undefined if that flag isn't set. */
	readonly quiet?: ((row: T) => string) | undefined;
	/** True if `--quiet` takes precedence over `--format`. */
	readonly quietWins?: boolean;
	/** True to end each data row with a tab, as `network ls` does in Docker 1.12. */
	readonly endsInTab?: boolean;
	/** The minimum column width. The default depends on the Docker version. */
	readonly minWidth?: number;
	readonly padding?: number;
}

/** Prints a list according to `--format` and `--quiet`. @throws CliError for an invalid template */
export function* printList<T>(context: CommandContext, options: ListOptions<T>): Process<void> {
	const { format, quiet } = options;
	if (quiet && (format === '' || format === 'table' || (options.quietWins && format !== 'raw'))) {
		for (const row of options.rows) yield* context.printLine(quiet(row));
		return;
	}
	const configured = options.setting ? context.config.string(options.setting) : '';
	yield* context.print(renderList(context.era, options, configured));
}

/** Renders a table's rows and its header. */
interface RowRenderer {
	row(cells: ReadonlyMap<string, unknown>): string;
	head(titles: ReadonlyMap<string, unknown>): string;
}

export function layOut<T>(era: Era, options: ListOptions<T>, isTable: boolean, renderer: RowRenderer): string {
	const columns = options.columns.filter((column) => isInEra(era.id, column));
	const worded = era.capabilities.spacedUnits ? columns.map(inSpacedUnits) : columns;
	const end = options.endsInTab ? '\t\n' : '\n';
	const lines = options.rows.map((row) => renderer.row(cellsOf(worded, row)) + end).join('');
	if (!isTable) return lines;
	const titles = new Map(columns.map((column) => [column.name, headerCell(column)]));
	return alignColumns(
		renderer.head(titles) + '\n' + lines,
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

/** Returns a column's heading. The heading of `Label` depends on its argument: {{.Label "zone"}} gives "zone". */
function headerCell<T>(column: Column<T>): unknown {
	if (column.header !== undefined) return column.header;
	return column.name === 'Label' ? (name: string) => (name.split('.').pop() ?? '').replace(/[-_]/g, ' ') : undefined;
}
