import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { absolute } from '../common/input.ts';
import { Failure, gnuProgram, quoteName } from '../common/options.ts';

export const pwd = gnuProgram({ name: 'pwd', short: 'LP', help: 'Usage: pwd [OPTION]...' }, function* (sys) {
	yield* sys.stdout.write(`${sys.machine.files.realPath(sys.cwd)}\n`);
	return 0;
});

export const mkdir = gnuProgram(
	{
		name: 'mkdir',
		short: 'pm:v',
		long: { parents: 'p', mode: 'm', verbose: 'v' },
		unsimulated: 'Z context',
		help: 'Usage: mkdir [OPTION]... DIRECTORY...'
	},
	function* (sys, options) {
		if (options.operands.length === 0)
			throw new Failure("missing operand\nTry 'mkdir --help' for more information.", 1);
		const mode = options.value('m');
		if (mode !== undefined && !/^[0-7]{1,4}$/.test(mode)) throw new Failure(`invalid mode ${quoteName(mode)}`, 1);
		let code = 0;
		for (const name of options.operands) {
			try {
				sys.machine.files.mkdir(absolute(sys, name), {
					parents: options.has('p'),
					...(mode === undefined ? {} : { mode: parseInt(mode, 8) })
				});
				if (options.has('v')) yield* sys.stdout.write(`mkdir: created directory ${quoteName(name)}\n`);
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				// With -p, the error names the first parent directory that couldn't be created.
				const isParent = options.has('p') && name.startsWith(`${error.path}/`) && error.path !== '';
				const failed = isParent ? error.path : name;
				const subject = sys.machine.hasBusybox
					? `can't create directory '${failed}${isParent ? '/' : ''}'`
					: `cannot create directory ${quoted(failed)}`;
				yield* sys.stderr.write(`mkdir: ${subject}: ${error.text}\n`);
				code = 1;
			}
		}
		return code;
	}
);

export const rmdir = gnuProgram(
	{
		name: 'rmdir',
		short: 'pv',
		long: { parents: 'p', verbose: 'v' },
		unsimulated: 'ignore-fail-on-non-empty',
		help: 'Usage: rmdir [OPTION]... DIRECTORY...'
	},
	function* (sys, options) {
		if (options.operands.length === 0)
			throw new Failure("missing operand\nTry 'rmdir --help' for more information.", 1);
		let code = 0;
		for (const name of options.operands) {
			let path = name;
			try {
				sys.machine.files.rmdir(absolutePath(sys.cwd, path));
				while (options.has('p') && path.includes('/')) {
					path = path.slice(0, path.lastIndexOf('/'));
					if (path !== '') sys.machine.files.rmdir(absolutePath(sys.cwd, path));
				}
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				yield* sys.stderr.write(
					`rmdir: ${sys.machine.hasBusybox ? '' : 'failed to remove '}${quoteName(path)}: ${error.text}\n`
				);
				code = 1;
			}
		}
		return code;
	}
);

/** Wraps a name in the curly quotes that coreutils uses in UTF-8 locales. */
function quoted(name: string): string {
	return `‘${name}’`;
}
