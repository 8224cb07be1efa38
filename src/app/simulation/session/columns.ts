/** The machines whose terminals are shown side by side, from left to right, and the active machine. */
export interface Columns {
	readonly machines: readonly string[];
	readonly active: string;
}

/** With more columns, each terminal would be too narrow for Docker's tables. */
export const MAX_COLUMNS = 3;

/** Activates a machine's terminal. If it isn't visible yet, it replaces the active column. */
export function showIn(columns: Columns, machine: string): Columns {
	if (columns.machines.includes(machine)) return { ...columns, active: machine };
	const machines = columns.machines.map((name) => (name === columns.active ? machine : name));
	return { machines: machines.length > 0 ? machines : [machine], active: machine };
}

/**
 * Returns the machine that a new column would show, or undefined if the column limit is reached or all machines are
 * visible.
 */
export function nextColumn(columns: Columns, all: readonly string[]): string | undefined {
	if (columns.machines.length >= MAX_COLUMNS) return undefined;
	const at = all.indexOf(columns.active);
	return [...all.slice(at + 1), ...all.slice(0, at + 1)].find((name) => !columns.machines.includes(name));
}

/** Adds a column to the right of the active one. */
export function split(columns: Columns, all: readonly string[]): Columns {
	const machine = nextColumn(columns, all);
	if (machine === undefined) return columns;
	const at = columns.machines.indexOf(columns.active) + 1;
	return { machines: [...columns.machines.slice(0, at), machine, ...columns.machines.slice(at)], active: machine };
}

/** Closes a column, unless it's the only one. */
export function closeColumn(columns: Columns, machine: string): Columns {
	const at = columns.machines.indexOf(machine);
	if (at < 0 || columns.machines.length < 2) return columns;
	const machines = columns.machines.filter((name) => name !== machine);
	return { machines, active: columns.active === machine ? machines[Math.max(0, at - 1)]! : columns.active };
}
