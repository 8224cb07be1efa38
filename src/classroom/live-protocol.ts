// What pages and `swarmlab class` say to each other. All paths begin with live/CLASS/, and keys are sent as bearer tokens.
//
//   GET news               News      for anybody
//   PUT work     Work      News      with a learner's key, which alone says whose work it is
//   PUT hand-in  file      News      with a learner's key: their progress file for the class's assignment
//   GET hand-in?id=        HandedIn  with the teacher's key
//   GET results?after=     Results   with the teacher's key
//   PUT plan     string    News      with the teacher's key
//   PUT offer    Step      News      with the teacher's key
import type { Progress } from './progress/progress.ts';

export interface Step {
	lesson: string;
	step: string;
}

/** Everything that a learner's page sends. */
export interface Work {
	/** As in their progress files. */
	id: string;
	name: string;
	number?: string;
	/** The step on their screen; null outside the lessons. */
	at: Step | null;
	lessons: Record<string, Progress>;
}

/** "Bring everyone here". */
export interface Offer extends Step {
	madeAt: number;
}

export interface News {
	/** The part of the class link after `#/class/`. */
	plan: string;
	offer?: Offer | undefined;
	/** A hash of what this learner has sent last. */
	receipt?: string | undefined;
}

/** A learner, as the server keeps them. Times are from its clock, in milliseconds since 1970. */
export interface Seat {
	/** A hash of their key. */
	seat: string;
	work: Work;
	receipt: string;
	savedAt: number;
	/** When they came to their step. */
	since: number;
	/** The last one for each assignment, by its `keyOf`. */
	handIns?: Record<string, HandIn>;
}

/** A file that the server has received. */
export interface HandIn {
	/** A hash of the seat and the content. */
	id: string;
	savedAt: number;
	bytes: number;
}

export interface HandedIn {
	/** '' if the server's disk doesn't have it any more. */
	text: string;
}

export interface Results {
	/** For the next request. */
	after: string;
	now: number;
	plan: string;
	changed: Seat[];
	/** The seats whose pages haven't been heard from lately. */
	away: string[];
}
