/**
 * Splits a pair such as 'mgr1-mgr2' into two machine names. If the names contain hyphens, splits at the middle hyphen.
 */
export function machinesOf(pair: string): [string, string] {
	const parts = pair.split('-');
	const middle = Math.ceil(parts.length / 2);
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

/** Matches the `fault` commands that repair something. */
const REPAIRS =
	/^(?:heal|start|power on|resume|internet on|registry on|unblock|empty|repair|clock \S+ sync|(?:drop|delay) \S+ 0)/;

export const isRepair = (fault: string): boolean => REPAIRS.test(fault.trim().replace(/\s+/g, ' '));
