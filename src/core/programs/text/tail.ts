import { FileError } from '../../sim/fs/files.ts';
import type { FileInode } from '../../sim/fs/filesystem.ts';
import { appendChecked } from '../../sim/limits/limits.ts';
import { park, self, sleep, type Process } from '../../sim/process.ts';
import { readAll, type ReadEnd } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import { byteLength, joinBytes, splitBytes } from '../../sim/utf8.ts';
import type { Options } from '../../formats/getopt.ts';
import { absolute, openInput, wholeLinesOf } from '../common/input.ts';
import { Failure, gnuProgram, quoteName } from '../common/options.ts';

export const tail = gnuProgram(
	{
		name: 'tail',
		short: 'n:c:fFqvs:',
		long: {
			lines: 'n',
			bytes: 'c',
			follow: 'f',
			quiet: 'q',
			silent: 'q',
			verbose: 'v',
			'sleep-interval': 's',
			retry: 'R'
		},
		unsimulated: 'z pid max-unchanged-stats zero-terminated',
		numberLetter: 'n',
		help: 'Usage: tail [OPTION]... [FILE]...'
	},
	function* (sys, options) {
		const unit = options.last('nc') ?? 'n';
		const given = options.value(unit) ?? '10';
		if (!/^[-+]?\d+$/.test(given))
			throw new Failure(`invalid number of ${unit === 'n' ? 'lines' : 'bytes'}: ‘${given}’`, 1);
		const paths = options.operands.length > 0 ? options.operands : ['-'];
		const hasHeads = options.has('v') || (paths.length > 1 && !options.has('q'));
		const follows = options.has('f') || options.has('F');
		const followed: { path: string; file: FileInode | undefined; position: number }[] = [];
		let code = 0;
		let isFirst = true;
		for (const path of paths) {
			try {
				if (path === '-' && follows) {
					yield* followInput(sys, unit, given);
					continue;
				}
				if (absolute(sys, path) === '/dev/zero' && unit === 'n') yield* collectForever();
				const { text, length } = yield* readEnd(openInput(sys, path), unit, given);
				if (hasHeads)
					yield* sys.stdout.write(`${isFirst ? '' : '\n'}==> ${path === '-' ? 'standard input' : path} <==\n`);
				isFirst = false;
				yield* sys.stdout.write(lastOf(text, unit, given));
				if (follows) followed.push({ path, file: fileAt(sys, path), position: length });
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				const how =
					error.code === 'EISDIR' ? `error reading ${quoteName(path)}` : `cannot open ${quoteName(path)} for reading`;
				const isBusybox = sys.machine.hasBusybox === true && error.code !== 'EISDIR';
				yield* sys.stderr.write(`tail: ${isBusybox ? `can't open '${path}'` : how}: ${error.text}\n`);
				if (options.has('F')) followed.push({ path, file: undefined, position: 0 });
				code = 1;
			}
		}
		if (sys.machine.hasBusybox && isFirst && code !== 0 && followed.length === 0) throw new Failure('no files', 1);
		if (!follows || (options.operands.length === 0 && followed.length === 0)) return code;
		if (followed.length === 0) throw new Failure('no files remaining', 1);
		return yield* follow(sys, options, followed, hasHeads);
	}
);

/** Buffer length at which tail starts discarding text that it won't print. */
const TRIM_THRESHOLD = 1 << 18;

/**
 * Reads the whole input. Returns a suffix long enough for the requested output, and the total number of characters
 * read.
 */
function* readEnd(input: ReadEnd, unit: string, given: string): Process<{ text: string; length: number }> {
	let [text, length, dropsAt] = ['', 0, TRIM_THRESHOLD];
	for (let chunk = yield* input.read(); chunk !== undefined; chunk = yield* input.read()) {
		text = appendChecked(text, chunk);
		length += chunk.length;
		if (text.length < dropsAt || given.startsWith('+')) continue;
		text = lastOf(text, unit, given);
		dropsAt = Math.max(TRIM_THRESHOLD, 2 * text.length);
	}
	return { text: joinBytes(text), length };
}

/** Approximate rate at which a real `tail /dev/zero` consumes memory. */
const BYTES_PER_MS = 1 << 20;
const GROWTH_MS = 10;

/**
 * Imitates `tail /dev/zero`, which buffers one endless line. In a container, it reports growing memory use until it is
 * killed.
 */
function* collectForever(): Process<void> {
	const proc = yield* self();
	const { supervisor } = proc.scope;
	for (let ms = GROWTH_MS; supervisor; ms += GROWTH_MS) {
		yield* sleep(GROWTH_MS);
		supervisor.requireMemory(proc, ms * BYTES_PER_MS);
	}
}

function lastOf(text: string, unit: string, given: string): string {
	const count = Math.abs(Number(given));
	const fromStart = given.startsWith('+');
	if (unit === 'c') {
		const bytes = byteLength(text);
		const skipped = fromStart ? Math.max(0, count - 1) : Math.max(0, bytes - count);
		return joinBytes(splitBytes(text).slice(skipped));
	}
	const lines = wholeLinesOf(text);
	return (fromStart ? lines.slice(Math.max(0, count - 1)) : count === 0 ? [] : lines.slice(-count)).join('');
}

function fileAt(sys: Sys, path: string): FileInode | undefined {
	try {
		return sys.machine.files.open(absolute(sys, path));
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return undefined;
	}
}

/** Handles `tail -f` on stdin. It only prints once the input ends, because the last lines aren't known before then. */
function* followInput(sys: Sys, unit: string, given: string): Process<void> {
	yield* sys.stdout.write(lastOf(yield* readAll(sys.stdin), unit, given));
}

/** Prints text as it is appended to the files, and never returns. With -F, it also reopens files that were replaced. */
function* follow(
	sys: Sys,
	options: Options,
	followed: { path: string; file: FileInode | undefined; position: number }[],
	hasHeads: boolean
): Process<number> {
	let shownLast = followed.at(-1)!;
	for (;;) {
		for (const entry of followed) {
			if (options.has('F')) {
				const now = fileAt(sys, entry.path);
				if (now !== entry.file) {
					const what =
						now === undefined
							? 'has become inaccessible: No such file or directory'
							: entry.file === undefined
								? 'has appeared;  following new file'
								: 'has been replaced;  following new file';
					yield* sys.stderr.write(`tail: ${quoteName(entry.path)} ${what}\n`);
					Object.assign(entry, { file: now, position: 0 });
				}
			}
			const { content } = entry.file ?? { content: '' };
			if (content.length < entry.position) {
				yield* sys.stderr.write(`tail: ${entry.path}: file truncated\n`);
				entry.position = 0;
			}
			if (content.length === entry.position) continue;
			if (hasHeads && entry !== shownLast) yield* sys.stdout.write(`\n==> ${entry.path} <==\n`);
			shownLast = entry;
			const more = content.slice(entry.position);
			entry.position = content.length;
			yield* sys.stdout.write(more);
		}
		yield* park(sys.machine.files.changed, Number(options.value('s') ?? 1) * 1000 || 1000);
	}
}
