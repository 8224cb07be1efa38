import { pause, ProcGroup, spend, type Process, type SignalName } from '../../sim/process.ts';
import type { ReadEnd, WriteEnd } from '../../sim/stream.ts';
import type { ContainerTerminal } from './terminal.ts';

/** What a program printed last, such as the end of the line "exit", is still shown after the program has ended. */
export function whenShown(terminal: ContainerTerminal | undefined, printing: Printing, run: () => void): void {
	if (terminal) terminal.whenShown(() => printing.whenDone(run));
	else run();
}

/** What a terminal has still to hand on: it goes on when its program has ended. */
export class Printing {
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

/** ^C at a container's terminal: the kernel may spare the first process. */
export class FirstProcess extends ProcGroup {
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
			// A flood must let others have their turn.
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
