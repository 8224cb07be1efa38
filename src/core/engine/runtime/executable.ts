import type { Files } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import { programInFile } from '../../sim/fs/installed-program.ts';
import { shebangOf } from '../../formats/shebang.ts';
import type { ContainerProgram } from './program.ts';

export type Runnable = Pick<ContainerProgram, 'handles' | 'main' | 'script' | 'children'>;

/** A resolved command. For a script, `program` is its interpreter. */
export interface Executable {
	program: Runnable;
	argv: readonly string[];
}

/** The environment in which a command is resolved. */
export interface Search {
	/** The file system, with the calling user's permissions. */
	files: Files;
	cwd: string;
	path: string;
	/** Looks up a simulated program. These programs don't exist as files. */
	program(name: string): Runnable | undefined;
	/** Returns the name of the simulated program that a command stands for, given PATH and the working directory. */
	resolve(command: string): string | undefined;
	/** The fallback for missing commands, in images whose contents we don't know. */
	standIn: Runnable | undefined;
	/** runc's exit code when execve fails. */
	refusedCode: number;
}

/** Thrown when runc can't find or execute a command. Messages are from Go's os/exec/lp_unix.go. */
export class NoExecutableError extends Error {
	override name = 'NoExecutableError';
	/** The exit code to record for the container. */
	readonly exitCode: number;
	constructor(message: string) {
		super(message);
		this.exitCode = message.endsWith('permission denied') ? 126 : 127;
	}
}

/** Maximum nesting depth of `#!` interpreters that are themselves scripts. Source: execve(2). */
const INTERPRETERS_MAX = 4;

/**
 * Resolves a command as runc and the kernel do, following PATH and `#!` lines.
 * @throws NoExecutableError
 */
export function findExecutable(search: Search, argv: readonly string[]): Executable {
	const [name = ''] = argv;
	const found = lookUp(search, name);
	if (typeof found === 'object') return { program: found, argv };
	if (found === undefined) {
		if (search.standIn) return { program: search.standIn, argv };
		const why = name.includes('/') ? `stat ${name}: no such file or directory` : 'executable file not found in $PATH';
		throw new NoExecutableError(`exec: "${name}": ${why}`);
	}
	if (!isExecutable(search, found)) throw new NoExecutableError(`exec: "${name}": permission denied`);
	const loaded = load(search, found, argv, 0);
	if (typeof loaded === 'object') return loaded;
	const refused: Runnable = {
		handles: [],
		*main({ stderr }) {
			yield* stderr.write(`exec ${found}: ${loaded}\n`);
			return search.refusedCode;
		}
	};
	return { program: refused, argv };
}

/**
 * Returns the path of a matching file, or else a simulated program. Files take precedence, so that users can replace
 * programs.
 */
function lookUp(search: Search, name: string): Runnable | string | undefined {
	if (name === '') return undefined;
	const file = name.includes('/')
		? [name].find((path) => search.files.exists(joinPath(search.cwd, path)))
		: search.path
				.split(':')
				.map((directory) => `${directory || '.'}/${name}`)
				.find((path) => isExecutable(search, path));
	return file ?? search.program(search.resolve(name) ?? '');
}

function isExecutable({ files, cwd }: Search, path: string): boolean {
	return !files.isDirectory(joinPath(cwd, path)) && files.canAccess(joinPath(cwd, path), 'execute');
}

/** Loads an executable file like execve(2). Returns an error message on failure. */
function load(search: Search, path: string, argv: readonly string[], depth: number): Executable | string {
	if (depth > INTERPRETERS_MAX) return 'too many levels of symbolic links';
	if (!isExecutable(search, path)) return 'permission denied';
	// Read as root, because executing a file doesn't require read permission.
	const content = search.files.as({ uid: 0, gid: 0 }).read(joinPath(search.cwd, path));
	const installed = search.program(programInFile(content) ?? '');
	if (installed) return { program: installed, argv };
	const shebang = shebangOf(content);
	if (!shebang) return search.standIn ? { program: search.standIn, argv } : 'exec format error';
	const { interpreter, argument } = shebang;
	// For `#!/usr/bin/env NAME`, run NAME directly.
	const isEnv = baseName(interpreter) === 'env' && argument !== undefined && lookUp(search, argument) !== undefined;
	const words = isEnv ? [argument] : [interpreter, ...(argument === undefined ? [] : [argument])];
	const next = [...words, path, ...argv.slice(1)];
	const found = lookUp(search, words[0]!) ?? (interpreter.endsWith('\r') ? undefined : search.standIn);
	if (found === undefined) return 'no such file or directory';
	return typeof found === 'string' ? load(search, found, next, depth + 1) : { program: found, argv: next };
}

export function baseName(path: string): string {
	return path.slice(path.lastIndexOf('/') + 1);
}
