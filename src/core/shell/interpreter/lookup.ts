import { joinPath } from '../../sim/fs/paths.ts';
import { programInFile } from '../../sim/fs/installed-program.ts';
import { shebangOf } from '../../formats/shebang.ts';
import type { MachineApi, Program } from '../../sim/sys.ts';
import { unlessFileError } from '../../sim/fs/files.ts';

/** Directories that appear to contain the simulated programs, although no files exist for them. */
const PROGRAM_DIRECTORIES = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];
const DEFAULT_PROGRAM_DIRECTORY = '/usr/bin';
export const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export type LookupResult =
	| { kind: 'program'; program: Program; path: string }
	| { kind: 'script'; path: string; content: string; interpreter?: { program: Program; words: string[] } }
	| { kind: 'failure'; code: 126 | 127; text: string };

/** Looks up a command in PATH, like execvp(3). */
export function findCommand(machine: MachineApi, name: string, cwd: string, path: string | undefined): LookupResult {
	if (name.includes('/')) return findAtPath(machine, joinPath(cwd, name));
	let refused: LookupResult | undefined;
	let program: Program | undefined;
	let programPath = `${DEFAULT_PROGRAM_DIRECTORY}/${name}`;
	const homes = machine.directoriesOf?.(name) ?? PROGRAM_DIRECTORIES;
	for (const directory of (path ?? '').split(':')) {
		const plain = directory.replace(/(?<=[^/]|^\/)\/+$/, '');
		// After finding a simulated program, keep searching the standard directories, because an installed file overrides
		// it.
		if (program && !PROGRAM_DIRECTORIES.includes(plain)) break;
		if (!program && homes.includes(plain)) {
			program = machine.program(name);
			// An entrypoint script has to be reported at its real path, because it doesn't run from any other.
			if (program && machine.programAt && !machine.programAt(programPath)) programPath = joinPath(plain, name);
		}
		const file = joinPath(cwd, `${directory || '.'}/${name}`);
		if (kindOf(machine, file) !== 'file') continue;
		const found = findAtPath(machine, file);
		if (found.kind !== 'failure') return { ...found, path: `${directory || '.'}/${name}` };
		refused = found;
	}
	if (program) return { kind: 'program', program, path: programPath };
	return refused ?? { kind: 'failure', code: 127, text: 'command not found' };
}

/**
 * Resolves an absolute path to a program or script.
 * @param isInterpreter True if the path came from a `#!` line. Nested `#!` lines aren't followed.
 */
function findAtPath(machine: MachineApi, file: string, isInterpreter = false): LookupResult {
	const slash = file.lastIndexOf('/');
	const kind = kindOf(machine, file);
	// Read as root, because the script's interpreter checks the read permission later.
	const content = kind === 'file' ? machine.files.as({ uid: 0, gid: 0 }).read(file) : '';
	if (kind !== 'directory' && content === '') {
		const isStandard = !machine.programAt && PROGRAM_DIRECTORIES.includes(file.slice(0, slash));
		const program = isStandard ? machine.program(file.slice(slash + 1)) : machine.programAt?.(file);
		if (program) return { kind: 'program', program, path: file };
	}
	if (kind === undefined) return { kind: 'failure', code: 127, text: 'No such file or directory' };
	if (kind === 'directory') return { kind: 'failure', code: 126, text: 'Is a directory' };
	if (!machine.files.canAccess(file, 'execute')) return { kind: 'failure', code: 126, text: 'Permission denied' };
	const installed = machine.program(programInFile(content) ?? '');
	if (installed) return { kind: 'program', program: installed, path: file };
	const shebang = isInterpreter ? undefined : shebangOf(content);
	if (!shebang) return { kind: 'script', path: file, content };
	const { interpreter, argument } = shebang;
	// For `#!/usr/bin/env NAME`, run NAME directly.
	const named = interpreter.endsWith('/env') && argument !== undefined ? machine.program(argument) : undefined;
	if (named) return { kind: 'script', path: file, content, interpreter: { program: named, words: [argument!] } };
	const found = findAtPath(machine, joinPath('/', interpreter), true);
	if (found.kind !== 'program') return { kind: 'failure', code: 127, text: 'cannot execute: required file not found' };
	const words = argument === undefined ? [interpreter] : [interpreter, argument];
	return { kind: 'script', path: file, content, interpreter: { program: found.program, words } };
}

/** Returns the simulated program behind one of an image's shell scripts, for `sh SCRIPT` and `source SCRIPT`. */
export function findImageScript(
	machine: MachineApi,
	name: string,
	cwd: string,
	path: string | undefined
): Program | undefined {
	if (!/entrypoint|\.sh$/.test(name)) return undefined;
	const found = path === undefined ? undefined : findCommand(machine, name, cwd, path);
	return found?.kind === 'program' ? found.program : machine.programAt?.(joinPath(cwd, name));
}

function kindOf(machine: MachineApi, path: string): 'file' | 'directory' | undefined {
	return unlessFileError(() => {
		if (!machine.files.exists(path)) return undefined;
		return machine.files.isDirectory(path) ? 'directory' : 'file';
	});
}
