// The types of a story: the few moments that explain one result. The sentences are in src/languages.
import type { SeenEvent } from '../cluster.ts';

export type EventOf<T extends SeenEvent['type']> = Extract<SeenEvent, { type: T }>;

/** What a moment's sentence or a story's headline says. Names are those of machines and tasks. */
export type Statement =
	/** The event's own description. */
	| { is: 'event'; event: SeenEvent }
	// Elections
	| { is: 'under leader'; event: SeenEvent; leader: string }
	| { is: 'failed round'; candidate: string; granted: number; needed: number; isFirst: boolean }
	| { is: 'timeout'; candidate: string; term: number }
	| { is: 'asked'; candidate: string; peers: string[]; unreached: string[] }
	| { is: 'voted'; candidate: string; voters: string[]; needed: number }
	| { is: 'elected'; event: SeenEvent; followers: string[] }
	// The way to a running task
	| { is: 'forwarded'; event: SeenEvent; leader: string }
	| { is: 'stored'; event: EventOf<'service.change' | 'node.spec'>; leader: string; followers: string[] }
	| { is: 'created'; leader: string; tasks: string[]; isReplacement: boolean }
	| { is: 'running'; event: SeenEvent; others: number }
	| { is: 'started'; service: string | undefined; count: number }
	// Lost nodes
	| { is: 'silent'; leader: string; nodes: string[] }
	| { is: 'down'; leader: string; nodes: string[]; afterMs: number }
	| { is: 'moved'; nodes: string[]; count: number }
	// Updates
	| { is: 'replacing'; tasks: string[]; kept: number; isStartFirst: boolean }
	| { is: 'replaced'; task: string; node: string }
	| { is: 'next'; task: string }
	| { is: 'updated'; service: string; count: number; image: string | undefined; isRollback: boolean }
	// Requests. `client` is undefined for the learner's browser.
	| { is: 'sent'; client: string | undefined; address: string; machine: string }
	| { is: 'balanced'; machine: string; service: string; task: string; count: number }
	| { is: 'crossed'; from: string; to: string; task: string }
	| { is: 'passed'; from: string; to: string; machine: string };

export type ArrowKind =
	'no heartbeat' | 'vote?' | 'no answer' | 'yes' | 'no' | 'heartbeat' | 'command' | 'entry' | 'assignment';

/** A message between two machines, or one that didn't arrive. */
export interface Arrow {
	kind: ArrowKind;
	from: string;
	to: string;
}

export type TagKind = 'timer' | 'new' | 'old' | 'pulled' | 'running' | 'down' | 'picked' | 'command';

export interface Moment {
	/** The still shows the cluster just after this event. */
	at: Pick<SeenEvent, 't' | 'seq'>;
	diagram: 'replicas' | 'raft' | 'ingress';
	statement: Statement;
	/** The names of the machines that stand out. */
	machines?: string[];
	/** The IDs of the tasks that stand out. */
	tasks?: string[];
	/** The IDs of the services whose desired state stands out. */
	services?: string[];
	/** True if the scheduler is deciding about the first of `tasks`. The task is still waiting, and each node has a verdict. */
	isDecision?: true;
	arrows?: Arrow[];
	/** A label for the first of `tasks`, or else for the first of `machines`. */
	tag?: TagKind;
	/** For a request that's still on its way, the index of the last hop that it has made, and whether that hop stands out. */
	hop?: { index: number; standsOut: boolean };
	/** An event to apply on top of the state at `at`: the request as it was before its answer. */
	pending?: SeenEvent;
}

/** The story that a diagram shows one moment of. */
export interface StillOf<Frame> {
	moments: readonly Moment[];
	index: number;
	/** The state in each moment. A diagram makes room for all of them, so that nothing moves from one to the next. */
	frames: readonly Frame[];
}

export interface Story {
	kind: 'election' | 'task' | 'decision' | 'lost node' | 'update' | 'request';
	/** The main result. Undefined while there is none yet, or if the latest event says it better. */
	result: Statement | undefined;
	/** Three to six moments, in order. A 'decision' has only one. */
	moments: Moment[];
}

export const MIN_MOMENTS = 3;
export const MAX_MOMENTS = 6;

export const unique = <T>(values: readonly T[]): T[] => [...new Set(values)];
