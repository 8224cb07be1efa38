import type { ExperimentId, Reading, Run } from '../../core/lesson/experiment/experiment.ts';
import type { ExportForm } from '../../core/lesson/export/export-session.ts';
import type { Titles } from '../../core/lesson/export/titles.ts';
import type { Language, Lesson } from '../../core/lesson/lesson-types.ts';
import type { LessonState } from '../../core/lesson/runner.ts';
import type { ClusterView, SeenEvent } from '../../core/view/cluster.ts';
import type { Input, Recording } from '../../core/world/recording.ts';
import type { PageRequest, PageResult } from '../../core/world/world.ts';
import type { LastAct } from './last-act.ts';

/** What travels between page and worker: calls through comlink (`WorkerApi`), streams through one MessagePort (see shortcut.ts). */

/** Page → worker. */
export type ToWorker =
	| { type: 'input'; machine: string; text: string }
	| { type: 'resize'; machine: string; columns: number; rows: number }
	/** The terminal has drawn `length` characters of output. */
	| { type: 'ack'; machine: string; length: number };

/** Worker → page. */
export type FromWorker =
	/** The answer to `start`: what came before is of the world that was there. */
	| { type: 'started' }
	| { type: 'output'; machine: string; text: string }
	/** New inputs of the recording, sent without waiting for a frame. `first` is the index of the first one. */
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
	/** Replaying inputs to get somewhere: how many of how many. */
	replaying?: { done: number; of: number };
}

/** The simulation threw: our fault, never the learner's. */
export interface Stopped {
	at: number;
	message: string;
	/** Whether the cause is a file that couldn't be loaded, and no mistake of ours. */
	isFileMissing?: boolean;
	recording: Recording | undefined;
}

export interface MachineInfo {
	name: string;
	address: string;
	role: 'manager' | 'worker';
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

export interface WorkerApi {
	/** Gives the worker its end of the stream, and the name of the shortcut for output. Call first, once. */
	connect(port: MessagePort, shortcut: string): void;
	/** Replaces the world. Frames that follow are of the new one, from its first event. */
	start(start: Start): Promise<MachineInfo[]>;
	play(): void;
	pause(): void;
	setSpeed(speed: number): void;
	/** Until one more thing has happened that a learner can see. */
	stepEvent(): void;
	run(machine: string, command: string): Promise<RunResult>;
	/** Resolves at the virtual time the page is there, or is known not to come. */
	browse(request: PageRequest): Promise<PageResult>;
	fault(text: string): Promise<{ error?: string }>;
	enterStep(index: number): void;
	look(look: Look): Past;
	/** Makes the past the present: what came after this virtual millisecond hasn't happened, except for `staying`, in the next one. */
	branch(at: number, staying?: readonly Input[]): Promise<Past>;
	/** A moment of another recording that begins like this one. */
	beside(recording: Recording, at: number): Promise<Past>;
	lastAct(): LastAct | undefined;
	recording(): Recording;
	snapshot(): unknown;
	/** Measures one world of an experiment, beside the one that was started, if any. */
	measure(id: ExperimentId, parameter: number, run: Run): Promise<Reading>;
	/** The Markdown of a lesson that a recording could become. */
	recordedLesson(recording: Recording, language: Language): string;
	/** What a recording becomes in another form: a script, a transcript or an asciicast. */
	exported(recording: Recording, form: ExportForm, titles: Titles): string;
	/** Hash over the whole trace: equal hashes, equal runs. */
	hash(): string;
	/** The recording up to now, with the hash of the trace that it gives. */
	moment(): Promise<Moment>;
}
