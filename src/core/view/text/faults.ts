/**
 * Splits a pair such as 'mgr1-mgr2' into two machine names. If the names contain hyphens, splits at the middle hyphen,
 * or at the one before it if that would cut off a number, as in 'manager-worker-1'.
 */
export function machinesOf(pair: string): [string, string] {
	const parts = pair.split('-');
	let middle = Math.ceil(parts.length / 2);
	if (parts.length % 2 === 1 && /^\d+$/.test(parts[middle] ?? '')) middle--;
	return [parts.slice(0, middle).join('-'), parts.slice(middle).join('-')];
}

/**
 * Expresses a clock offset in the largest unit that divides it evenly, such as 2 h for 7200000. The sign is dropped.
 */
export function clockError(ms: number): { n: number; unit: 's' | 'min' | 'h' | 'd' } {
	const seconds = Math.abs(ms) / 1000;
	for (const [unit, size] of [
		['d', 86_400],
		['h', 3600],
		['min', 60]
	] as const) {
		if (seconds >= size && seconds % size === 0) return { n: seconds / size, unit };
	}
	return { n: seconds, unit: 's' };
}

const UNIT_MS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Parses a clock offset such as '-2h' into milliseconds. Returns 0 for 'sync'. */
export function clockShift(text: string): number {
	const [, shift, unit] = /^([+-]\d+)([smhd])$/.exec(text) ?? [];
	return shift === undefined ? 0 : Number(shift) * UNIT_MS[unit!]!;
}

/** Matches a fault about machines, and captures the words before them, the machines, and a port or a time after them. */
const ABOUT_MACHINES =
	/^(?:(stop|start|kill(?! task(?: |$))|pause|resume|power o(?:n|ff)|(?:fill|empty) disk) (.+)|(block|unblock|clock) (.+) (\S+))$/;

/** Splits a fault about machines into its parts. A lesson's placeholder, such as `{{node web}}`, is one machine. */
function partsOf(text: string): { before: string[]; machines: string[]; after: string[] } | undefined {
	const [, ...groups] = ABOUT_MACHINES.exec(text.trim().replace(/\s+/g, ' ')) ?? [];
	const [verb, names, ...after] = groups.filter(Boolean);
	if (!verb || !names) return undefined;
	return { before: verb.split(' '), machines: [...new Set(names.match(/\{\{.{0,200}?\}\}|\S+/g))], after };
}

/** Turns a fault that names several machines into one fault for each. Any other fault is returned as it is. */
export function singleFaults(text: string): string[] {
	const parts = partsOf(text);
	return parts?.machines.map((name) => [...parts.before, name, ...parts.after].join(' ')) ?? [text];
}

/** Returns a fault's words for a sentence. If it's about several machines, `list` turns them into a single word. */
export function wordsOfFault(text: string, list: (machines: string[]) => string): string[] {
	const parts = partsOf(text);
	return parts ? [...parts.before, list(parts.machines), ...parts.after] : text.trim().split(/\s+/);
}

/** Matches the `fault` commands that repair something. */
const REPAIRS =
	/^(?:heal|start|power on|resume|internet on|registry on|unblock|empty|repair|clock .+ sync|(?:drop|delay) \S+ 0)/;

export const isRepair = (fault: string): boolean => REPAIRS.test(fault.trim().replace(/\s+/g, ' '));
