import { bytesOfHex, hexOf } from '../../formats/tls/der.ts';
import { textOf } from '../../sim/utf8.ts';
import { openOperand, readFiles } from '../common/input.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import { parseSize, readSomeBytes } from './bytes.ts';

/** An output format of od, as selected with -t. */
interface Format {
	size: number;
	width: number;
	show(bytes: readonly number[]): string;
	/** True to append the printable characters to each line (the `z` suffix). */
	hasText: boolean;
}

const SHORTHANDS: Readonly<Record<string, string>> = {
	a: 'a',
	b: 'o1',
	c: 'c',
	d: 'u2',
	i: 'd4',
	o: 'o2',
	s: 'd2',
	x: 'x2'
};
const ESCAPES = new Map([...'0abtnvfr'].map((letter, i) => [i === 0 ? 0 : 6 + i, `\\${letter}`]));
const CONTROLS =
	'nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp'.split(
		' '
	);

export const od = gnuProgram(
	{
		name: 'od',
		short: 'A:t:N:j:w?vabcdiosx',
		long: {
			'address-radix': 'A',
			format: 't',
			'read-bytes': 'N',
			'skip-bytes': 'j',
			width: 'w',
			'output-duplicates': 'v'
		},
		unsimulated: 'f l S strings endian traditional',
		help: 'Usage: od [OPTION]... [FILE]...'
	},
	function* (sys, options) {
		if (options.operands.length > 1) throw new Failure('swarmlab does not simulate more than one file', 1);
		const types = options.given.flatMap(({ letter, value }) => (letter === 't' ? value : (SHORTHANDS[letter] ?? [])));
		const formats = (types.length > 0 ? types : ['o2']).flatMap(formatsOf);
		const radix = options.value('A') ?? 'o';
		if (!/^[doxn]/.test(radix))
			throw new Failure(`invalid output address radix '${radix[0]}'; it must be one character from [doxn]`, 1);
		const address = (at: number): string =>
			radix === 'n'
				? ''
				: at.toString(radix === 'x' ? 16 : radix === 'd' ? 10 : 8).padStart(radix === 'x' ? 6 : 7, '0');
		const skip = sizeOption(options.value('j'), 0);
		const input = openOperand(sys, options.operands[0] ?? '-');
		const bytes = yield* readSomeBytes(input, skip + sizeOption(options.value('N'), Infinity));
		const perLine = sizeOption(options.value('w') === '' ? '32' : options.value('w'), 16) || 16;
		// Use the same width per byte for all formats, so that their columns line up.
		const perByte = Math.max(...formats.map(({ size, width }) => (width + 1) / size));
		for (const [at, row] of rowsOf(bytes, skip, perLine, !options.has('v'))) {
			if (!row) yield* sys.stdout.write('*\n');
			for (const [i, format] of row ? formats.entries() : []) {
				let line = '';
				for (let from = 0; from < row!.length; from += format.size)
					line += format
						.show(row!.slice(from, from + format.size))
						.padStart(Math.ceil(perByte * (from + format.size)) - line.length);
				if (format.hasText) line = `${line.padEnd(Math.min(4096, perByte * perLine))}  >${printable(row!)}<`;
				yield* sys.stdout.write(`${i === 0 ? address(at) : ' '.repeat(address(at).length)}${line}\n`);
			}
		}
		if (radix !== 'n') yield* sys.stdout.write(`${address(bytes.length)}\n`);
		return 0;
	}
);

export const xxd = gnuProgram(
	{ name: 'xxd', short: 'prl:c:', unsimulated: 'a b C E e g i o s u d', help: 'Usage: xxd [options] [infile]' },
	function* (sys, options) {
		const [path = '-', extra] = options.operands;
		if (extra !== undefined || (options.has('r') && !options.has('p')))
			throw new Failure(`swarmlab does not simulate ${extra === undefined ? '-r without -p' : 'an output file'}`, 1);
		if (options.has('r')) {
			const { text, code } = yield* readFiles(sys, [path]);
			const hex = text.replace(/[^\da-f]/gi, '');
			yield* sys.stdout.write(textOf(bytesOfHex(hex.slice(0, hex.length - (hex.length % 2)))));
			return code;
		}
		const bytes = yield* readSomeBytes(openOperand(sys, path), sizeOption(options.value('l'), Infinity));
		const perLine = sizeOption(options.value('c'), options.has('p') ? 30 : 16) || (options.has('p') ? Infinity : 16);
		if (perLine > 256 && !options.has('p')) throw new Failure('invalid number of columns (max. 256).', 1);
		for (const [at, row = []] of rowsOf(bytes, 0, perLine, false)) {
			const groups = (): string =>
				hexOf(row)
					.replace(/.{4}(?!$)/g, '$& ')
					.padEnd(Math.ceil(2.5 * perLine) - 1);
			yield* sys.stdout.write(`${options.has('p') ? hexOf(row) : `${offset(at)}: ${groups()}  ${printable(row)}`}\n`);
		}
		return 0;
	}
);

export const hexdump = gnuProgram(
	{ name: 'hexdump', short: 'Cvn:', unsimulated: 'b c d e f o s x', help: 'Usage: hexdump -C [-n LENGTH] [FILE]' },
	function* (sys, options) {
		if (!options.has('C') || options.operands.length > 1)
			throw new Failure('swarmlab does not simulate this; use hexdump -C FILE', 1);
		const input = openOperand(sys, options.operands[0] ?? '-');
		const bytes = yield* readSomeBytes(input, sizeOption(options.value('n'), Infinity));
		for (const [at, row] of rowsOf(bytes, 0, 16, !options.has('v'))) {
			const halves = row && `${hexOf(row.slice(0, 8), ' ')}  ${hexOf(row.slice(8), ' ')}`.padEnd(48);
			yield* sys.stdout.write(row ? `${offset(at)}  ${halves}  |${printable(row)}|\n` : '*\n');
		}
		if (bytes.length > 0) yield* sys.stdout.write(`${offset(bytes.length)}\n`);
		return 0;
	}
);

/**
 * Yields each row with its offset. If `squeezes` is set, a run of repeated rows is yielded as a single undefined row.
 */
function* rowsOf(
	bytes: readonly number[],
	from: number,
	length: number,
	squeezes: boolean
): Iterable<[at: number, row: number[] | undefined]> {
	let before = '';
	let isRepeating = false;
	for (let at = from; at < bytes.length; at += length) {
		const row = bytes.slice(at, at + length);
		const isSame = squeezes && row.join() === before;
		if (!isSame || !isRepeating) yield [at, isSame ? undefined : row];
		before = row.join();
		isRepeating = isSame;
	}
}

function formatsOf(types: string): Format[] {
	if (!/^([acdoux][1248CSIL]?z?)+$/.test(types)) throw new Failure(`swarmlab does not simulate the type ‘${types}’`, 1);
	return [...types.matchAll(/([acdoux])([1248CSIL]?)(z?)/g)].map(([, kind, given, z]): Format => {
		const hasText = z !== '';
		if (kind === 'c' || kind === 'a') {
			const named = (byte: number): string => CONTROLS[byte] ?? (byte === 127 ? 'del' : printable([byte]));
			const escaped = (byte: number): string =>
				ESCAPES.get(byte) ?? (byte >= 32 && byte < 127 ? printable([byte]) : byte.toString(8).padStart(3, '0'));
			return { size: 1, width: 3, hasText, show: ([byte = 0]) => (kind === 'a' ? named(byte & 127) : escaped(byte)) };
		}
		const size = Number(given) || 2 ** 'CSIL'.indexOf(given || 'I');
		const base = kind === 'x' ? 16 : kind === 'o' ? 8 : 10;
		const most = (1n << BigInt(8 * size)) - 1n;
		const width = kind === 'd' ? String(most / 2n).length + 1 : most.toString(base).length;
		const show = (bytes: readonly number[]): string => {
			const number = bytes.reduceRight((sum, byte) => sum * 256n + BigInt(byte), 0n);
			if (base !== 10) return number.toString(base).padStart(width, '0');
			return String(kind === 'd' ? BigInt.asIntN(8 * size, number) : number);
		};
		return { size, width, show, hasText };
	});
}

function sizeOption(text: string | undefined, otherwise: number): number {
	const size = text === undefined ? otherwise : parseSize(text);
	if (size === undefined) throw new Failure(`invalid number '${text}'`, 1);
	return size;
}

function printable(bytes: readonly number[]): string {
	return bytes.map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
}

function offset(at: number): string {
	return at.toString(16).padStart(8, '0');
}
