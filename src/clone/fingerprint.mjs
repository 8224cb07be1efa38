// @ts-check
import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';

/** The folder of the clone. */
export const PROJECT = resolve(import.meta.dirname, '../..');

/** Files that decide how the sources are compiled. npm rewrites the last one whenever it installs something. */
export const TOOLS = ['package.json', 'tsconfig.json', 'tsconfig.base.json', 'node_modules/.package-lock.json'];

/**
 * A hash that changes whenever a file in these paths is written, added, renamed or removed. Like git, it looks at the times
 * and sizes instead of the contents. It includes ctime, which tools that restore an old mtime can't set.
 * @param {readonly string[]} paths files or folders, relative to the project; they needn't exist
 * @returns {string}
 */
export function fingerprint(paths) {
	const hash = createHash('sha256');
	/** @param {string} path */
	const add = (path) => {
		const stats = statSync(path, { throwIfNoEntry: false });
		if (stats?.isDirectory()) for (const name of readdirSync(path)) add(`${path}/${name}`);
		else if (stats) hash.update(`${path} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}\n`);
	};
	for (const path of paths) add(resolve(PROJECT, path));
	return hash.digest('hex').slice(0, 16);
}
