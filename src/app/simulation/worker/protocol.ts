import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { LessonState } from '../../../core/lesson/run/runner.ts';
import type { TestActivity } from '../../../core/lesson/run/test-activity.ts';
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import type { Driver } from './driver.ts';
import type { Figures } from './figures.ts';
import type { Beat } from '../../../core/view/slow-motion.ts';
import type { Tools } from './tools/tools.ts';
import type { Waits } from '../../../core/lesson/guide/waits.ts';

/**
 * The protocol between the page and the worker. Calls use comlink (`WorkerApi`), and streamed messages use a
 * MessagePort (see channel.ts).
 */

/** Page → worker. */
export type ToWorker =
	/** `isOverdue` marks a command that was entered while the page was loading. */
	| { type: 'input'; machine: string; text: string; isOverdue?: boolean }
	| { type: 'resize'; machine: string; columns: number; rows: number }
	/** Acknowledges that the terminal has rendered `length` characters of output. */
	| { type: 'ack'; machine: string; length: number };

/** Page → worker: asks for a 'pong' (simulation/worker-client/watchdog.ts). */
export interface Ping {
	type: 'ping';
}

/** Worker → page. */
export type FromWorker =
	| { type: 'pong' }
	/** The worker is about to create a world, which can block it for a long time if there are many machines. */
	| { type: 'making' }
	/** Marks the start of a new world or branch. All earlier messages belong to the previous one. */
	| { type: 'started' }
	| { type: 'output'; machine: string; text: string }
	/** New inputs of the recording, sent just before they take effect. `first` is the index of the first one. */
	| { type: 'recorded'; first: number; inputs: Input[] }
	/** A batch of events with the current status. Sent at most once per animation frame. */
	| { type: 'frame'; status: Status; events: SeenEvent[]; lesson?: LessonState; printed?: CommandOutput[] }
	| { type: 'stopped'; stopped: Stopped };

/** What a command has printed on its terminal since the last frame. */
export interface CommandOutput {
	machine: string;
	/** The command's ID. */
	id: number;
	text: string;
}

export interface Status {
	/** The virtual time, in ms. */
	now: number;
	playing: boolean;
	/** The speed in virtual seconds per real second, from 0.1 to 100. */
	speed: number;
	/** True while the simulation waits for a terminal to render its backlog of output. */
	waiting: boolean;
	/** Machines where the shell or another program waits for input. */
	read: readonly string[];
	/** The operations that the learner may be waiting for. Not available for a real swarm. */
	waits?: Waits;
	/** Set while slow motion holds virtual time. */
	beat?: Beat;
	/** Set while a wait is being skipped. */
	skipping?: true;
	/** Set while the simulation is suspended because the user is away. `playing` may still be true. */
	resting?: true;
	/** Set while a copy of the cluster is being tested. */
	testing?: TestActivity;
	/** The progress of a replay, counted in inputs. */
	replaying?: { done: number; of: number };
}

/** Describes a failure of the simulator itself, after which the simulation can't continue. */
export interface Stopped {
	at: number;
	message: string;
	cause:
		/** The simulator threw an exception. */
		| 'error'
		/** A lazy module couldn't be loaded. */
		| 'file'
		/** The worker itself couldn't be loaded. */
		| 'worker'
		/** The worker has stopped responding, or virtual time has stopped advancing. */
		| 'hang'
		/** The worker hung, possibly because of another simulation. This simulation can be retried in a new worker. */
		| 'neighbour'
		/** The page died on the last visit while this simulation was busy, so it wasn't restarted. */
		| 'crash';
	/** True if the worker can still show the history up to the failure. */
	hasPast?: boolean;
}

export interface RunResult {
	code: number;
	stdout: string;
	stderr: string;
}

export interface HashedRecording {
	recording: Recording;
	hash: string;
}

/** A request for the simulation's state at a past time. */
export interface SeekRequest {
	/** The virtual time in ms. Events in this millisecond are included. */
	at: number;
	/** The time that the page currently displays. If set, the worker may return only the events since then. */
	since?: number;
	/** The machines whose terminal output is needed. */
	machines: readonly string[];
}

/** The simulation's state at the end of a virtual millisecond. */
export interface PastState {
	t: number;
	/** For a new branch, the sequence number of the last event before the fork. */
	seq?: number;
	/** The cluster's state as plain data, without methods (see core/view/revive.ts). Either this or `events` is set. */
	view?: ClusterView;
	/** The events since the time that the page currently displays. */
	events?: SeenEvent[];
	lesson: LessonState | undefined;
	/** Terminal output, by machine. Long output is truncated to its last lines. */
	output: Record<string, string>;
}

/** The parameters for starting a simulation. */
export interface StartRequest {
	/** The number of simulation events after which the replay stops with the message `TOO_MANY_EVENTS`. */
	maxEvents?: number | undefined;
	recording: Recording;
	lesson?: Lesson;
	/** The index of the lesson step to start at. Earlier steps are autoplayed. */
	step?: number;
	/** The index of the first step that the learner sees. The terminals show nothing from the steps before it. */
	firstStep?: number;
	playing: boolean;
	speed: number;
}

/** The driver's methods that the page can call. */
type Calls = Omit<Driver, 'receive'>;
export type CallName = keyof Calls;

/** A typed function that calls a member of `Functions` by name, in another thread. */
export type Caller<Functions extends Record<keyof Functions, (...args: never[]) => unknown>> = <
	Name extends keyof Functions
>(
	name: Name,
	...args: Parameters<Functions[Name]>
) => Promise<Awaited<ReturnType<Functions[Name]>>>;

export type Call = Caller<Calls>;

export interface WorkerApi {
	/**
	 * Passes the worker its message port and the name of the BroadcastChannel for fast output. Must be called once,
	 * before any other method.
	 */
	connect(port: MessagePort, shortcut: string): void;
	call(name: CallName, args: readonly unknown[]): unknown;
	figures(name: keyof Figures, args: readonly unknown[]): Promise<unknown>;
	use(name: keyof Tools, args: readonly unknown[]): Promise<unknown>;
}
