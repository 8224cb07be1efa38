import { FileError } from '../../sim/fs/files.ts';
import { requireMemory } from '../../sim/limits/limits.ts';
import { readAll } from '../../sim/stream.ts';
import { absolute, eachLine, linesOf, openOperand, readFiles } from '../common/input.ts';
import { Failure, gnuProgram } from '../common/options.ts';

export const fold = gnuProgram(
	{
		name: 'fold',
		short: 'w:bs',
		long: { width: 'w', bytes: 'b', spaces: 's' },
		numberLetter: 'w',
		help: 'Usage: fold [OPTION]... [FILE]...'
	},
	function* (sys, options) {
		const width = Number(options.value('w') ?? 80);
		if (!Number.isInteger(width) || width < 1)
			throw new Failure(`invalid number of columns: ‘${options.value('w')}’`, 1);
		for (const path of options.operands.length > 0 ? options.operands : ['-']) {
			// Read chunks rather than lines, because input such as filtered /dev/urandom never contains a newline.
			const input = openOperand(sys, path);
			let rest = '';
			for (let chunk = yield* input.read(); chunk !== undefined; chunk = yield* input.read()) {
				const lines = (rest + chunk).split('\n').flatMap((line) => folded(line, width, options.has('s')));
				rest = lines.pop()!;
				requireMemory(rest.length);
				yield* sys.stdout.write(lines.map((line) => `${line}\n`).join(''));
			}
			yield* sys.stdout.write(rest);
		}
		return 0;
	}
);

function folded(line: string, width: number, atBlanks: boolean): string[] {
	const pieces: string[] = [];
	let at = 0;
	while (line.length - at > width) {
		const piece = line.slice(at, at + width);
		pieces.push(piece.slice(0, (atBlanks && piece.lastIndexOf(' ') + 1) || width));
		at += pieces.at(-1)!.length;
	}
	return [...pieces, line.slice(at)];
}

export const paste = gnuProgram(
	{
		name: 'paste',
		short: 'sd:',
		long: { serial: 's', delimiters: 'd' },
		unsimulated: 'z',
		help: 'Usage: paste [OPTION]... [FILE]...'
	},
	function* (sys, options) {
		const escapes: Readonly<Record<string, string>> = { '\\n': '\n', '\\t': '\t', '\\0': '', '\\\\': '\\' };
		const marks = ((options.value('d') ?? '\t').match(/\\.|./gsu) ?? ['']).map((mark) => escapes[mark] ?? mark);
		const joined = (cells: readonly string[]): string =>
			`${cells.map((cell, i) => (i === 0 ? '' : marks[(i - 1) % marks.length]!) + cell).join('')}\n`;
		const paths = options.operands.length > 0 ? options.operands : ['-'];
		const sources: string[][] = [];
		for (const [i, path] of paths.entries()) {
			// All '-' operands share stdin, and take its lines in turn.
			const same = path === '-' ? paths.indexOf('-') : i;
			sources.push(same < i ? sources[same]! : linesOf(yield* readAll(openOperand(sys, path))).reverse());
		}
		if (options.has('s')) for (const lines of sources) yield* sys.stdout.write(joined(lines.splice(0).reverse()));
		while (sources.some((lines) => lines.length > 0))
			yield* sys.stdout.write(joined(sources.map((lines) => lines.pop() ?? '')));
		return 0;
	}
);

export const column = gnuProgram(
	{
		name: 'column',
		short: 'ts:o:',
		long: { table: 't', separator: 's', 'output-separator': 'o' },
		unsimulated: 'c x n N J R H L e d',
		help: 'Usage: column -t [-s SEPARATORS] [FILE]...'
	},
	function* (sys, options) {
		if (!options.has('t')) throw new Failure('swarmlab does not simulate column without -t', 1);
		const { text, code } = yield* readFiles(sys, options.operands);
		const [first, ...others] = options.value('s') ?? '';
		const split = (line: string): string[] =>
			first === undefined
				? line.trim().split(/\s+/)
				: others.reduce((all, mark) => all.replaceAll(mark, first), line).split(first);
		const rows = linesOf(text)
			.filter((line) => line.trim() !== '')
			.map(split);
		const widths: number[] = [];
		for (const row of rows) for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
		for (const row of rows) {
			const cells = widths.map((width, i) => (row[i] ?? '').padEnd(i === widths.length - 1 ? 0 : width));
			yield* sys.stdout.write(`${cells.join(options.value('o') ?? '  ')}\n`);
		}
		return code;
	}
);

export const dos2unix = gnuProgram(
	{
		name: 'dos2unix',
		short: 'qu',
		long: { quiet: 'q' },
		unsimulated: 'n k b d f i',
		help: 'Usage: dos2unix [options] [file ...]'
	},
	function* (sys, options) {
		const { files, hasBusybox } = sys.machine;
		// BusyBox's dos2unix doesn't remove byte order marks.
		const converted = (text: string): string =>
			(hasBusybox ? text : text.replace(/^\ufeff/, '')).replaceAll('\r\n', '\n');
		if (options.operands.length === 0) return yield* eachLine(sys, [], (line) => sys.stdout.write(converted(line)));
		let code = 0;
		for (const path of options.operands) {
			try {
				files.write(absolute(sys, path), converted(files.read(absolute(sys, path))));
				if (!hasBusybox && !options.has('q'))
					yield* sys.stderr.write(`dos2unix: converting file ${path} to Unix format...\n`);
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				yield* sys.stderr.write(`dos2unix: ${path}: ${error.text}\n`);
				code = 1;
			}
		}
		return code;
	}
);
