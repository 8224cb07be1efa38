/** Returns the median. For an even number of values, that's the larger of the two middle ones. */
export function median(values: readonly number[]): number {
	return percentile(values, 0.5);
}

/** Returns a percentile, given as a fraction from 0 to 1. */
export function percentile(values: readonly number[], share: number): number {
	const sorted = [...values].sort((a, b) => a - b);
	return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? NaN;
}
