import { ChunkStream } from '../../api/chunk-stream.ts';
import type { LogOptions } from '../../api/backend.ts';
import { park, WaitQueue, type Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { rfc3339Nano } from '../../sim/sim.ts';
import type { OpenLog } from './open.ts';

export interface LogLine {
	/** Timestamp, in ms since the Unix epoch. */
	ms: number;
	stream: 'stdout' | 'stderr';
	/** The line, including its trailing newline if it had one. */
	text: string;
}

/** Number of lines kept per container, to bound memory use. The real json-file driver has no such limit. */
const MAX_LINES = 10_000;
/** A line longer than this is split. Source: moby daemon/logger/copier.go. */
const LINE_MAX = 16_384;
const LAST_LINES = 15;

/** Bytes of JSON overhead per line in a json-file log. */
const JSON_OVERHEAD = 70;

/** The stored output of a container, as timestamped lines. */
export class ContainerLog {
	private lines: LogLine[] = [];
	/** The absolute index of `lines[0]`, which equals the number of dropped lines. */
	private first = 0;
	private readonly partial = { stdout: '', stderr: '' };
	private readonly changed = new WaitQueue();
	private driver: OpenLog = { deliver: undefined, rotation: undefined };
	/** True if lines are stored. If false, they're only forwarded to the log driver. */
	private keeps = true;
	/** The size of the current log file in bytes, for rotation. */
	private fileSize = 0;
	private json: string | undefined;
	private fileStarts: number[] = [0];

	/**
	 * Sets the log driver when the container starts.
	 * @param keeps true to store lines for `docker logs`
	 */
	open(driver: OpenLog, keeps: boolean): void {
		this.driver = driver;
		this.keeps = keeps;
	}

	/** Appends raw output. An incomplete line is buffered until its newline arrives. */
	append(stream: 'stdout' | 'stderr', text: string, ms: number): void {
		const all = this.partial[stream] + text;
		this.partial[stream] = '';
		for (let at = 0; at < all.length;) {
			const part = all.slice(at, all.indexOf('\n', at) + 1 || all.length);
			at += part.length;
			if (part.endsWith('\n')) this.addLine({ ms, stream, text: part });
			else if (part.length > LINE_MAX) this.addLine({ ms, stream, text: part });
			else this.partial[stream] = part;
		}
	}

	/** Stores any buffered incomplete lines. Called when the container exits. */
	flush(ms: number): void {
		for (const stream of ['stdout', 'stderr'] as const) {
			if (this.partial[stream] !== '') this.addLine({ ms, stream, text: this.partial[stream] });
			this.partial[stream] = '';
		}
		this.changed.notifyAll();
	}

	/**
	 * Returns the line most likely to explain a crash: the latest error near the end of the log, or else the last
	 * non-empty line.
	 */
	lastErrorLine(): string {
		const last = this.lines.slice(-LAST_LINES).map(({ text }) => text.trim());
		return last.findLast((text) => /\b(error|fatal|emerg)\b/i.test(text)) ?? last.findLast(Boolean) ?? '';
	}

	get count(): number {
		return this.first + this.lines.length;
	}

	/** The approximate size on disk, in bytes. */
	get size(): number {
		return this.lines.reduce((sum, line) => sum + line.text.length + 80, 0);
	}

	/** Returns the current log file in json-file format. */
	asJsonLines(): string {
		const first = Math.max(0, this.fileStarts.at(-1)! - this.first);
		const lineOf = ({ text, stream, ms }: LogLine): string =>
			`${JSON.stringify({ log: text, stream, time: rfc3339Nano(ms) })}\n`;
		this.json ??= this.lines.slice(first).map(lineOf).join('');
		return this.json;
	}

	/** Discards all lines. Called when the user truncates the log file. */
	clear(): void {
		this.drop(this.lines.length);
	}

	/**
	 * Streams the log for `docker logs`.
	 * @param isTty send 'raw' chunks instead of stdout and stderr
	 * @param details the line prefix for `--details`
	 * @param isRunning `--follow` ends when this returns false
	 */
	read(
		scope: Scope,
		options: LogOptions,
		{ isTty, details }: { isTty: boolean; details: string },
		isRunning: () => boolean
	): ChunkStream {
		const stream = new ChunkStream({ isTerminal: isTty, onClose: () => this.changed.notifyAll() });
		const wanted = (line: LogLine): boolean =>
			options[line.stream] &&
			(options.since === undefined || line.ms >= options.since * 1000) &&
			(options.until === undefined || line.ms <= options.until * 1000);
		const push = (line: LogLine): void => {
			const time = options.timestamps ? `${new Date(line.ms).toISOString().replace('Z', '000000Z')} ` : '';
			stream.push(isTty ? 'raw' : line.stream, time + (options.details ? `${details} ` : '') + line.text);
		};
		let next = this.count;
		const past = this.lines.filter(wanted);
		for (const line of options.tail === undefined ? past : past.slice(Math.max(0, past.length - options.tail)))
			push(line);
		if (!options.follow) {
			stream.end();
			return stream;
		}
		const { changed } = this;
		const pushNew = (): void => {
			for (; next < this.count; next++) {
				const line = this.lines[next - this.first];
				if (line && wanted(line)) push(line);
			}
		};
		const hasMore = (): boolean => next < this.count;
		const follow = function* (): Process {
			for (;;) {
				pushNew();
				if (stream.isClosed || (!isRunning() && !hasMore())) break;
				yield* stream.drain(64);
				if (!hasMore()) yield* park(changed);
			}
			stream.end();
			return 0;
		};
		scope.spawn(follow(), { name: 'follow log' });
		scope.onEnd(() => stream.end());
		return stream;
	}

	private addLine(line: LogLine): void {
		this.driver.deliver?.(line);
		if (!this.keeps) return;
		this.rotate(line);
		this.lines.push(line);
		this.json = undefined;
		if (this.lines.length > MAX_LINES * 1.25) this.drop(this.lines.length - MAX_LINES);
		this.changed.notifyAll();
	}

	/**
	 * Starts a new log file if the current one is full, and drops the oldest beyond `max-file`. Source: moby
	 * loggerutils/logfile.go.
	 */
	private rotate(line: LogLine): void {
		const { rotation } = this.driver;
		if (!rotation) return;
		if (this.fileSize >= rotation.bytes) {
			this.fileSize = 0;
			this.fileStarts.push(this.count);
			while (this.fileStarts.length > rotation.files) this.fileStarts.shift();
			this.drop(this.fileStarts[0]! - this.first);
		}
		this.fileSize += line.text.length + JSON_OVERHEAD;
	}

	private drop(count: number): void {
		if (count <= 0) return;
		this.lines = this.lines.slice(count);
		this.first += count;
		this.json = undefined;
	}
}
