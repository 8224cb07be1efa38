import type { Options } from '../../formats/getopt.ts';
import type { Sys } from '../../sim/sys.ts';
import { FileError, type Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { absolute } from '../common/input.ts';
import { Failure, gnuProgram, quoteName } from '../common/options.ts';

export const ln = gnuProgram(
	{
		name: 'ln',
		short: 'sfnvt:T',
		long: {
			symbolic: 's',
			force: 'f',
			verbose: 'v',
			'no-dereference': 'n',
			'target-directory': 't',
			'no-target-directory': 'T'
		},
		unsimulated: 'b d i L P r backup interactive relative',
		help: 'Usage: ln [OPTION]... TARGET LINK_NAME, or ln [OPTION]... TARGET... DIRECTORY'
	},
	function* (sys, options) {
		const links = plannedLinks(sys, options);
		if (!options.has('s')) throw new Failure('swarmlab does not simulate hard links', 1);
		let code = 0;
		for (const [target, name] of links) {
			const problem = makeLink(sys, target, name, options.has('f'));
			if (problem !== undefined) {
				yield* sys.stderr.write(`ln: ${problem}\n`);
				code = 1;
			} else if (options.has('v')) yield* sys.stdout.write(`${quoteName(name)} -> ${quoteName(target)}\n`);
		}
		return code;
	}
);

/** Returns the target and name of each link to create. With more than two operands, the last must be a directory. */
function plannedLinks(sys: Sys, options: Options): [target: string, name: string][] {
	const { files } = sys.machine;
	const targets = [...options.operands];
	const [first, second, extra] = targets;
	const hint = "\nTry 'ln --help' for more information.";
	if (first === undefined) throw new Failure(`missing file operand${hint}`, 1);
	if (options.has('T')) {
		if (options.has('t')) throw new Failure('cannot combine --target-directory and --no-target-directory', 1);
		if (second === undefined) throw new Failure(`missing destination file operand after ${quoteName(first)}${hint}`, 1);
		if (extra !== undefined) throw new Failure(`extra operand ${quoteName(extra)}${hint}`, 1);
		return [[first, second]];
	}
	const place = options.value('t') ?? (second === undefined ? '.' : targets.pop()!);
	const path = place && absolute(sys, place);
	if (path && files.isDirectory(path) && !(options.has('n') && isSymlink(files, path)))
		return targets.map((target) => [
			target,
			`${place.replace(/\/$/, '')}/${target.split('/').findLast(Boolean) ?? ''}`
		]);
	if (targets.length === 1 && !options.has('t')) return [[first, place]];
	throw new Failure(
		`target ${quoteName(place)}: ${path && files.exists(path) ? 'Not a directory' : 'No such file or directory'}`,
		1
	);
}

/** Creates a symbolic link. Returns an error message, or undefined on success. */
function makeLink(sys: Sys, target: string, name: string, replaces: boolean): string | undefined {
	const { files, hasBusybox } = sys.machine;
	try {
		const path = absolute(sys, name);
		if (replaces && isSymlink(files, path)) files.unlink(path);
		else if (replaces && files.exists(path)) {
			if (files.isDirectory(path)) return `${name}: cannot overwrite directory`;
			if (!hasBusybox && files.isSame(absolute(sys, target), path))
				return `${quoteName(target)} and ${quoteName(name)} are the same file`;
			files.unlink(path);
		}
		files.symlink(target, path);
		return undefined;
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return `${hasBusybox ? name : `failed to create symbolic link ${quoteName(name)}`}: ${error.text}`;
	}
}

export function isSymlink(files: Files, path: string): boolean {
	try {
		return files.stat(path, { follow: false }).kind === 'symlink';
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return false;
	}
}

export const readlink = gnuProgram(
	{
		name: 'readlink',
		short: 'fn',
		long: { canonicalize: 'f', 'no-newline': 'n' },
		unsimulated: 'e m q s v z',
		help: 'Usage: readlink [OPTION]... FILE...'
	},
	function* (sys, options) {
		if (options.operands.length === 0)
			throw new Failure("missing operand\nTry 'readlink --help' for more information.", 1);
		let code = 0;
		for (const name of options.operands) {
			try {
				const path = absolute(sys, name);
				const text = options.has('f')
					? sys.machine.files.realPath(path)
					: sys.machine.files.stat(path, { follow: false }).target;
				if (text === undefined) code = 1;
				else yield* sys.stdout.write(text + (options.has('n') ? '' : '\n'));
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				code = 1;
			}
		}
		return code;
	}
);

export const realpath = gnuProgram(
	{ name: 'realpath', short: 'eq', unsimulated: 'm L P s z relative-to', help: 'Usage: realpath [OPTION]... FILE...' },
	function* (sys, options) {
		if (options.operands.length === 0)
			throw new Failure("missing operand\nTry 'realpath --help' for more information.", 1);
		let code = 0;
		for (const name of options.operands) {
			try {
				const path = absolute(sys, name);
				const parent = absolutePath(path, '..');
				const real = sys.machine.files.exists(path)
					? sys.machine.files.realPath(path)
					: absolutePath(sys.machine.files.realPath(parent), name.replace(/^.*\//, ''));
				if (options.has('e') && !sys.machine.files.exists(path)) throw new FileError('ENOENT', name);
				yield* sys.stdout.write(`${real}\n`);
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				if (!options.has('q')) yield* sys.stderr.write(`realpath: ${name}: ${error.text}\n`);
				code = 1;
			}
		}
		return code;
	}
);
