// The types of a story: the few moments that explain one result. The sentences are in src/languages.
import type { NodeSummary } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';
import type { LostQuorum } from '../worst-news.ts';

export type EventOf<T extends SeenEvent['type']> = Extract<SeenEvent, { type: T }>;

/** What a moment's sentence or a story's headline says. Names are those of machines and tasks. */
export type Statement =
	/** The event's own description. */
	| { is: 'event'; event: SeenEvent }
	// Elections
	| { is: 'under leader'; event: SeenEvent; leader: string }
	| {
			is: 'failed round';
			candidate: string;
			granted: number;
			needed: number;
			which: 'first' | 'last' | 'before repair';
	  }
	| { is: 'timeout'; candidate: string; term: number }
	| { is: 'asked'; candidate: string; peers: string[]; unreached: string[] }
	| { is: 'voted'; candidate: string; voters: string[]; needed: number }
	| { is: 'elected'; event: SeenEvent; followers: string[] }
	| { is: 'elected after'; event: SeenEvent; leader: string; hadQuorum: boolean }
	| { is: 'unanswered'; leader: string; silent: string[]; reached: number; needed: number }
	| { is: 'overtaken'; leader: string; from: string | undefined; term: number }
	| ({ is: 'no quorum' } & LostQuorum)
	| { is: 'caught up'; task: string; node: string }
	// New members
	| { is: 'founded'; node: string }
	| { is: 'ready'; node: string; takesTasks: boolean }
	| { is: 'applied'; node: string }
	| { is: 'admitted'; node: string; role: NodeSummary['role'] }
	| { is: 'joined'; node: string; role: NodeSummary['role']; takesTasks: boolean }
	| { is: 'certified'; nodes: string[] }
	| { is: 'in raft'; nodes: string[]; leader: string; managers: number; needed: number }
	// The way to a running task
	| { is: 'forwarded'; event: SeenEvent; leader: string }
	| { is: 'stored'; event: EventOf<'service.change' | 'node.spec'>; leader: string; followers: string[] }
	| { is: 'created'; tasks: string[]; isReplacement: boolean }
	| { is: 'pulled'; event: SeenEvent; task: string }
	| { is: 'running'; event: SeenEvent; others: number }
	| { is: 'started'; service: string | undefined; count: number }
	// Scaling down
	| { is: 'surplus'; service: string; tasks: string[]; replicas: number }
	| { is: 'dismissed'; nodes: string[]; count: number }
	| { is: 'scaled down'; service: string; count: number; replicas: number; isDone: boolean }
	// Lost nodes
	| { is: 'silent'; nodes: string[] }
	| { is: 'down'; nodes: string[]; afterMs: number }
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
	| 'no heartbeat'
	| 'vote?'
	| 'no answer'
	| 'yes'
	| 'no'
	| 'heartbeat'
	| 'command'
	| 'term'
	| 'entry'
	| 'log'
	| 'join'
	| 'certificate'
	| 'stop';

/** A message between two machines, or one that didn't arrive. */
export interface Arrow {
	kind: ArrowKind;
	from: string;
	to: string;
	/** The names of the tasks to stop, which may have left the picture. */
	tasks?: string[];
}

/** Returns true for a message that didn't arrive. */
export const isLost = ({ kind }: Arrow): boolean => kind === 'no heartbeat' || kind === 'no answer';

type TaskTag = 'new' | 'old' | 'pulled' | 'killed' | 'surplus' | 'picked';
type MachineTag = 'command' | 'stored' | 'down' | 'founder' | 'ready' | 'joined';
type ManagerTag =
	'timer' | 'asking' | 'majority' | 'no majority' | 'was leader' | 'stepped down' | 'lost' | 'back' | 'new manager';
export type TagKind = TaskTag | MachineTag | ManagerTag;

export interface Moment {
	/** The still shows the cluster just after this event. */
	at: Pick<SeenEvent, 't' | 'seq'>;
	diagram: 'replicas' | 'raft' | 'ingress';
	statement: Statement;
	/** The names of the machines that stand out, apart from the ends of `arrows`. */
	machines?: string[];
	/** The IDs of the tasks that stand out. */
	tasks?: string[];
	/** The IDs of the services whose desired state stands out. */
	services?: string[];
	/** True if the scheduler is deciding about the first of `tasks`. The task is still waiting, and each node has a verdict. */
	isDecision?: true;
	/** True if the network has just been repaired, which leaves nothing else to see. */
	isRepair?: true;
	arrows?: Arrow[];
	/** A label for the first of `tasks`, or else for the first of `machines`. */
	tag?: TagKind;
	/** For a request that's still on its way, the last hop of its path that it has made, and whether that hop stands out. */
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
	kind:
		| 'election'
		| 'quorum lost'
		| 'quorum regained'
		| 'join'
		| 'promotion'
		| 'task'
		| 'decision'
		| 'scale down'
		| 'lost node'
		| 'update'
		| 'request';
	/** The main result. Undefined while there is none yet, or if the latest event says it better. */
	result: Statement | undefined;
	/** Three to six moments, in order. A 'decision' has only one. */
	moments: Moment[];
}

export const MIN_MOMENTS = 3;
export const MAX_MOMENTS = 6;

/** Returns the point in the trace from which a still shows the state that led to `event`. */
export const justBefore = ({ t, seq }: SeenEvent): Moment['at'] => ({ t, seq: seq - 1 });

export const latest = <Point extends Moment['at']>(points: readonly Point[]): Point =>
	points.reduce((last, one) => (one.seq > last.seq ? one : last));

export const unique = <T>(values: readonly T[]): T[] => [...new Set(values)];
