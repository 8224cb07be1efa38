import { pause, ProcGroup, spend, type Process, type SignalName } from '../../sim/process.ts';
import type { ReadEnd, WriteEnd } from '../../sim/stream.ts';
import type { ContainerTerminal } from './terminal.ts';

/** Calls `run` once the terminal's output has been flushed, so that an exiting program's last output isn't lost. */
export function whenShown(
	terminal: ContainerTerminal | undefined,
	pendingWrites: PendingWrites,
	run: () => void
): void {
	if (terminal) terminal.whenShown(() => pendingWrites.whenDone(run));
	else run();
}

/** Counts a terminal's pending writes, and runs callbacks when they have all finished. */
export class PendingWrites {
	private count = 0;
	private waiting: (() => void)[] = [];

	begin(): void {
		this.count++;
	}

	end(): void {
		if (--this.count > 0) return;
		const waiting = this.waiting;
		this.waiting = [];
		for (const run of waiting) run();
	}

	whenDone(run: () => void): void {
		if (this.count === 0) run();
		else this.waiting.push(run);
	}
}

/**
 * The foreground group of a container's terminal. Passes signals such as Ctrl+C to a callback, because PID 1 may ignore
 * them.
 */
export class MainProcessGroup extends ProcGroup {
	constructor(private readonly signal: (signal: SignalName) => void) {
		super();
	}

	override kill(signal: SignalName): void {
		this.signal(signal);
	}
}

export function writeEnd(write: (text: string) => Process<void>): WriteEnd {
	return {
		*write(text) {
			// Charge for the output and yield, so that a noisy process can't starve the others.
			spend(text.length / 8);
			yield* pause();
			yield* write(text);
		},
		close: () => {}
	};
}

export function emptyInput(): ReadEnd {
	return {
		*read() {
			return undefined;
		},
		poll: () => undefined,
		close: () => {}
	};
}
