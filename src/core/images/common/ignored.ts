import type { Sys } from '../../sim/sys.ts';

/** Maximum number of names shown in a list. The rest are summarised, as in "and 3 more". */
const NAMES_MAX = 8;

/**
 * Shows the user a single note that lists ignored settings.
 * @param what the kind of setting, in the singular, such as "Redis' setting"
 */
export function noteIgnored({ machine }: Pick<Sys, 'machine'>, what: string, given: readonly string[]): void {
	const names = [...new Set(given)];
	if (names.length === 1) machine.sim.notes.ignored(`${what} ${names[0]}`);
	else if (names.length > 1)
		machine.sim.notes.show(`Swarmlab doesn't simulate ${what}s ${listOf(names)}, so they have no effect here.`);
}

/** Formats names as an English list: 'a, b and c'. */
export function listOf(names: readonly string[]): string {
	const shown = names.length > NAMES_MAX ? [...names.slice(0, NAMES_MAX), `${names.length - NAMES_MAX} more`] : names;
	return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

/** Returns the names of non-empty environment variables that match `own` but not `known`. */
export function unknownVariables({ env }: Pick<Sys, 'env'>, own: RegExp, known: RegExp): string[] {
	return [...env.keys()].filter((name) => env.get(name) !== '' && own.test(name) && !known.test(name));
}

/**
 * Warns if the real program would have to write to paths that `--read-only` protects. The simulated program starts
 * anyway, because it writes no sockets or temporary files.
 */
export function noteReadOnly({ machine }: Pick<Sys, 'machine'>, program: string, needed: readonly string[]): void {
	const table = machine.files.mountTable();
	if (!table[0]?.[1].isReadOnly) return;
	const writable = table.flatMap(([path, mount]) => (mount.isReadOnly ? [] : [path.replace(/^\/var\/run/, '/run')]));
	const missing = needed.filter((path) => !writable.some((mount) => `${path}/`.startsWith(`${mount}/`)));
	if (missing.length > 0)
		machine.sim.notes.show(
			`Swarmlab starts ${program} in a read-only container, but the real one also has to write to ${listOf(missing)}.`
		);
}
