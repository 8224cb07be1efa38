import type { LessonState } from '../../../core/lesson/runner.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Input } from '../../../core/world/recording.ts';
import type { Call, CallName, PrintedBy, Status, Stopped, ToWorker } from '../worker/protocol.ts';
import type { Pulse } from './watchdog.ts';

/** Where a trace comes from. The page does not know whether it's a world in a worker, one in another frame, or a real swarm. */
export interface Source {
	listen(listener: SourceListener): () => void;
	/** Calls a method of the driver (simulation/worker/driver.ts): `source.call('setSpeed', 10)`. */
	readonly call: Call;
	/** For what terminals send, which needs no answer. */
	send(message: ToWorker): void;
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
	/** Told when the worker is late with an answer, and when it has answered. */
	pulse?(pulse: Pulse): void;
}

/** A worker that may be the one that the labs of a page share (embed/one-worker.ts). */
export interface MaybeShared {
	/** Only there if it's shared. After this call, the next worker is one of this page's own. */
	giveUp?: () => void;
}

/** For sources that pass calls on without knowing their types. */
export const callOf =
	(answer: (name: CallName, given: unknown[]) => Promise<unknown>): Call =>
	(name, ...given) =>
		answer(name, given) as never;

/** The other half of it. */
export const passOn = ({ call }: Pick<Source, 'call'>, name: CallName, given: readonly unknown[]): Promise<unknown> =>
	Reflect.apply(call, undefined, [name, ...given]) as Promise<unknown>;
