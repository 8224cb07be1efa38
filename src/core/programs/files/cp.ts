import { FileError, unlessFileError, type Files, type Stat } from '../../sim/fs/files.ts';
import { parentPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import type { Options } from '../../formats/getopt.ts';
import { absolute, LineReader } from '../common/input.ts';
import { Failure, gnuProgram, quoteName } from '../common/options.ts';

/** Works out the destination of each `cp` or `mv` source, and calls `action` with both paths. Returns the exit code. */
function* eachTarget(
	sys: Sys,
	options: Options,
	action: (from: string, to: string, shownTo: string) => string | undefined
): Process<number> {
	const name = sys.argv[0]!;
	const { files } = sys.machine;
	const directory = options.value('t');
	const operands = [...options.operands];
	if (operands.length === 0) throw new Failure(`missing file operand\nTry '${name} --help' for more information.`, 1);
	if (operands.length === 1 && directory === undefined) {
		throw new Failure(
			`missing destination file operand after ${quoteName(operands[0]!)}\nTry '${name} --help' for more information.`,
			1
		);
	}
	if (options.values('t').length > 1) throw new Failure('multiple target directories specified', 1);
	if (options.has('T') && operands.length > 2)
		throw new Failure(`extra operand ${quoteName(operands[2]!)}\nTry '${name} --help' for more information.`, 1);
	const target = directory ?? operands.pop()!;
	const isDirectory = isDirectoryAt(sys, target);
	if ((operands.length > 1 || directory !== undefined) && !isDirectory) {
		const exists = files.exists(absolute(sys, target));
		throw new Failure(`target ${quoteName(target)}: ${exists ? 'Not a directory' : 'No such file or directory'}`, 1);
	}
	const answers = new LineReader(sys.stdin);
	let code = 0;
	/** Maps each destination written so far to its source. */
	const written = new Map<string, string>();
	for (const source of operands) {
		const shownTo =
			isDirectory && !options.has('T')
				? `${target.replace(/(?<=[^/]|^\/)\/+$/, '')}/${source.replace(/(?<!\/)\/+$/, '').replace(/^.*\//, '')}`.replace(
						'//',
						'/'
					)
				: target;
		const isFile = typeof statOf(sys, source) !== 'string' && !isDirectoryAt(sys, source);
		const overwrites = isFile && !options.has('n') && typeof statOf(sys, shownTo) !== 'string';
		if (overwrites && options.last(name === 'mv' ? 'if' : 'i') === 'i') {
			yield* sys.stderr.write(`${name}: overwrite ${quoteName(shownTo)}? `);
			if (!/^y/i.test((yield* answers.next()) ?? '')) continue;
		}
		const problem =
			overwrites && (written.get(shownTo) ?? source) !== source && !sys.machine.hasBusybox
				? `will not overwrite just-created ${quoteName(shownTo)} with ${quoteName(source)}`
				: action(source, shownTo, shownTo);
		if (problem === undefined) {
			written.set(shownTo, source);
			if (options.has('v'))
				yield* sys.stdout.write(`${name === 'mv' ? 'renamed ' : ''}${quoteName(source)} -> ${quoteName(shownTo)}\n`);
			continue;
		}
		if (problem !== '') {
			yield* sys.stderr.write(`${name}: ${problem}\n`);
			code = 1;
		}
	}
	return code;
}

function isDirectoryAt(sys: Sys, path: string): boolean {
	return unlessFileError(() => sys.machine.files.isDirectory(absolute(sys, path))) ?? false;
}

/** The long options that both `cp` and `mv` have. */
const SHARED_OPTIONS = {
	force: 'f',
	interactive: 'i',
	verbose: 'v',
	'no-clobber': 'n',
	'target-directory': 't',
	'no-target-directory': 'T'
};

export const cp = gnuProgram(
	{
		name: 'cp',
		short: 'rRafpvnt:TdHLPi',
		long: {
			recursive: 'r',
			archive: 'a',
			...SHARED_OPTIONS
		},
		unsimulated: 'b l s u x Z backup link symbolic-link update parents sparse',
		help: 'Usage: cp [OPTION]... SOURCE... DEST'
	},
	function* (sys, options) {
		const isRecursive = ['r', 'R', 'a'].some((letter) => options.has(letter));
		return yield* eachTarget(sys, options, (from, to) => {
			const source = statOf(sys, from);
			if (typeof source === 'string') return `${cannot(sys)} stat ${quoteName(from)}: ${source}`;
			if (source.kind === 'directory' && !isRecursive) return `-r not specified; omitting directory ${quoteName(from)}`;
			if (to.endsWith('/') && source.kind !== 'directory')
				return `cannot create regular file ${quoteName(to)}: Not a directory`;
			const existing = statOf(sys, to);
			if (typeof existing !== 'string') {
				if (sys.machine.files.isSame(absolute(sys, from), absolute(sys, to)))
					return `${quoteName(from)} and ${quoteName(to)} are the same file`;
				if (options.has('n') && source.kind !== 'directory') return '';
				if (existing.kind === 'directory' && source.kind !== 'directory')
					return `cannot overwrite directory ${quoteName(to)} with non-directory ${quoteName(from)}`;
				if (existing.kind !== 'directory' && source.kind === 'directory')
					return `cannot overwrite non-directory ${quoteName(to)} with directory ${quoteName(from)}`;
			}
			try {
				if (
					source.kind === 'directory' &&
					`${absolute(sys, to)}/`.startsWith(`${absolute(sys, from).replace(/(?<!\/)\/+$/, '')}/`)
				) {
					return `cannot copy a directory, ${quoteName(from)}, into itself, ${quoteName(to)}`;
				}
				return copyTree(sys, from, to, {
					keeps: options.has('a') || options.has('p'),
					follows: true,
					spares: options.has('n')
				});
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				return `cannot create regular file ${quoteName(to)}: ${error.text}`;
			}
		});
	}
);

/**
 * Copies a file or directory tree. Returns the first error message, or undefined on success.
 * @param how `keeps` preserves attributes, `follows` dereferences symlinks, and `spares` skips existing files.
 */
function copyTree(
	sys: Sys,
	from: string,
	to: string,
	how: { keeps: boolean; follows: boolean; spares?: boolean }
): string | undefined {
	const { files, hasBusybox } = sys.machine;
	let failure = `${cannot(sys)} stat ${quoteName(from)}`;
	try {
		const [source, target] = [absolute(sys, from), absolute(sys, to)];
		const stat = files.stat(source, { follow: how.follows });
		if (how.spares && stat.kind !== 'directory' && files.exists(target)) return undefined;
		if (!files.fits(target)) throw new FileError('ENOSPC', to);
		if (stat.kind === 'directory') {
			failure = `${cannot(sys)} create directory ${quoteName(to)}`;
			if (!files.exists(target)) files.mkdir(target, { mode: stat.mode });
			failure = `${hasBusybox ? "can't open" : 'cannot access'} ${quoteName(from)}`;
			const inside = { ...how, follows: false };
			const problems = files.list(source).map((child) => copyTree(sys, `${from}/${child}`, `${to}/${child}`, inside));
			if (problems.some(Boolean)) return problems.find(Boolean);
		} else if (stat.target !== undefined) {
			failure = `${cannot(sys)} create ${hasBusybox ? 'symlink' : 'symbolic link'} ${quoteName(to)}`;
			if (files.exists(target)) files.unlink(target);
			files.symlink(stat.target, target);
			return undefined;
		} else {
			failure = hasBusybox ? `can't open ${quoteName(from)}` : `cannot open ${quoteName(from)} for reading`;
			const content = files.read(source);
			failure = `${cannot(sys)} create ${hasBusybox ? '' : 'regular file '}${quoteName(to)}`;
			files.save(target, content, files.exists(target) ? undefined : stat.mode);
		}
		if (how.keeps) preserveAttributes(files, target, stat);
		return undefined;
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return `${error.code === 'ENOSPC' ? `error writing ${quoteName(to)}` : failure}: ${error.text}`;
	}
}

/** Copies the modification time, mode and owner, ignoring permission errors. */
function preserveAttributes(files: Files, path: string, stat: Stat): void {
	try {
		files.touch(path, stat.mtimeMs);
		files.chmod(path, stat.mode);
		files.chown(path, { uid: stat.uid, gid: stat.gid });
	} catch (error) {
		if (!(error instanceof FileError) || error.code !== 'EPERM') throw error;
	}
}

const cannot = ({ machine }: Sys): string => (machine.hasBusybox ? "can't" : 'cannot');

export const mv = gnuProgram(
	{
		name: 'mv',
		short: 'fvnt:Ti',
		long: SHARED_OPTIONS,
		unsimulated: 'b u Z backup update',
		help: 'Usage: mv [OPTION]... SOURCE... DEST'
	},
	function* (sys, options) {
		return yield* eachTarget(sys, options, (from, to) => {
			const source = statOf(sys, from, false);
			if (typeof source === 'string') return `${cannot(sys)} stat ${quoteName(from)}: ${source}`;
			if (to.endsWith('/') && source.kind !== 'directory')
				return `cannot move ${quoteName(from)} to ${quoteName(to)}: Not a directory`;
			const existing = statOf(sys, to, false);
			if (typeof existing !== 'string') {
				if (
					(existing.inode === source.inode || existing.kind === 'file') &&
					sys.machine.files.isSame(absolute(sys, from), absolute(sys, to))
				)
					return `${quoteName(from)} and ${quoteName(to)} are the same file`;
				if (options.has('n')) return '';
				if (existing.kind === 'directory' && source.kind !== 'directory')
					return `cannot overwrite directory ${quoteName(to)} with non-directory ${quoteName(from)}`;
				if (existing.kind !== 'directory' && source.kind === 'directory')
					return `cannot overwrite non-directory ${quoteName(to)} with directory ${quoteName(from)}`;
			}
			try {
				sys.machine.files.rename(absolute(sys, from), absolute(sys, to));
				return undefined;
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				if (error.code === 'EINVAL')
					return `cannot move ${quoteName(from)} to a subdirectory of itself, ${quoteName(to)}`;
				if (error.code === 'EXDEV') return moveAcross(sys, from, to);
				if (sys.machine.hasBusybox) return `can't rename ${quoteName(from)}: ${error.text}`;
				return `cannot move ${quoteName(from)} to ${quoteName(to)}: ${error.text}`;
			}
		});
	}
);

/** Moves a file between mounts by copying it and removing the original. */
function moveAcross(sys: Sys, from: string, to: string): string | undefined {
	const { files, hasBusybox } = sys.machine;
	if (!hasBusybox && files.mountOf(parentPath(absolute(sys, to))).isReadOnly)
		return `inter-device move failed: ${quoteName(from)} to ${quoteName(to)}; unable to remove target: Read-only file system`;
	try {
		const problem = copyTree(sys, from, to, { keeps: true, follows: false });
		if (problem === undefined) files.removeTree(absolute(sys, from));
		return problem;
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return `${cannot(sys)} remove ${quoteName(from)}: ${error.text}`;
	}
}

function statOf(sys: Sys, path: string, follow = true): Stat | string {
	try {
		return sys.machine.files.stat(absolute(sys, path), { follow });
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return error.text;
	}
}
