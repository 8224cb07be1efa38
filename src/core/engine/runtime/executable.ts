import type { Files } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import { programInFile } from '../../sim/fs/installed-program.ts';
import { shebangOf } from '../../formats/shebang.ts';
import type { ContainerProgram } from './program.ts';

export type Runnable = Pick<ContainerProgram, 'handles' | 'main' | 'script' | 'children'>;

/** What the kernel runs in the end: for a script, that's its interpreter. */
export interface Executable {
	program: Runnable;
	argv: readonly string[];
}

/** Where a command is looked for. */
export interface Search {
	/** With the rights of whoever wants to run it. */
	files: Files;
	cwd: string;
	path: string;
	/** The image's programs and the usual commands, which aren't files here. */
	program(name: string): Runnable | undefined;
	/** For an image whose content nobody knows: it runs in the place of what isn't found. */
	standIn: Runnable | undefined;
	/** What runc ends with when the kernel refuses a file. */
	refusedCode: number;
}

/** What runc says before it has started anything. Source of the words: Go, os/exec/lp_unix.go. */
export class NoExecutableError extends Error {
	override name = 'NoExecutableError';
	/** Of a container that cannot be started. */
	readonly exitCode: number;
	constructor(message: string) {
		super(message);
		this.exitCode = message.endsWith('permission denied') ? 126 : 127;
	}
}

/** Scripts can be interpreters of other scripts, up to this depth. Source: execve(2). */
const INTERPRETERS_MAX = 4;

/** As runc and the kernel find it. @throws NoExecutableError */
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

/** A file comes before a program of the same name, which it may have replaced. @returns a program, or the path of a file */
function lookUp(search: Search, name: string): Runnable | string | undefined {
	if (name === '') return undefined;
	const file = name.includes('/')
		? [name].find((path) => search.files.exists(joinPath(search.cwd, path)))
		: search.path
				.split(':')
				.map((directory) => `${directory || '.'}/${name}`)
				.find((path) => isExecutable(search, path));
	return file ?? search.program(baseName(name));
}

function isExecutable({ files, cwd }: Search, path: string): boolean {
	return !files.isDirectory(joinPath(cwd, path)) && files.canAccess(joinPath(cwd, path), 'execute');
}

/** As execve(2). @returns in the place of a program, why it has failed */
function load(search: Search, path: string, argv: readonly string[], depth: number): Executable | string {
	if (depth > INTERPRETERS_MAX) return 'too many levels of symbolic links';
	if (!isExecutable(search, path)) return 'permission denied';
	// The kernel can read what the user can't.
	const content = search.files.as({ uid: 0, gid: 0 }).read(joinPath(search.cwd, path));
	const installed = search.program(programInFile(content) ?? '');
	if (installed) return { program: installed, argv };
	const shebang = shebangOf(content);
	if (!shebang) return search.standIn ? { program: search.standIn, argv } : 'exec format error';
	const { interpreter, argument } = shebang;
	// env becomes the program that it's given.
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
