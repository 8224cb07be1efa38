import { appendChecked } from '../../sim/limits/limits.ts';
import type { Process } from '../../sim/process.ts';
import { byteLength, joinBytes, splitBytes } from '../../sim/utf8.ts';
import { takeBytes } from '../take-bytes.ts';
import { memoized } from '../../sim/memo.ts';

export type Header = readonly [name: string, value: string];

/** The start line and headers of an HTTP request or response. */
export interface Head {
	first: string;
	/** The raw header lines. */
	lines: readonly string[];
	headers: readonly Header[];
}

/** Maximum length of the start line and headers. Longer input ends the connection. This matches Go's HTTP server. */
const HEAD_MAX = 1 << 20;
const HEAD_END = /\r?\n\r?\n/;
export const LAST_CHUNK = '0\r\n\r\n';

type OnText = (text: string) => Process<void> | undefined;
/**
 * The number of bytes known to be missing from a truncated body, or undefined if the body is complete. It is 0 if the
 * body was cut off between chunks.
 */
type MissingBytes = number | undefined;

/** Reads HTTP/1.1 messages from a connection (RFC 9112). Scripts often leave out carriage returns, so they're optional. */
export class MessageReader {
	/** True once the peer has closed the connection. */
	isAtEnd = false;
	private buffer = '';

	constructor(private readonly source: { read(): Process<string | undefined> }) {}

	/** Returns the next `count` characters without consuming them, or fewer if the connection closes first. */
	*peek(count: number): Process<string> {
		while (this.buffer.length < count && (yield* this.fill()));
		return this.buffer.slice(0, count);
	}

	/** Reads the start line and headers. Returns undefined if they are too long or the connection closes first. */
	head(): Process<Head | undefined> {
		return this.readUntil(HEAD_END, parseHead);
	}

	/**
	 * Passes the body to `onText` as it arrives. Without Content-Length or chunked encoding, a request body is empty, and
	 * a response body lasts until the connection closes.
	 */
	streamBody(headers: readonly Header[], kind: 'request' | 'response', onText: OnText): Process<MissingBytes> {
		if (isChunked(headers)) return this.streamChunks(onText);
		return this.take(lengthOf(headers) ?? (kind === 'request' ? 0 : Infinity), onText);
	}

	/** Reads the whole body into a string. */
	*body(headers: readonly Header[], kind: 'request' | 'response'): Process<{ text: string; isWhole: boolean }> {
		let text = '';
		const missing = yield* this.streamBody(headers, kind, (part) => {
			text = appendChecked(text, part);
		});
		// Rejoin multi-byte characters that were split across chunks.
		return { text: isChunked(headers) ? joinBytes(text) : text, isWhole: missing === undefined };
	}

	/** Reads the next chunk of a chunked body. Returns undefined at the end of the body. */
	*chunk(): Process<string | undefined> {
		let text = '';
		yield* this.streamChunk((part) => {
			text = appendChecked(text, part);
		});
		return text || undefined;
	}

	/** Returns the buffered text, waiting for data if there is none. Returns undefined once the connection is closed. */
	*some(): Process<string | undefined> {
		if (this.buffer === '') yield* this.fill();
		const text = this.buffer;
		this.buffer = '';
		return text || undefined;
	}

	private *streamChunks(onText: OnText): Process<MissingBytes> {
		for (;;) {
			const result = yield* this.streamChunk(onText);
			if (result !== 'more') return result;
		}
	}

	private *streamChunk(onText: OnText): Process<MissingBytes | 'more'> {
		const size = Number.parseInt((yield* this.line()) ?? '', 16);
		if (!(size >= 0)) return 0;
		if (size > 0) return (yield* this.take(size, onText)) ?? ((yield* this.line()) === '' ? 'more' : 0);
		// Skips the trailers, up to the empty line.
		while (yield* this.line());
		return undefined;
	}

	private *take(bytes: number, onText: OnText): Process<MissingBytes> {
		for (let left = bytes; left > 0;) {
			if (this.buffer === '' && (yield* this.peek(1)) === '') return left === Infinity ? undefined : left;
			const part = takeBytes(this.buffer, left);
			if (part === '') {
				// The byte count ends inside the next character, so split that character into bytes.
				this.buffer = this.buffer.replace(/^./su, splitBytes);
				continue;
			}
			this.buffer = this.buffer.slice(part.length);
			left -= byteLength(part);
			const taking = onText(part);
			if (taking) yield* taking;
		}
		return undefined;
	}

	private line(): Process<string | undefined> {
		return this.readUntil(/\r?\n/, String);
	}

	private *readUntil<T>(separator: RegExp, parse: (text: string) => T): Process<T | undefined> {
		let found: RegExpExecArray | null;
		while (this.buffer === '' || !(found = separator.exec(this.buffer)))
			if (this.buffer.length > HEAD_MAX || !(yield* this.fill())) return undefined;
		const text = this.buffer.slice(0, found.index);
		this.buffer = this.buffer.slice(found.index + found[0].length);
		return parse(text);
	}

	private *fill(): Process<boolean> {
		const text = this.isAtEnd ? undefined : yield* this.source.read();
		if (text === undefined) this.isAtEnd = true;
		else this.buffer = appendChecked(this.buffer, text);
		return !this.isAtEnd;
	}
}

// Cache requests and responses separately. They alternate, and each usually repeats the previous message of its kind.
const requestHead = memoized(splitHead);
const responseHead = memoized(splitHead);
const parseHead = (text: string): Head => (text.startsWith('HTTP/') ? responseHead : requestHead)(text);

function splitHead(text: string): Readonly<Head> {
	const lines = text.split(/\r?\n/);
	const first = lines.shift()!;
	return { first, lines, headers: lines.filter((line) => line.indexOf(':') > 0).map(parseHeader) };
}

export function parseHeader(line: string): Header {
	const colon = line.indexOf(':');
	return colon < 0 ? [line, ''] : [line.slice(0, colon), line.slice(colon + 1).trim()];
}

/** Returns the value of the first header called `name`, which must be lowercase. */
export function headerOf(headers: readonly Header[], name: string): string | undefined {
	for (const header of headers)
		if (header[0].length === name.length && header[0].toLowerCase() === name) return header[1];
	return undefined;
}

export function isChunked(headers: readonly Header[]): boolean {
	return headerOf(headers, 'transfer-encoding')?.toLowerCase().includes('chunked') ?? false;
}

/** Returns the Content-Length, or undefined if it is missing or invalid, or if the body is chunked. */
export function lengthOf(headers: readonly Header[]): number | undefined {
	const length = headerOf(headers, 'content-length');
	return length !== undefined && /^\d+$/.test(length) && !isChunked(headers) ? Number(length) : undefined;
}

export function chunkOf(text: string): string {
	return `${byteLength(text).toString(16)}\r\n${text}\r\n`;
}

/** Encodes a complete body with chunked transfer encoding. */
export function chunkedBody(text: string): string {
	return (text && chunkOf(text)) + LAST_CHUNK;
}
