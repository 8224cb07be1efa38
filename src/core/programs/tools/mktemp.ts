import { FileError } from '../../sim/fs/files.ts';
import { absolute } from '../common/input.ts';
import { Failure, gnuProgram } from '../common/options.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

export const mktemp = gnuProgram(
	{
		name: 'mktemp',
		short: 'duqtp:',
		long: { directory: 'd', 'dry-run': 'u', quiet: 'q', tmpdir: 'p', suffix: 's' },
		valued: 's',
		help: 'Usage: mktemp [OPTION]... [TEMPLATE]'
	},
	function* (sys, options) {
		const { files, rng, hasBusybox } = sys.machine;
		const [given, extra] = options.operands;
		if (extra !== undefined) throw new Failure("too many templates\nTry 'mktemp --help' for more information.", 1);
		const name = (given ?? `tmp.${'X'.repeat(hasBusybox ? 6 : 10)}`) + (options.value('s') ?? '');
		const marks = [...name.matchAll(/X+/g)].at(-1);
		if (!marks || marks[0].length < 3) throw new Failure(`too few X's in template ‘${name}’`, 1);
		const folder =
			options.value('p') ?? (given === undefined || options.has('t') ? sys.env.get('TMPDIR') || '/tmp' : undefined);
		const within = folder === undefined ? '' : folder.replace(/\/?$/, '/');
		const random = marks[0].replace(/X/g, () => LETTERS[rng.int(LETTERS.length)]!);
		const path = within + name.slice(0, marks.index) + random + name.slice(marks.index + random.length);
		try {
			if (!options.has('u') && options.has('d')) files.mkdir(absolute(sys, path), { mode: 0o700 });
			else if (!options.has('u')) files.write(absolute(sys, path), '', 0o600);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			if (options.has('q')) return 1;
			throw new Failure(
				`failed to create ${options.has('d') ? 'directory' : 'file'} via template ‘${within}${name}’: ${error.text}`,
				1
			);
		}
		yield* sys.stdout.write(`${path}\n`);
		return 0;
	}
);
