import type { Input } from '../world/recording.ts';
import { isWholeLine } from './own-steps.ts';

/** Minimum pause between keystrokes. Shorter pauses come from key repeat or a paused clock, and are ignored. */
const MIN_PAUSE_MS = 50;
/**
 * Number of consecutive pauses in a sample. The chance that two people match all of them to the millisecond is below 1
 * in 10^11.
 */
const PAUSES_PER_SAMPLE = 8;
/**
 * Minimum number of distinct values in a sample. This excludes scripts and coarse clocks, which repeat a few values.
 */
const MIN_DISTINCT_PAUSES = 6;
const MAX_SAMPLES = 32;

/**
 * Returns samples of the pauses between a learner's keystrokes. A shared sample reveals a copy, even if its seed, name
 * and tokens were edited. Samples are sorted before the list is truncated, so that a copy yields the same selection.
 */
export function keystrokeSamples(recordings: readonly { inputs: readonly Input[] }[]): string[] {
	const samples = recordings.flatMap(({ inputs }) => {
		const keys = inputs.filter((input) => input.type === 'key' && !isWholeLine(input.data));
		const pauses = keys
			.slice(1)
			.map(({ t }, i) => t - keys[i]!.t)
			.filter((ms) => ms >= MIN_PAUSE_MS);
		return pauses
			.slice(PAUSES_PER_SAMPLE - 1)
			.map((_, i) => pauses.slice(i, i + PAUSES_PER_SAMPLE))
			.filter((row) => new Set(row).size >= MIN_DISTINCT_PAUSES)
			.map((row) => row.join(' '));
	});
	return [...new Set(samples)].sort().slice(0, MAX_SAMPLES);
}
