import { Signal, type Process } from '../sim/process.ts';

/** Thrown on the third SIGINT or SIGTERM to force the client to exit. Commands must not catch it. */
export class ForcedExit extends Error {
	override name = 'ForcedExit';
}

/**
 * Handles SIGINT and SIGTERM like Docker 28 and later. During operations that can't be cancelled, such as reading
 * stdin, the client only exits on the third signal.
 * Source: docker/cli cmd/docker/docker.go, forceExitAfter3TerminationSignals; checked against client 28.2.2.
 */
export class InterruptHandler {
	private signals = 0;

	/** @param catchesSignals false for older clients, which exit on the first signal */
	constructor(private readonly catchesSignals: boolean) {}

	/** True if at least one termination signal has been caught. */
	get wasInterrupted(): boolean {
		return this.signals > 0;
	}

	/** Counts a termination signal, and throws ForcedExit on the third. Any other error is rethrown. */
	handle(error: unknown): void {
		if (!this.catchesSignals || !isTermination(error)) throw error;
		this.signals++;
		if (this.signals === 3) throw new ForcedExit('\ngot 3 SIGTERM/SIGINTs, forcefully exiting\n');
	}

	/** Runs `step`, restarting it after each caught signal. */
	*retry<T>(step: () => Process<T>): Process<T> {
		for (;;)
			try {
				return yield* step();
			} catch (error) {
				this.handle(error);
			}
	}
}

export function isTermination(error: unknown): error is Signal {
	return error instanceof Signal && (error.signal === 'SIGINT' || error.signal === 'SIGTERM');
}
