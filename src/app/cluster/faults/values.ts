import { FAULT_LIMITS } from '../../../core/world/fault-limits.ts';

/** A fault whose value people choose themselves. */
export interface ValueFault {
	kind: 'delay' | 'loss' | 'clock' | 'registry';
	/** The words before the value: 'delay mgr1-mgr2' */
	words: string;
}

export type Unit = 'ms' | 's' | 'm' | 'h' | 'd' | '%' | 'x';

interface Range {
	unit: Unit;
	least: number;
	/** Without a number, there's no limit. */
	most?: number;
	/** The slider ends here. Larger values can be typed. */
	often: number;
	hasFractions?: true;
}

const { clockDays, lossPercent, slowness } = FAULT_LIMITS;

/** Values as the fault command takes them, for each unit that they can have. */
export const RANGES: Readonly<Record<ValueFault['kind'], readonly [Range, ...Range[]]>> = {
	delay: [
		{ unit: 'ms', least: 0, often: 1000 },
		{ unit: 's', least: 0, often: 60 }
	],
	loss: [{ unit: '%', least: 0, most: lossPercent, often: 100, hasFractions: true }],
	clock: [
		{ unit: 's', least: 0, most: clockDays * 86_400, often: 60 },
		{ unit: 'm', least: 0, most: clockDays * 1440, often: 60 },
		{ unit: 'h', least: 0, most: clockDays * 24, often: 24 },
		{ unit: 'd', least: 0, most: clockDays, often: 365 }
	],
	registry: [{ unit: 'x', least: slowness.least, most: slowness.most, often: 100 }]
};

/** Where the choice begins. */
export const FIRST: Readonly<Record<ValueFault['kind'], { text: string; unit: Unit }>> = {
	delay: { text: '500', unit: 'ms' },
	loss: { text: '50', unit: '%' },
	clock: { text: '6', unit: 'h' },
	registry: { text: '50', unit: 'x' }
};

export function rangeOf(kind: ValueFault['kind'], unit: Unit): Range {
	return RANGES[kind].find((range) => range.unit === unit) ?? RANGES[kind][0];
}

/** What somebody typed, with the digits and the point that the fault command takes: '１２,5' → '12.5' */
export function plainNumber(typed: string): string {
	return typed.normalize('NFKC').trim().replace(',', '.');
}

/**
 * The words after `fault`; undefined if the command wouldn't take the value.
 * @param isBehind only for clocks
 */
export function wordsOf({ kind, words }: ValueFault, typed: string, unit: Unit, isBehind: boolean): string | undefined {
	const { least, most = Infinity, hasFractions } = rangeOf(kind, unit);
	const number = plainNumber(typed);
	if (!(hasFractions ? /^\d+(\.\d+)?$/ : /^\d+$/).test(number)) return undefined;
	if (Number(number) < least || Number(number) > most) return undefined;
	return `${words} ${kind === 'clock' ? (isBehind ? '-' : '+') : ''}${number}${unit}`;
}
