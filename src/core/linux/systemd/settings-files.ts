import type { Files } from '../../sim/fs/files.ts';

/** Returns a file's contents, or undefined if it isn't a readable regular file. */
export function textAt(files: Files, path: string): string | undefined {
	return files.canAccess(path, 'read') && files.stat(path).kind === 'file' ? files.read(path) : undefined;
}

/** Lists the non-hidden files with the given suffix in a configuration directory such as `docker.service.d`. */
export function pathsIn(files: Files, folder: string, ending: string): string[] {
	const names = files.isDirectory(folder) ? files.list(folder) : [];
	return names.filter((name) => name.endsWith(ending) && !name.startsWith('.')).map((name) => `${folder}/${name}`);
}
