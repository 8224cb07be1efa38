import type { Files } from '../sim/files.ts';

export type AccountKind = 'passwd' | 'group';

/** The lines of /etc/passwd or /etc/group, in fields. The name is the first, and the number the third. */
export function accountRows(files: Files, kind: AccountKind): string[][] {
	const path = `/etc/${kind}`;
	if (!files.may(path, 'read') || files.isDirectory(path)) return [];
	return files
		.read(path)
		.split('\n')
		.filter((line) => line !== '')
		.map((line) => line.split(':'));
}

/** Finds the names of users or groups by their numbers. */
export function accountNames(files: Files, kind: AccountKind): (id: number) => string | undefined {
	const rows = accountRows(files, kind);
	return (id) => rows.find(([, , number]) => number === String(id))?.[0] ?? (id === 0 ? 'root' : undefined);
}
