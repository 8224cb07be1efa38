import { park, WaitQueue, type Process } from '../sim/process.ts';
import type { ApiStream, StreamChunk } from './wire/http.ts';

export interface ChunkStreamOptions {
	/** True if the stream is attached to a TTY. Defaults to false. */
	isTerminal?: boolean;
	/** Receives the client's input on a hijacked connection. By default, input is discarded. */
	onWrite?: (text: string) => Process<void>;
	onCloseWrite?: () => void;
	/** Called when the client closes the stream, so that the producer can stop. */
	onClose?: () => void;
}

/** A buffered ApiStream. The engine pushes chunks, and the client reads them. */
export class ChunkStream implements ApiStream {
	private readonly chunks: StreamChunk[] = [];
	private readonly changed = new WaitQueue();
	private ended = false;
	private closed = false;

	constructor(private readonly options: ChunkStreamOptions = {}) {}

	get isTerminal(): boolean {
		return this.options.isTerminal ?? false;
	}

	/** Number of chunks that the client hasn't read yet. */
	get backlog(): number {
		return this.chunks.length;
	}

	get isClosed(): boolean {
		return this.closed;
	}

	/** Appends a chunk. Returns false if the client has closed the stream. */
	push(kind: StreamChunk['kind'], text: string): boolean {
		if (this.closed) return false;
		if (text !== '' && !this.ended) {
			this.chunks.push({ kind, text });
			this.changed.notifyAll();
		}
		return true;
	}

	pushJson(value: unknown): boolean {
		return this.push('raw', JSON.stringify(value) + '\n');
	}

	/** Provides backpressure: waits until at most `atMost` chunks are unread, or the client closes the stream. */
	*drain(atMost = 0): Process<void> {
		while (this.chunks.length > atMost && !this.closed) yield* park(this.changed);
	}

	/** Ends the stream. The client can still read the buffered chunks. */
	end(): void {
		this.ended = true;
		this.changed.notifyAll();
	}

	*read(): Process<StreamChunk | undefined> {
		for (;;) {
			const chunk = this.chunks.shift();
			if (chunk) {
				this.changed.notifyAll();
				return chunk;
			}
			if (this.ended || this.closed) return undefined;
			yield* park(this.changed);
		}
	}

	*write(text: string): Process<void> {
		if (!this.closed && this.options.onWrite) yield* this.options.onWrite(text);
	}

	closeWrite(): void {
		this.options.onCloseWrite?.();
	}

	close(): void {
		if (this.closed) return;
		this.closed = true;
		this.chunks.length = 0;
		this.changed.notifyAll();
		this.options.onClose?.();
	}
}
