import { appendChecked } from './limits/limits.ts';
import { joinBytes } from './utf8.ts';
import { parkSyscall, Signal, WaitQueue, work, type Process } from './process.ts';

/**
 * The read end of a stream. Chunks are strings, in which bytes that aren't valid UTF-8 are escaped as U+DC80 to U+DCFF.
 * This preserves binary data (see utf8.ts).
 */
export interface ReadEnd {
	/** Waits for the next non-empty chunk. Returns undefined at the end of the stream. */
	read(): Process<string | undefined>;
	/** Reads without waiting. Returns '' if no data is available yet, or undefined at the end of the stream. */
	poll(): string | undefined;
	/** Closes the read end. Further writes raise SIGPIPE. */
	close(): void;
}

export interface WriteEnd {
	/** Writes text, waiting while the buffer is full. Raises SIGPIPE if the read end is closed. */
	write(text: string): Process<void>;
	/** Closes the write end, which signals the end of the stream to the reader. */
	close(): void;
}

/** The default buffer size in characters, matching the 64 KiB of a Linux pipe. */
const CAPACITY = 65536;

/** The number of characters that a process can write for one step of its CPU budget. */
export const CHARACTERS_PER_STEP = 128;

/** A buffered pipe with back-pressure. */
export class Pipe {
	private buffer = '';
	private hasWriter = true;
	private hasReader = true;
	private readonly changed = new WaitQueue();

	constructor(private readonly capacity = CAPACITY) {}

	readonly reader: ReadEnd = {
		read: () => this.read(),
		poll: () => {
			if (this.buffer === '') return this.hasWriter ? '' : undefined;
			const text = this.buffer;
			this.buffer = '';
			this.changed.notifyAll();
			return text;
		},
		close: () => {
			this.hasReader = false;
			this.changed.notifyAll();
		}
	};

	readonly writer: WriteEnd = {
		write: (text) => this.write(text),
		close: () => {
			this.hasWriter = false;
			this.changed.notifyAll();
		}
	};

	/** Writes without waiting, even if the buffer is full. Returns false if the read end is closed. */
	push(text: string): boolean {
		if (!this.hasReader) return false;
		this.buffer += text;
		this.changed.notifyAll();
		return true;
	}

	*read(): Process<string | undefined> {
		while (this.buffer === '') {
			if (!this.hasWriter) return undefined;
			yield parkSyscall(this.changed);
		}
		const text = this.buffer;
		this.buffer = '';
		this.changed.notifyAll();
		return text;
	}

	private *write(text: string): Process<void> {
		if (text === '') return;
		yield* work(0.25 + text.length / CHARACTERS_PER_STEP);
		let rest = text;
		while (rest !== '') {
			if (!this.hasReader) throw new Signal('SIGPIPE');
			const space = this.capacity - this.buffer.length;
			if (space <= 0) {
				yield parkSyscall(this.changed);
				continue;
			}
			this.buffer += rest.slice(0, space);
			rest = rest.slice(space);
			this.changed.notifyAll();
		}
	}
}

/** Reads the rest of a stream into a string. @throws LimitError */
export function* readAll(from: ReadEnd): Process<string> {
	let text = '';
	for (;;) {
		const chunk = yield* from.read();
		if (chunk === undefined) return joinBytes(text);
		text = appendChecked(text, chunk);
	}
}

/**
 * Wraps a stream so that each read continues until it has a newline or the stream ends. This saves line-based programs
 * from rescanning a long line for every chunk. `read` can throw LimitError.
 */
export function lineBuffered(from: Pick<ReadEnd, 'read'>): Pick<ReadEnd, 'read'> {
	let isOver = false;
	return {
		*read() {
			let text = '';
			while (!isOver) {
				const chunk = yield* from.read();
				isOver = chunk === undefined;
				text = appendChecked(text, chunk ?? '');
				if (chunk?.includes('\n')) break;
			}
			return text === '' ? undefined : text;
		}
	};
}
