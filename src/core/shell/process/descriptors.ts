import { FileError, type Files } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import type { FileInode } from '../../sim/fs/filesystem.ts';
import { LIMITS } from '../../sim/limits/limits.ts';
import { CHARACTERS_PER_STEP, Pipe, type ReadEnd, type WriteEnd } from '../../sim/stream.ts';
import { joinBytes } from '../../sim/utf8.ts';
import { pause, Signal, work, type Process } from '../../sim/process.ts';
import type { MachineApi, TerminalControl } from '../../sim/sys.ts';

/**
 * A POSIX open file description, which file descriptors of several processes can share. It is reference-counted, and
 * closes when the last reference is released.
 */
export class OpenFile {
	private refCount = 1;
	private pushback = '';
	readonly reader: ReadEnd | undefined;
	readonly writer: WriteEnd | undefined;
	readonly terminal: TerminalControl | undefined;
	private readonly onClose: (() => void) | undefined;

	constructor(ends: {
		reader?: ReadEnd | undefined;
		writer?: WriteEnd | undefined;
		terminal?: TerminalControl | undefined;
		onClose?: () => void;
	}) {
		this.writer = ends.writer;
		this.terminal = ends.terminal;
		this.onClose = ends.onClose;
		const source = ends.reader;
		this.reader = source && {
			read: () => this.read(source),
			poll: () => {
				if (this.pushback === '') return source.poll();
				const text = this.pushback;
				this.pushback = '';
				return text;
			},
			close: () => source.close()
		};
	}

	retain(): this {
		this.refCount++;
		return this;
	}

	release(): void {
		if (--this.refCount === 0) this.onClose?.();
	}

	/** Pushes text back, so that the next read returns it first. */
	unread(text: string): void {
		this.pushback = text + this.pushback;
	}

	private *read(source: ReadEnd): Process<string | undefined> {
		if (this.pushback === '') return yield* source.read();
		const text = this.pushback;
		this.pushback = '';
		return text;
	}
}

/** File descriptors by number. */
export type Descriptors = Map<number, OpenFile>;

export function shareDescriptors(descriptors: Descriptors): Descriptors {
	return new Map([...descriptors].map(([fd, file]) => [fd, file.retain()]));
}

export function releaseDescriptors(descriptors: Descriptors): void {
	for (const file of descriptors.values()) file.release();
	descriptors.clear();
}

export function openPipe(): { readEnd: OpenFile; writeEnd: OpenFile } {
	const pipe = new Pipe();
	return {
		readEnd: new OpenFile({ reader: pipe.reader, onClose: () => pipe.reader.close() }),
		writeEnd: new OpenFile({ writer: pipe.writer, onClose: () => pipe.writer.close() })
	};
}

/** Opens a string for reading, for example the body of a here-document. */
export function openText(text: string): OpenFile {
	let rest: string | undefined = text === '' ? undefined : text;
	const take = (): string | undefined => {
		const all = rest;
		rest = undefined;
		return all;
	};
	return new OpenFile({
		reader: {
			*read() {
				return take();
			},
			poll: take,
			close() {}
		}
	});
}

export type OpenMode = 'read' | 'write' | 'append' | 'both';

/** Opens a file or a device such as /dev/null. Throws a FileError on failure. */
export function openPath(
	machine: MachineApi,
	cwd: string,
	path: string,
	mode: OpenMode,
	fileMode: number,
	own: Descriptors
): OpenFile {
	if (path === '') throw new FileError('ENOENT', path);
	const absolute = joinPath(cwd, path);
	const device = /^\/dev\/(null|zero|urandom|random|full|tty|stdin|stdout|stderr|fd\/\d+)$/.exec(absolute)?.[1];
	if (device) return openDevice(machine, absolute, device, own);
	const { files } = machine;
	if (/^\/(proc|sys)\//.test(absolute) && !files.exists(absolute))
		machine.sim.notes.show("Swarmlab doesn't simulate most of the files in /proc and /sys.");
	if (mode === 'read') {
		const inode = files.stat(absolute).kind === 'directory' ? undefined : files.open(absolute);
		if (!inode) throw new FileError('EISDIR', path);
		return new OpenFile({ reader: new FileReader(inode) });
	}
	const inode = files.open(absolute, { create: true, mode: fileMode });
	if (mode === 'write') files.setContent(inode, '');
	const writer = new FileWriter(files, inode, mode === 'append');
	return new OpenFile({ writer, ...(mode === 'both' ? { reader: new FileReader(inode) } : {}) });
}

/** CPU steps charged for each read from /dev/zero or /dev/urandom. */
const STEPS_PER_DEVICE_READ = 32;

function openDevice(machine: MachineApi, path: string, device: string, own: Descriptors): OpenFile {
	const numbered =
		{ stdin: 0, stdout: 1, stderr: 2 }[device] ?? (device.startsWith('fd/') ? Number(device.slice(3)) : undefined);
	if (numbered !== undefined) {
		const file = own.get(numbered);
		if (!file) throw new FileError('ENOENT', path);
		return file.retain();
	}
	if (device === 'tty') {
		const file = [...own.values()].find((open) => open.terminal);
		if (!file) throw new FileError('ENOENT', path);
		return file.retain();
	}
	const make = (): string | undefined => {
		if (device === 'null') return undefined;
		if (device === 'zero' || device === 'full') return '\0'.repeat(4096);
		// Bytes above 0x7f are encoded as the code points U+DC80 to U+DCFF.
		return Array.from({ length: 256 }, () => machine.rng.int(256))
			.map((byte) => String.fromCharCode(byte < 128 ? byte : 0xdc00 + byte))
			.join('');
	};
	return new OpenFile({
		reader: {
			*read() {
				yield* work(device === 'null' ? 0 : STEPS_PER_DEVICE_READ);
				return make();
			},
			poll: make,
			close() {}
		},
		writer: new PacedWriter()
	});
}

const FILE_CHUNK = 65536;

/** Reads a file sequentially, including content that is appended after opening. */
class FileReader implements ReadEnd {
	private position = 0;
	constructor(private readonly inode: FileInode) {}

	*read(): Process<string | undefined> {
		yield* work(Math.min(FILE_CHUNK, this.inode.content.length) / CHARACTERS_PER_STEP);
		return this.poll();
	}

	poll(): string | undefined {
		if (this.position >= this.inode.content.length) return undefined;
		const text = this.inode.content.slice(this.position, this.position + FILE_CHUNK);
		this.position += text.length;
		return text;
	}

	close(): void {}
}

/**
 * Yields to the scheduler after every 4096 characters written. Writes to files and /dev/null never block, so an endless
 * writer would otherwise starve other processes and ignore Ctrl-C.
 */
class WritePacer {
	private characters = 0;

	*after(text: string): Process<void> {
		yield* work(0.25 + text.length / CHARACTERS_PER_STEP);
		this.characters += text.length;
		if (this.characters < 4096) return;
		this.characters = 0;
		yield* pause();
	}
}

/**
 * A writer that regularly yields to other processes. Forwards text to the given writer, or discards it if there is
 * none.
 */
export class PacedWriter implements WriteEnd {
	private readonly turns = new WritePacer();

	constructor(readonly behind?: WriteEnd) {}

	*write(text: string): Process<void> {
		yield* this.turns.after(text);
		if (this.behind) yield* this.behind.write(text);
	}

	close(): void {
		this.behind?.close();
	}
}

class FileWriter implements WriteEnd {
	private position = 0;
	private readonly pacer = new WritePacer();

	constructor(
		private readonly files: Files,
		private readonly inode: FileInode,
		private readonly isAppend: boolean
	) {}

	*write(text: string): Process<void> {
		yield* this.pacer.after(text);
		const { content } = this.inode;
		// Exceeding the file size limit raises SIGXFSZ, as with `ulimit -f`.
		if (content.length + text.length > LIMITS.file) throw new Signal('SIGXFSZ');
		if (!this.inode.filesystem.hasSpace(text.length)) throw new FileError('ENOSPC', 'write error');
		if (this.isAppend || this.position === content.length) {
			this.files.setContent(this.inode, joinAtEnd(content, text));
			this.position = this.inode.content.length;
			return;
		}
		const before = content.slice(0, this.position).padEnd(this.position, '\0');
		this.files.setContent(this.inode, before + text + content.slice(this.position + text.length));
		this.position += text.length;
	}

	close(): void {}
}

/**
 * Maximum file length for which appending repairs a split UTF-8 character. Inspecting the end of a string copies it,
 * which is too slow for long files.
 */
const JOIN_LENGTH_MAX = 1 << 16;

/** Appends `text` to `content`, rejoining a UTF-8 character whose bytes were split across the two. */
function joinAtEnd(content: string, text: string): string {
	if (!/^[\udc80-\udcbf]/.test(text) || content.length > JOIN_LENGTH_MAX) return content + text;
	const partial = /[\udc80-\udcff]{1,3}$/u.exec(content.slice(-4))?.[0] ?? '';
	return partial === '' ? content + text : content.slice(0, -partial.length) + joinBytes(partial + text);
}

/** The writer for a descriptor that was closed with `>&-`. */
export const CLOSED_WRITER: WriteEnd = {
	*write() {
		throw new Signal('SIGPIPE');
	},
	close() {}
};
export const EMPTY_READER: ReadEnd = {
	*read() {
		return undefined;
	},
	poll: () => undefined,
	close() {}
};
