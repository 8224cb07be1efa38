import { FileError } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import { readAll, type ReadEnd } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import { byteLength, joinBytes, splitBytes } from '../../sim/utf8.ts';
import { LineReader, openInput, wholeLinesOf } from '../common/input.ts';
import { Failure, gnuProgram, quoteName } from '../common/options.ts';

export const head = gnuProgram(
	{
		name: 'head',
		short: 'n:c:qv',
		long: { lines: 'n', bytes: 'c', quiet: 'q', silent: 'q', verbose: 'v' },
		unsimulated: 'z zero-terminated',
		numberLetter: 'n',
		help: 'Usage: head [OPTION]... [FILE]...'
	},
	function* (sys, options) {
		const unit = options.last('nc') ?? 'n';
		const count = countOf(options.value(unit) ?? '10', unit);
		const paths = options.operands.length > 0 ? options.operands : ['-'];
		const hasHeads = options.has('v') || (paths.length > 1 && !options.has('q'));
		let code = 0;
		let isFirst = true;
		for (const path of paths) {
			let input: ReadEnd;
			try {
				input = openInput(sys, path);
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				const how =
					error.code === 'EISDIR' ? `error reading ${quoteName(path)}` : `cannot open ${quoteName(path)} for reading`;
				if (error.code === 'EISDIR' && hasHeads) yield* sys.stdout.write(`${isFirst ? '' : '\n'}==> ${path} <==\n`);
				yield* sys.stderr.write(`head: ${how}: ${error.text}\n`);
				code = 1;
				continue;
			}
			if (hasHeads)
				yield* sys.stdout.write(`${isFirst ? '' : '\n'}==> ${path === '-' ? 'standard input' : path} <==\n`);
			isFirst = false;
			yield* copyHead(sys, input, unit, count);
		}
		return code;
	}
);

/** Parses the count of -n or -c. A negative result, including -0, means "all but the last N". */
function countOf(text: string, unit: string): number {
	const match = /^([-+]?)(\d+)(b|kB?|K(?:iB)?|m|MB?|MiB|GB?|GiB)?$/.exec(text);
	if (!match)
		throw new Failure(`invalid number of ${unit === 'n' ? 'lines' : 'bytes'}: ‘${text.replace(/^[-+]/, '')}’`, 1);
	const factor =
		{
			b: 512,
			kB: 1000,
			k: 1024,
			K: 1024,
			KiB: 1024,
			MB: 1e6,
			m: 1048576,
			M: 1048576,
			MiB: 1048576,
			G: 1073741824,
			GB: 1e9,
			GiB: 1073741824
		}[match[3] ?? ''] ?? 1;
	return Number(match[2]) * factor * (match[1] === '-' ? -1 : 1) || (match[1] === '-' ? -0 : 0);
}

function* copyHead(sys: Sys, input: ReadEnd, unit: string, count: number): Process<void> {
	if (count < 0 || Object.is(count, -0)) {
		const text = yield* readAll(input);
		if (unit === 'c')
			yield* sys.stdout.write(joinBytes(splitBytes(text).slice(0, Math.max(0, byteLength(text) + count))));
		else {
			const lines = wholeLinesOf(text);
			yield* sys.stdout.write(lines.slice(0, Math.max(0, lines.length + count)).join(''));
		}
		return;
	}
	if (unit === 'c') {
		for (let left = count; left > 0;) {
			const chunk = yield* input.read();
			if (chunk === undefined) return;
			const part = splitBytes(chunk).slice(0, left);
			left -= part.length;
			yield* sys.stdout.write(joinBytes(part));
		}
		return;
	}
	const lines = new LineReader(input);
	for (let i = 0; i < count; i++) {
		const line = yield* lines.next();
		if (line === undefined) return;
		yield* sys.stdout.write(line);
	}
}
