import type { Files } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import type { Owner } from '../../sim/fs/filesystem.ts';

/** The files as a server sees them that gives up root for its own account. Started by another user, it stays that user. */
export function filesOfAccount(files: Files, name: string): Files {
	if (files.user.uid !== 0 || !files.exists('/etc/passwd')) return files;
	const rows = files.read('/etc/passwd').split('\n');
	const [, , uid, gid] = rows.find((row) => row.startsWith(`${name}:`))?.split(':') ?? [];
	return uid === undefined ? files : files.as({ uid: Number(uid), gid: Number(gid) });
}

/** What entrypoints do with a data directory before they give up root: `chown -R`. @throws FileError */
export function handOver(files: Files, path: string, { uid }: Pick<Owner, 'uid'>): void {
	if (files.user.uid !== 0) return;
	const paths = [path];
	for (let next = paths.pop(); next !== undefined; next = paths.pop()) {
		const stat = files.stat(next, { follow: false });
		if (stat.uid !== uid) files.chown(next, { uid }, { follow: false });
		if (stat.kind === 'directory') for (const name of files.list(next)) paths.push(joinPath(next, name));
	}
}
