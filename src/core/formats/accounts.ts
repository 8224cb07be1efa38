import type { Files } from '../sim/fs/files.ts';

export type AccountKind = 'passwd' | 'group';

/** Parses /etc/passwd or /etc/group into rows of fields. Field 0 is the name, and field 2 is the numeric ID. */
export function accountRows(files: Files, kind: AccountKind): string[][] {
	const path = `/etc/${kind}`;
	if (!files.canAccess(path, 'read') || files.isDirectory(path)) return [];
	return files
		.read(path)
		.split('\n')
		.filter((line) => line !== '')
		.map((line) => line.split(':'));
}

/** Returns a function that looks up a user or group name by its numeric ID. */
export function accountNames(files: Files, kind: AccountKind): (id: number) => string | undefined {
	const rows = accountRows(files, kind);
	return (id) => rows.find(([, , number]) => number === String(id))?.[0] ?? (id === 0 ? 'root' : undefined);
}
