import { ApiError } from '../../../api/error.ts';
import type { PathStat } from '../../../api/wire/container.ts';
import { FileError, type Files, type Stat } from '../../../sim/fs/files.ts';
import { absolutePath } from '../../../sim/fs/paths.ts';
import { packTree, readTar, unpackTree, writeTar } from '../../../formats/tar.ts';
import { rfc3339Nano } from '../../../sim/sim.ts';

/** The file type bits of Go's os.FileMode. */
const KIND_BITS = { file: 0, directory: 2 ** 31, symlink: 2 ** 27, device: 2 ** 26, socket: 2 ** 24 } as const;

/** Returns information about a path in a container, for `docker cp`. Source: moby daemon/archive.go. */
export function archiveStat(files: Files, name: string, path: string): PathStat {
	const stat = statOf(files, name, path);
	return {
		name: absolutePath('/', path).replace(/^.*\//, '') || '/',
		size: stat.size,
		mode: KIND_BITS[stat.kind] + stat.mode,
		mtime: rfc3339Nano(stat.mtimeMs),
		linkTarget: stat.kind === 'symlink' ? absolutePath(absolutePath('/', `${path}/..`), stat.target ?? '') : ''
	};
}

/**
 * Packs a file or directory into a tar archive. The top entry has the path's base name, or '.' if the path ends in
 * `/.`.
 */
export function readArchive(files: Files, container: string, path: string): string {
	statOf(files, container, path);
	const at = absolutePath('/', path);
	const name = /\/\.$/.test(path) || at === '/' ? '.' : at.replace(/^.*\//, '');
	return writeTar(packTree(files, at, name));
}

export function writeArchive(
	files: Files,
	container: string,
	path: string,
	archive: string,
	options: { noOverwriteDirNonDir: boolean }
): void {
	statOf(files, container, path);
	const at = absolutePath('/', path);
	if (!files.isDirectory(at)) throw new ApiError('invalid', 'extraction point is not a directory');
	const mount = files.mountOf(at);
	if (mount.isReadOnly) {
		const what = mount === files.mountOf('/') ? 'container rootfs' : 'mounted volume';
		throw new ApiError('forbidden', `${what} is marked read-only`);
	}
	const entries = archive === '' ? [] : readTar(archive);
	if (!entries)
		throw new ApiError('system', 'Error processing tar file(exit status 1): archive/tar: invalid tar header');
	for (const { name, kind } of entries) {
		const target = absolutePath(at, name);
		if (!options.noOverwriteDirNonDir || !files.exists(target)) continue;
		if (files.isDirectory(target) === (kind === 'directory')) continue;
		const [what, by] = kind === 'directory' ? ['non-directory', 'directory'] : ['directory', 'non-directory'];
		throw new ApiError('system', `cannot overwrite ${what} "${target}" with ${by} "${name.replace(/\/$/, '')}"`);
	}
	try {
		unpackTree(files, at, entries, true);
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		throw new ApiError(
			'system',
			`Error processing tar file(exit status 1): open ${error.path}: ${error.text.toLowerCase()}`
		);
	}
}

/** @param name the container name or ID to show in the error message */
function statOf(files: Files, name: string, path: string): Stat {
	try {
		return files.stat(absolutePath('/', path), { follow: /\/\.?$/.test(path) });
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		throw new ApiError('notFound', `Could not find the file ${path} in container ${name}`);
	}
}
