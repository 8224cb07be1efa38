import type { LessonState } from '../../../core/lesson/run/runner.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Input } from '../../../core/world/recording.ts';
import type { Call, CallName, CommandOutput, Status, Stopped, ToWorker } from '../worker/protocol.ts';
import type { WorkerHealth } from './watchdog.ts';

/** The backend of a session: a simulation in a worker, a simulation in another frame, or a real swarm. */
export interface Source {
	listen(listener: SourceListener): () => void;
	/** Calls a method of the worker's `Driver` by name, such as `source.call('setSpeed', 10)`. */
	readonly call: Call;
	/** Sends a terminal message, which has no response. */
	send(message: ToWorker): void;
	close(): void;
}

export interface SourceListener {
	frame(
		status: Status,
		events: readonly SeenEvent[],
		lesson: LessonState | undefined,
		printed: readonly CommandOutput[]
	): void;
	output(machine: string, text: string): void;
	/** Reports new inputs. `first` is the index of `inputs[0]` in the recording. */
	recorded(first: number, inputs: readonly Input[]): void;
	stopped(stopped: Stopped): void;
	/** Called when the worker becomes unresponsive, and when it responds again. */
	pulse?(pulse: WorkerHealth): void;
}

/** A worker that may be shared by all embedded labs on a page (see embed/share-worker.ts). */
export interface MaybeShared {
	/**
	 * Stops using the shared worker, so that the next worker is a dedicated one. Undefined if the worker isn't shared.
	 */
	giveUp?: () => void;
}

/** Wraps an untyped handler as a typed `Call`, for sources that only forward calls. */
export const callOf =
	(handler: (name: CallName, args: unknown[]) => Promise<unknown>): Call =>
	(name, ...args) =>
		handler(name, args) as never;

/** Invokes a typed `Call` with an untyped list of arguments. */
export const forwardCall = (
	{ call }: Pick<Source, 'call'>,
	name: CallName,
	args: readonly unknown[]
): Promise<unknown> => Reflect.apply(call, undefined, [name, ...args]) as Promise<unknown>;
