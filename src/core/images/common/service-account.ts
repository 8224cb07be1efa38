import type { Files } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import type { Owner } from '../../sim/fs/filesystem.ts';

/**
 * Returns the file system as a server sees it after switching from root to the user `name`. A server that wasn't
 * started as root keeps its user.
 */
export function filesAsUser(files: Files, name: string): Files {
	if (files.user.uid !== 0 || !files.exists('/etc/passwd')) return files;
	const rows = files.read('/etc/passwd').split('\n');
	const [, , uid, gid] = rows.find((row) => row.startsWith(`${name}:`))?.split(':') ?? [];
	return uid === undefined ? files : files.as({ uid: Number(uid), gid: Number(gid) });
}

/**
 * Changes ownership recursively, like the `chown -R` that entrypoints run on a data directory. Does nothing unless run
 * as root.
 * @throws FileError
 */
export function chownRecursive(files: Files, path: string, { uid }: Pick<Owner, 'uid'>): void {
	if (files.user.uid !== 0) return;
	const paths = [path];
	for (let next = paths.pop(); next !== undefined; next = paths.pop()) {
		const stat = files.stat(next, { follow: false });
		if (stat.uid !== uid) files.chown(next, { uid }, { follow: false });
		if (stat.kind === 'directory') for (const name of files.list(next)) paths.push(joinPath(next, name));
	}
}
