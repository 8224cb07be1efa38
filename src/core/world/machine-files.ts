import type { Era } from '../era/era.ts';
import { FileError, type FileErrorCode, type Files } from '../sim/fs/files.ts';
import { joinPath, parentPath } from '../sim/fs/paths.ts';
import { isReadOnly } from '../sim/fs/mounts.ts';
import { HOME, MAX_FILE_LENGTH } from './file-inputs.ts';
import type { Machine } from './machine.ts';

/** The reason a file couldn't be saved: a file system error, or 'off' if the machine is powered off. */
export interface SaveFailure {
	code: FileErrorCode | 'off';
	/** The error message, e.g. 'No space left on device'. */
	text: string;
}

/** A machine's file system, together with the state of its terminal's shell. */
export interface Disk {
	files: Files;
	/** The shell's working directory. */
	folder: string;
	/** The shell's exported variables. */
	environment: ReadonlyMap<string, string>;
	/** True if the shell is waiting for a command. */
	isAtPrompt: boolean;
	/** The version of the docker client. */
	era: Era;
	/** Returns the error that `saveFile` would report, without writing anything. */
	refusal(path: string, text: string): SaveFailure | undefined;
}

/** The result of reading a file from outside the simulation. */
export type FileContent =
	| { kind: 'text'; text: string }
	| { kind: 'missing' | 'folder' | 'binary' | 'large' }
	| { kind: 'unreadable'; why: string };

/** Maximum number of paths that `filesIn` returns. */
const MAX_LISTED_FILES = 200;
const MAX_LIST_DEPTH = 3;

export const diskOf = (machine: Machine): Disk => ({
	files: machine.files,
	folder: machine.shell?.cwd ?? HOME,
	environment: machine.shell?.variables.environment() ?? new Map<string, string>(),
	isAtPrompt: machine.isOn && machine.tty.isAtPrompt,
	era: machine.clientEra,
	refusal: (path, text) => tryWrite(machine, () => checkWritable(machine.files, path, text))
});

/** Writes a file as root, creating parent directories as needed. */
export function saveFile(machine: Machine, path: string, text: string): SaveFailure | undefined {
	const { files } = machine;
	return tryWrite(machine, () => {
		files.requireSpace(path, text);
		files.mkdir(parentPath(path), { parents: true });
		files.write(path, text);
	});
}

/** @throws FileError */
function checkWritable(files: Files, path: string, text: string): void {
	// `stat` also throws if the name is too long or a parent isn't a directory.
	try {
		if (files.stat(path).kind === 'directory') throw new FileError('EISDIR', path);
	} catch (error) {
		if (!(error instanceof FileError) || error.code !== 'ENOENT') throw error;
	}
	let nearest = path;
	for (; !files.exists(nearest); nearest = parentPath(nearest)) {
		const folder = parentPath(nearest);
		// An entry that is listed but doesn't exist is a dangling symlink.
		if (files.isDirectory(folder) && files.list(folder).includes(nearest.slice(folder.length).replace(/\/$/, '')))
			throw new FileError('ENOENT', path);
	}
	if (!files.canAccess(nearest, 'write'))
		throw new FileError(isReadOnly(files.mountOf(nearest)) ? 'EROFS' : 'EACCES', path);
	files.requireSpace(nearest, text);
}

function tryWrite(machine: Machine, write: () => void): SaveFailure | undefined {
	if (!machine.isOn) return { code: 'off', text: `${machine.hostname} has no power` };
	try {
		write();
		return undefined;
	} catch (error) {
		if (error instanceof FileError) return { code: error.code, text: error.text };
		throw error;
	}
}

/** Reads a file without side effects. Works even if the machine is powered off. */
export function peekFile(files: Files, path: string): FileContent {
	try {
		const { kind } = files.stat(path);
		if (kind !== 'file') return { kind: kind === 'directory' ? 'folder' : 'binary' };
		const text = files.read(path);
		if (text.length > MAX_FILE_LENGTH) return { kind: 'large' };
		// Treat NUL and invalid UTF-8 bytes (stored as U+DC80 to U+DCFF) as binary data.
		return /[\0\udc80-\udcff]/u.test(text) ? { kind: 'binary' } : { kind: 'text', text };
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return error.code === 'ENOENT' ? { kind: 'missing' } : { kind: 'unreadable', why: error.text };
	}
}

/** Lists the files under `top` breadth-first, to a limited depth. Skips hidden directories and shell history files. */
export function filesIn(files: Files, top: string): string[] {
	const found: string[] = [];
	const folders = [{ path: top, depth: top === '/' ? MAX_LIST_DEPTH : 1 }];
	for (const { path: folder, depth } of folders) {
		if (found.length >= MAX_LISTED_FILES || !files.isDirectory(folder) || !files.canAccess(folder, 'read')) continue;
		for (const name of files.list(folder)) {
			const path = joinPath(folder, name);
			if (!files.isDirectory(path)) {
				if (!name.endsWith('_history') && files.exists(path) && files.stat(path).kind === 'file') found.push(path);
			} else if (depth < MAX_LIST_DEPTH && !name.startsWith('.')) folders.push({ path, depth: depth + 1 });
		}
	}
	return found.slice(0, MAX_LISTED_FILES);
}
