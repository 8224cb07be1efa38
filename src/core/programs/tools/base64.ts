import { bytesFromBase64, bytesToBase64 } from '../../formats/base64.ts';
import type { Process } from '../../sim/process.ts';
import type { ReadEnd } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import { bytesOf, textOf } from '../../sim/utf8.ts';
import { openOperand } from '../common/input.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import { readBytes, wrapLines } from './bytes.ts';

export const base64 = gnuProgram(
	{
		name: 'base64',
		short: 'diw:',
		long: { decode: 'd', 'ignore-garbage': 'i', wrap: 'w' },
		help: 'Usage: base64 [OPTION]... [FILE]'
	},
	function* (sys, options) {
		const [path = '-', extra] = options.operands;
		if (extra !== undefined)
			throw new Failure(`extra operand ‘${extra}’\nTry 'base64 --help' for more information.`, 1);
		const width = options.value('w') ?? '76';
		if (!/^\d+$/.test(width)) throw new Failure(`invalid wrap size: ‘${width}’`, 1);
		const input = openOperand(sys, path);
		if (!options.has('d')) return yield* encode(sys, input, Number(width));
		const isLenient = options.has('i') || sys.machine.hasBusybox;
		const text = textOf(yield* readBytes(input)).replace(isLenient ? /[^A-Za-z\d+/=]/g : /\n/g, '');
		let end = 0;
		while (/^[A-Za-z\d+/]{2}(==|[A-Za-z\d+/][A-Za-z\d+/=])$/.test(text.slice(end, end + 4))) end += 4;
		// Like the real base64, decode as much as possible before reporting invalid input.
		const valid = text.slice(0, end) + /^[A-Za-z\d+/]{0,3}/.exec(text.slice(end))![0];
		yield* sys.stdout.write(textOf(valid.split(/=+/).flatMap(bytesFromBase64)));
		if (end < text.length) throw new Failure(sys.machine.hasBusybox ? 'truncated input' : 'invalid input', 1);
		return 0;
	}
);

/** Encodes the input chunk by chunk, so that `base64 /dev/urandom | head` terminates. */
function* encode(sys: Sys, input: ReadEnd, width: number): Process<number> {
	let bytes: number[] = [];
	let line = '';
	for (let chunk = yield* input.read(); chunk !== undefined; chunk = yield* input.read()) {
		bytes = bytes.concat(bytesOf(chunk));
		line += bytesToBase64(bytes.splice(0, bytes.length - (bytes.length % 3)));
		const whole = line.slice(0, width === 0 ? line.length : line.length - (line.length % width));
		line = line.slice(whole.length);
		yield* sys.stdout.write(width === 0 ? whole : wrapLines(whole, width));
	}
	line += bytesToBase64(bytes);
	yield* sys.stdout.write(width === 0 ? line : wrapLines(line, width));
	return 0;
}
