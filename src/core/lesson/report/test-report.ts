// What a failed test did and saw, as plain data. `common/test-report.ts` puts it into words.
import type { GoalFact } from '../explain/goal-fact.ts';
import type { Wording } from '../explain/observation.ts';

/** Something that a test does. Names are left out where they could give an incident's cause away. */
export type Deed =
	| { kind: 'powerOff' | 'powerOn' | 'reboot' | 'drain' | 'activate' | 'restartDocker'; names: string[] }
	| { kind: 'deploy' | 'removeStack' | 'create' | 'remove' | 'update' | 'replace' | 'rollBack'; names: string[] }
	| { kind: 'stopDocker' | 'unlock'; names: string[] }
	| { kind: 'release'; names: string[]; image: string }
	| { kind: 'scale'; names: string[]; replicas: number }
	| { kind: 'script'; names: string[] }
	| { kind: 'split' | 'repair' | 'killTasks' | 'fault' | 'wait'; names: [] }
	/** These only look at the cluster. `names` has the machine that they ran on, or the site that was visited. */
	| { kind: 'request' | 'command' | 'visit'; names: string[] };

/** A deed with its virtual start and end, in ms. */
export type TimedDeed = Deed & { from: number; to: number };

/** Something that a test saw, and that belongs to a false part of its goal. */
export type Sighting =
	| { kind: 'visitors'; failed: number; total: number; isOngoing: boolean }
	| { kind: 'fewVisitors'; served: number }
	/** `statuses` has the error statuses of the `errors` answers. */
	| { kind: 'requests'; machine: string; total: number; unanswered: number; errors: number; statuses: number[] }
	| { kind: 'statuses'; machine: string; statuses: number[] }
	/** The requests were answered, but with other content or another status than the goal asks for. */
	| { kind: 'answers'; machine: string }
	/** Each item of `ports` is one try. If that had several ports, one open port makes it `isOpen`. */
	| { kind: 'ports'; machine: string; tries: { ports: string[][]; hosts: string[]; isOpen: boolean }[] }
	| { kind: 'failed'; machine: string; program?: string; error?: string }
	| { kind: 'timedOut'; machine: string }
	/** Every command succeeded, in a test that expects one to fail. */
	| { kind: 'succeeded' }
	| { kind: 'output'; machines: string[] };

/** How a false part about the cluster stood when the test ended. */
export type EndState =
	| { kind: 'running'; service: string; has: number; desired: number }
	| { kind: 'placed'; service: string; node: string; has: number }
	| { kind: 'updating'; service: string }
	| { kind: 'paused'; service: string }
	| { kind: 'unready'; node: string }
	| { kind: 'leaderless' }
	| { kind: 'fact'; fact: GoalFact };

export interface TestReport {
	/** All that the test did, in order. */
	deeds: TimedDeed[];
	seen: Sighting[];
	state?: EndState;
	/** The virtual time, in ms, by which all of this had been seen. Later deeds can't have caused it. */
	at: number;
}

/** A summary's name for machines that lose their power one after the other, and get it back in between. */
interface PowerCuts {
	kind: 'powerCuts';
	names: string[];
	/** True if the last machine got its power back, too. */
	isOver: boolean;
}

export type Summarized = Deed | PowerCuts;

export interface ReportTexts {
	/** Each is a phrase without its subject. */
	deeds: Wording<Summarized>;
	/** @param isShortened true if deeds before these have been left out */
	did: (phrases: readonly string[], isShortened: boolean) => string;
	seen: Wording<Sighting>;
	states: Wording<Exclude<EndState, { kind: 'fact' }>>;
	/** Introduces a sentence that's worded for the present. */
	atEnd: (fact: string) => string;
	/** What goes between two sentences. */
	space: string;
}
