// How much may be simulated for one learner's lesson. None of it depends on the computer that grades.
import { DAY_MS, type Recording } from '../world/recording.ts';

export interface WorkLimit {
	/** Events of the simulation, in all attempts and in the copies that are tested. */
	events: number;
	/** Virtual milliseconds of one attempt. */
	attemptMs: number;
	/** Virtual milliseconds of all attempts together. */
	totalMs: number;
}

/**
 * 72 hours cost 45 million events in the course's busiest cluster, and 93 million in the lesson that needs the most copies.
 * test/harness/bench/replay-work.ts measures that.
 */
export const WORK_LIMIT: WorkLimit = { events: 150_000_000, attemptMs: 7 * DAY_MS, totalMs: 28 * DAY_MS };
export const NO_WORK_LIMIT: WorkLimit = { events: Infinity, attemptMs: Infinity, totalMs: Infinity };

const FIRST_SITTING_MS = 3 * 3_600_000;
/** How long a goal can take to be reached after the input that leads to it. */
const SETTLING_MS = 10 * 60_000;

/**
 * The virtual time up to which a recording is replayed. One that's too long may have been left open after the work was done, so
 * it's tried without its idle end. If its inputs go on beyond the limit, too, only its first hours are tried.
 */
export function replayEnd({ inputs, end }: Recording, { attemptMs }: WorkLimit): number {
	if (end <= attemptMs) return end;
	const latest = inputs.some(({ t }) => t > attemptMs) ? FIRST_SITTING_MS : attemptMs;
	return Math.min(end, (inputs.findLast(({ t }) => t <= latest)?.t ?? 0) + SETTLING_MS);
}
