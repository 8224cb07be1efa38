// Limits on replaying one learner's lesson. They don't depend on the speed of the grading computer.
import { DAY_MS, type Recording } from '../world/recording.ts';

export interface WorkLimit {
	/** Maximum number of simulation events, across all attempts and test runs. */
	events: number;
	/** Maximum length of one attempt, in virtual ms. */
	attemptMs: number;
	/** Maximum total length of all attempts, in virtual ms. */
	totalMs: number;
}

/**
 * The default limits. For comparison, 72 virtual hours take 45 million events in the course's busiest cluster, and 93
 * million in the lesson with the most test runs. Measured by test/support/bench/replay-work.ts.
 */
export const WORK_LIMIT: WorkLimit = { events: 150_000_000, attemptMs: 7 * DAY_MS, totalMs: 28 * DAY_MS };
export const NO_WORK_LIMIT: WorkLimit = { events: Infinity, attemptMs: Infinity, totalMs: Infinity };

const FIRST_SITTING_MS = 3 * 3_600_000;
/** Virtual time allowed after the last input for goals to be reached. */
export const SETTLING_MS = 10 * 60_000;

/**
 * Returns the virtual time at which to stop replaying. If a recording exceeds the limit, its idle end is cut off. If
 * it's still too long, only the first few hours are replayed.
 */
export function replayEnd({ inputs, end }: Recording, { attemptMs }: WorkLimit): number {
	if (end <= attemptMs) return end;
	const latest = inputs.some(({ t }) => t > attemptMs) ? FIRST_SITTING_MS : attemptMs;
	return Math.min(end, (inputs.findLast(({ t }) => t <= latest)?.t ?? 0) + SETTLING_MS);
}

/** The message of a simulation whose replay was stopped at `WORK_LIMIT.events`. */
export const TOO_MANY_EVENTS = 'The replay needs too many events.';
