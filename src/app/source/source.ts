import type { LessonState } from '../../core/lesson/runner.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import type { LastAct } from '../worker/last-act.ts';
import type {
	Look,
	MachineInfo,
	Moment,
	Past,
	PrintedBy,
	RunResult,
	Start,
	Status,
	Stopped
} from '../worker/protocol.ts';
import type { Input, Recording } from '../../core/world/recording.ts';
import type { PageRequest, PageResult } from '../../core/world/world.ts';

/** Where a trace comes from. The page does not know whether a world is running behind it or a recording is read. */
export interface Source {
	listen(listener: SourceListener): () => void;
	start(start: Start): Promise<MachineInfo[]>;
	play(): void;
	pause(): void;
	setSpeed(speed: number): void;
	stepEvent(): void;
	input(machine: string, text: string): void;
	resize(machine: string, columns: number, rows: number): void;
	/** The terminal has drawn so many characters. */
	acknowledge(machine: string, length: number): void;
	run(machine: string, command: string): Promise<RunResult>;
	browse(request: PageRequest): Promise<PageResult>;
	fault(text: string): Promise<{ error?: string }>;
	enterStep(index: number): void;
	look(look: Look): Promise<Past>;
	branch(at: number, staying?: readonly Input[]): Promise<Past>;
	beside(recording: Recording, at: number): Promise<Past>;
	lastAct(): Promise<LastAct | undefined>;
	recording(): Promise<Recording>;
	snapshot(): Promise<unknown>;
	hash(): Promise<string>;
	moment(): Promise<Moment>;
	close(): void;
}

export interface SourceListener {
	frame(
		status: Status,
		events: readonly SeenEvent[],
		lesson: LessonState | undefined,
		printed: readonly PrintedBy[]
	): void;
	output(machine: string, text: string): void;
	/** @param first the place of `inputs` in the recording */
	recorded(first: number, inputs: readonly Input[]): void;
	stopped(stopped: Stopped): void;
}
