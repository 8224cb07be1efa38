import type { Input, Recording } from '../../../core/world/recording.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { Late } from '../../../core/sim/late.ts';
import type { Sim } from '../../../core/sim/sim.ts';
import type { LessonRunner } from '../../../core/lesson/runner.ts';
import type { Order } from '../../../core/world/outside/visitors-order.ts';
import type { PageRequest, PageResult, World } from '../../../core/world/world.ts';
import type { Disk, Refusal } from '../../../core/world/machine-files.ts';
import type { RunResult } from './protocol.ts';

/** What the worker needs of a simulated world (core/world). */
export interface WorldFace {
	readonly sim: Sim;
	/** For an incident's tests, which look inside containers and volumes. */
	readonly inside?: World;
	/** Everything traced so far, as facts. */
	readonly view: ClusterView;
	readonly machines: readonly { name: string; address: string; role: 'manager' | 'worker' }[];
	terminal(machine: string): {
		input(text: string): void;
		resize(columns: number, rows: number): void;
		isRead(): boolean;
		/** The shell is at its prompt, but some of the line hasn't been sent yet. */
		owesEcho(): boolean;
		onOutput(listener: (text: string) => void): void;
	};
	/** Runs a command line beside the terminal; `done` is called at the virtual time it ends. */
	run(machine: string, command: string, done: (result: RunResult) => void, typed?: readonly string[]): void;
	/** Asks for a page from the learner's browser. */
	browse(request: PageRequest, done: (result: PageResult) => void): void;
	writeFile(machine: string, path: string, text: string, done?: (refusal: Refusal | undefined) => void): void;
	readFile(machine: string, path: string): string | undefined;
	/** Only for reading. */
	disk(machine: string): Disk;
	sendVisitors(order: Order): void;
	fault(text: string): { error?: string };
	/** The learner turns to a step: an input, which `onStep` hears of when it takes effect (also in a replay). */
	enterStep(step: string): void;
	onStep(listener: (step: string) => void): void;
	/** The listener hears of each input just before it takes effect. */
	onInput(listener: (input: Input) => void): void;
	recording(): Recording;
	/** What has come in from outside. */
	readonly inputs: readonly Input[];
	/** Lets something that's recorded come in when it's due. */
	plan(input: Input): void;
	/** Recorded inputs that were to come after `t` never happen. */
	dropPlanned(t: number): void;
	snapshot(): unknown;
}

/** How one start's world and lesson are made, when everything needed for it is there. */
export interface Makers {
	/**
	 * The inputs of the recording are given to the world by itself, when they are due.
	 * @param recording another one than the start's, with the same beginning
	 */
	world(recording?: Recording): WorldFace;
	/**
	 * Follows the lesson's steps in a world; undefined in the sandbox.
	 * @param onChange called when its goals have been checked
	 */
	lesson(world: WorldFace, onChange: () => void): LessonRunner | undefined;
	/** Loads a part that a world is waiting for. */
	load(part: Late): Promise<void>;
}
