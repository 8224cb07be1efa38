import type { Era } from '../era/era.ts';
import { FileError, joinPath, parentPath, type FileErrorCode, type Files } from '../sim/files.ts';
import { isReadOnly } from '../sim/mounts.ts';
import { HOME, LARGEST_FILE } from './file-inputs.ts';
import type { Machine } from './machine.ts';

/** Why a file can't be saved: the machine has no power, or its disk says no. */
export interface Refusal {
	code: FileErrorCode | 'off';
	/** As programs print it: 'No space left on device'. */
	text: string;
}

/** A machine's files, and how its terminal's shell sees them. */
export interface Disk {
	files: Files;
	/** The folder that the shell is in. */
	folder: string;
	/** The variables that it exports. */
	environment: ReadonlyMap<string, string>;
	/** It's waiting for a command. */
	isAtPrompt: boolean;
	/** Of the docker client. */
	era: Era;
	/** What `saveFile` would say, without saving anything. */
	refusal(path: string, text: string): Refusal | undefined;
}

/** A file as somebody outside the machine sees it. */
export type SeenFile =
	| { kind: 'text'; text: string }
	| { kind: 'missing' | 'folder' | 'binary' | 'large' }
	| { kind: 'unreadable'; why: string };

/** Of each folder that's listed. */
const MOST_LISTED = 200;
const DEEPEST_LISTED = 3;

export const diskOf = (machine: Machine): Disk => ({
	files: machine.files,
	folder: machine.shell?.cwd ?? HOME,
	environment: machine.shell?.variables.environment() ?? new Map<string, string>(),
	isAtPrompt: machine.isOn && machine.tty.isAtPrompt,
	era: machine.clientEra,
	refusal: (path, text) => refusalOf(machine, () => needWritable(machine.files, path, text))
});

/** Saves a file as root would, and makes the folders on the way. */
export function saveFile(machine: Machine, path: string, text: string): Refusal | undefined {
	const { files } = machine;
	return refusalOf(machine, () => {
		files.needRoom(path, text);
		files.mkdir(parentPath(path), { parents: true });
		files.write(path, text);
	});
}

/** @throws FileError */
function needWritable(files: Files, path: string, text: string): void {
	// A name that's too long, or a file on the way.
	try {
		if (files.stat(path).kind === 'directory') throw new FileError('EISDIR', path);
	} catch (error) {
		if (!(error instanceof FileError) || error.code !== 'ENOENT') throw error;
	}
	let nearest = path;
	for (; !files.exists(nearest); nearest = parentPath(nearest)) {
		const folder = parentPath(nearest);
		// A link that leads nowhere.
		if (files.isDirectory(folder) && files.list(folder).includes(nearest.slice(folder.length).replace(/\/$/, '')))
			throw new FileError('ENOENT', path);
	}
	if (!files.may(nearest, 'write')) throw new FileError(isReadOnly(files.mountOf(nearest)) ? 'EROFS' : 'EACCES', path);
	files.needRoom(nearest, text);
}

function refusalOf(machine: Machine, write: () => void): Refusal | undefined {
	if (!machine.isOn) return { code: 'off', text: `${machine.hostname} has no power` };
	try {
		write();
		return undefined;
	} catch (error) {
		if (error instanceof FileError) return { code: error.code, text: error.text };
		throw error;
	}
}

/** Reads a file without changing anything, also if the machine has no power. */
export function seeFile(files: Files, path: string): SeenFile {
	try {
		const { kind } = files.stat(path);
		if (kind !== 'file') return { kind: kind === 'directory' ? 'folder' : 'binary' };
		const text = files.read(path);
		if (text.length > LARGEST_FILE) return { kind: 'large' };
		// U+DC80 to U+DCFF stand for bytes that aren't UTF-8.
		return /[\0\udc80-\udcff]/u.test(text) ? { kind: 'binary' } : { kind: 'text', text };
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return error.code === 'ENOENT' ? { kind: 'missing' } : { kind: 'unreadable', why: error.text };
	}
}

/** Paths of the files in a folder and a few levels below it, the nearest first. Hidden folders and histories are left out. */
export function filesIn(files: Files, top: string): string[] {
	const found: string[] = [];
	const folders = [{ path: top, depth: top === '/' ? DEEPEST_LISTED : 1 }];
	for (const { path: folder, depth } of folders) {
		if (found.length >= MOST_LISTED || !files.isDirectory(folder) || !files.may(folder, 'read')) continue;
		for (const name of files.list(folder)) {
			const path = joinPath(folder, name);
			if (!files.isDirectory(path)) {
				if (!name.endsWith('_history') && files.exists(path) && files.stat(path).kind === 'file') found.push(path);
			} else if (depth < DEEPEST_LISTED && !name.startsWith('.')) folders.push({ path, depth: depth + 1 });
		}
	}
	return found.slice(0, MOST_LISTED);
}
