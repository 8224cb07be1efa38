// The beats of slow motion, at which the worker holds virtual time (app/simulation/worker/slow-motion.ts).
import type { SeenEvent } from './cluster.ts';

export type Topic = 'election' | 'change' | 'request';

/** What the page shows while time stands still. `machine` is the candidate or the leader. */
export type Scene =
	| { topic: 'election'; is: 'timeout'; machine: string }
	| { topic: 'election' | 'change'; is: 'ask'; machine: string }
	/** The answers of the managers in `from` are on their way, and those of `arrived` have been counted. */
	| { topic: 'election' | 'change'; is: 'answer'; machine: string; from: string[]; arrived: string[] }
	/** `nth` counts the command's requests, from 1. */
	| { topic: 'request'; is: 'trip'; nth: number; journey: Extract<SeenEvent, { type: 'journey' }> };

/** `ms` is how long the beat lasts, in real time. */
export type Beat = Scene & { id: number; ms: number };
export type RaftBeat = Exclude<Beat, { topic: 'request' }>;
export type TripBeat = Extract<Beat, { topic: 'request' }>;

/**
 * How a beat ends. Unless it has been played, the rest of its topic is left out until the next action. If the learner has
 * skipped it, time also catches up.
 */
export type Ending = 'played' | 'skipped' | 'dropped';
