import type { Input, Recording } from '../../../core/world/recording.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { LazyModule } from '../../../core/sim/lazy.ts';
import type { Sim } from '../../../core/sim/sim.ts';
import type { LessonRunner } from '../../../core/lesson/run/runner.ts';
import type { VisitorsRequest } from '../../../core/world/outside/visitors-args.ts';
import type { PageRequest, PageResult, World } from '../../../core/world/world.ts';
import type { FileChange } from '../../../core/world/file-changes.ts';
import type { Disk, SaveFailure } from '../../../core/world/machine-files.ts';
import type { RunResult } from './protocol.ts';

/** The interface through which the worker uses a simulated world (see core/world). */
export interface WorldApi {
	readonly sim: Sim;
	/** The underlying world, for incident tests that inspect containers and volumes. */
	readonly inside?: World;
	/** The cluster state, computed from the trace so far. */
	readonly view: ClusterView;
	readonly machines: readonly { name: string; address: string; role: 'manager' | 'worker' }[];
	terminal(machine: string): {
		input(text: string): void;
		resize(columns: number, rows: number): void;
		isRead(): boolean;
		/** Returns true if the shell is at its prompt, but part of the typed line hasn't been echoed yet. */
		hasPendingEcho(): boolean;
		/** Returns the output that has been written, but hasn't reached `onOutput` yet. */
		pendingOutput(): string;
		onOutput(listener: (text: string) => void): void;
	};
	/** Runs a command line outside the terminal, and calls `done` when it exits. */
	run(machine: string, command: string, done: (result: RunResult) => void, typed?: readonly string[]): void;
	/** Sends an HTTP request from the learner's simulated browser. */
	browse(request: PageRequest, done: (result: PageResult) => void): void;
	writeFile(machine: string, path: string, text: string, done?: (refusal: SaveFailure | undefined) => void): void;
	readFile(machine: string, path: string): string | undefined;
	fileChanges(): FileChange[];
	/** Returns a machine's disk, which must only be read. */
	disk(machine: string): Disk;
	sendVisitors(order: VisitorsRequest): void;
	fault(text: string): { error?: string };
	/**
	 * Records that the learner has entered a step. `onStep` listeners are called when this input takes effect, including
	 * in replays.
	 */
	enterStep(step: string): void;
	onStep(listener: (step: string) => void): void;
	/** Sets a listener that is called just before each input takes effect. */
	onInput(listener: (input: Input) => void): void;
	recording(): Recording;
	/** All external inputs so far. */
	readonly inputs: readonly Input[];
	/** Schedules a recorded input at its virtual time. */
	plan(input: Input): void;
	/** Cancels the scheduled inputs after virtual time `t`. */
	dropPlanned(t: number): void;
	snapshot(): unknown;
}

/** Creates the worlds and lesson runners for one session. The modules that they need to start are already loaded. */
export interface WorldFactory {
	/** See `StartRequest`. */
	firstStep?: number;
	/** The virtual time at which the session's puzzle begins, if it has one. */
	puzzleAt?: number | undefined;
	/**
	 * Creates a world with the recording's inputs scheduled.
	 * @param recording overrides the session's recording. It must have the same seed and cluster.
	 */
	world(recording?: Recording): WorldApi;
	/**
	 * Creates the runner that checks the lesson's goals in `world`, or returns undefined in a sandbox.
	 * @param onChange called after the goals have been checked
	 */
	lesson(world: WorldApi, onChange: () => void): LessonRunner | undefined;
	/** Loads a lazy module that a world is waiting for. */
	load(module: LazyModule): Promise<void>;
}
