import { FAULT_LIMITS } from '../../../core/world/fault-limits.ts';

/** A fault that needs a value from the user, such as a delay. */
export interface ValueFault {
	kind: 'delay' | 'loss' | 'clock' | 'registry';
	/** The `fault` arguments that precede the value, such as 'delay mgr1-mgr2'. */
	prefix: string;
}

export type Unit = 'ms' | 's' | 'm' | 'h' | 'd' | '%' | 'x';

interface Range {
	unit: Unit;
	least: number;
	/** The largest allowed value, or undefined if there's no limit. */
	most?: number;
	/** The slider's maximum. Larger values can still be typed into the text field. */
	sliderMax: number;
	hasFractions?: true;
}

const { clockDays, lossPercent, slowness } = FAULT_LIMITS;

/** The ranges of values that the `fault` command accepts, for each kind of fault and each unit. */
export const RANGES: Readonly<Record<ValueFault['kind'], readonly [Range, ...Range[]]>> = {
	delay: [
		{ unit: 'ms', least: 0, sliderMax: 1000 },
		{ unit: 's', least: 0, sliderMax: 60 }
	],
	loss: [{ unit: '%', least: 0, most: lossPercent, sliderMax: 100, hasFractions: true }],
	clock: [
		{ unit: 's', least: 0, most: clockDays * 86_400, sliderMax: 60 },
		{ unit: 'm', least: 0, most: clockDays * 1440, sliderMax: 60 },
		{ unit: 'h', least: 0, most: clockDays * 24, sliderMax: 24 },
		{ unit: 'd', least: 0, most: clockDays, sliderMax: 365 }
	],
	registry: [{ unit: 'x', least: slowness.least, most: slowness.most, sliderMax: 100 }]
};

/** The value and unit that the dialog starts with, for each kind of fault. */
export const DEFAULT_VALUES: Readonly<Record<ValueFault['kind'], { text: string; unit: Unit }>> = {
	delay: { text: '500', unit: 'ms' },
	loss: { text: '50', unit: '%' },
	clock: { text: '6', unit: 'h' },
	registry: { text: '50', unit: 'x' }
};

export function rangeOf(kind: ValueFault['kind'], unit: Unit): Range {
	return RANGES[kind].find((range) => range.unit === unit) ?? RANGES[kind][0];
}

/** Normalises a typed number to ASCII digits and a decimal point. For example, '１２,5' becomes '12.5'. */
export function plainNumber(typed: string): string {
	return typed.normalize('NFKC').trim().replace(',', '.');
}

/**
 * Returns the complete arguments of the `fault` command, or undefined if the typed value is invalid.
 * @param isBehind for clock faults, true to set the clock back instead of forward
 */
export function faultArguments(
	{ kind, prefix }: ValueFault,
	typed: string,
	unit: Unit,
	isBehind: boolean
): string | undefined {
	const { least, most = Infinity, hasFractions } = rangeOf(kind, unit);
	const number = plainNumber(typed);
	if (!(hasFractions ? /^\d+(\.\d+)?$/ : /^\d+$/).test(number)) return undefined;
	if (Number(number) < least || Number(number) > most) return undefined;
	return `${prefix} ${kind === 'clock' ? (isBehind ? '-' : '+') : ''}${number}${unit}`;
}
