import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { LessonState } from '../../../core/lesson/runner.ts';
import type { TestActivity } from '../../../core/lesson/test-activity.ts';
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import type { Driver } from './driver.ts';
import type { Figures } from './figures.ts';
import type { Tools } from './tools.ts';
import type { Waits } from './waiting.ts';

/** What travels between page and worker: calls through comlink (`WorkerApi`), streams through one MessagePort (see shortcut.ts). */

/** Page → worker. */
export type ToWorker =
	| { type: 'input'; machine: string; text: string }
	| { type: 'resize'; machine: string; columns: number; rows: number }
	/** The terminal has drawn `length` characters of output. */
	| { type: 'ack'; machine: string; length: number };

/** Page → worker: asks for a 'pong' (simulation/worker-client/watchdog.ts). */
export interface Ping {
	type: 'ping';
}

/** Worker → page. */
export type FromWorker =
	| { type: 'pong' }
	/** A world is being made. That's a single step, and with many machines a long one. */
	| { type: 'making' }
	/** The answer to `start`: what came before is of the world that was there. */
	| { type: 'started' }
	| { type: 'output'; machine: string; text: string }
	/** New inputs of the recording, sent just before they take effect. `first` is the index of the first one. */
	| { type: 'recorded'; first: number; inputs: Input[] }
	/** At most one for each animation frame. */
	| { type: 'frame'; status: Status; events: SeenEvent[]; lesson?: LessonState; printed?: PrintedBy[] }
	| { type: 'stopped'; stopped: Stopped };

/** What a command that has ended printed on its machine's terminal. */
export interface PrintedBy {
	machine: string;
	/** Of the command. */
	id: number;
	text: string;
}

export interface Status {
	/** Virtual milliseconds. */
	now: number;
	playing: boolean;
	/** Virtual seconds for each real one, 0.1–100. */
	speed: number;
	/** A terminal is behind with drawing, so time waits for it. */
	waiting: boolean;
	/** Machines where the shell or another program waits for input. */
	read: readonly string[];
	/** Only a simulation knows this. */
	waits?: Waits;
	/** A wait is being skipped. */
	skipping?: true;
	/** Nobody's there, so time stands still although `playing` may be true. */
	resting?: true;
	/** A copy of the cluster is being tested. */
	testing?: TestActivity;
	/** Replaying inputs to get somewhere: how many of how many. */
	replaying?: { done: number; of: number };
}

/** The simulation can't go on: our fault, never the learner's. */
export interface Stopped {
	at: number;
	message: string;
	cause:
		/** Our code has thrown an error. */
		| 'error'
		/** A file of the simulation couldn't be loaded. */
		| 'file'
		/** The worker itself couldn't be loaded. */
		| 'worker'
		/** The worker has stopped answering, or virtual time doesn't get any further. */
		| 'hang'
		/** The worker has stopped answering, perhaps because of another world. This one can go on in a new worker. */
		| 'neighbour'
		/** The page ended while this world was busy, so it hasn't been started again. */
		| 'crash';
	/** The worker still knows what happened until then. */
	hasPast?: boolean;
}

export interface RunResult {
	code: number;
	stdout: string;
	stderr: string;
}

export interface Moment {
	recording: Recording;
	hash: string;
}

/** Which moment of the past the page wants to see. */
export interface Look {
	/** Virtual milliseconds. The moment is the end of this one. */
	at: number;
	/** The moment that the page shows already. */
	since?: number;
	/** Terminals that are in view. */
	machines: readonly string[];
}

/** Everything as it was at the end of a virtual millisecond. */
export interface Past {
	t: number;
	/** Number of the last event, where a branch begins. More can happen in the same millisecond. */
	seq?: number;
	/** The facts of a ClusterView, without its methods (core/view/revive.ts); or else `events`. */
	view?: ClusterView;
	/** What has happened since the moment that the page shows already. */
	events?: SeenEvent[];
	lesson: LessonState | undefined;
	/** What terminals had printed, by machine; of long texts only the end. */
	output: Record<string, string>;
}

/** What a world is started from. */
export interface Start {
	recording: Recording;
	lesson?: Lesson;
	/** Step of the lesson to begin at; the ones before it are played first. */
	step?: number;
	playing: boolean;
	speed: number;
}

/** What the page can ask of a running world: each public method of the driver is a call. */
type Calls = Omit<Driver, 'receive'>;
export type CallName = keyof Calls;

/** Calls one of these functions by its name, in another thread. */
export type Caller<Functions extends Record<keyof Functions, (...given: never[]) => unknown>> = <
	Name extends keyof Functions
>(
	name: Name,
	...given: Parameters<Functions[Name]>
) => Promise<Awaited<ReturnType<Functions[Name]>>>;

export type Call = Caller<Calls>;

export interface WorkerApi {
	/** Gives the worker its end of the stream, and the name of the shortcut for output. Call first, once. */
	connect(port: MessagePort, shortcut: string): void;
	call(name: CallName, given: readonly unknown[]): unknown;
	figures(name: keyof Figures, given: readonly unknown[]): Promise<unknown>;
	use(name: keyof Tools, given: readonly unknown[]): Promise<unknown>;
}
