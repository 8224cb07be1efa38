// @ts-check
import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { resolve } from 'node:path';

/** The repository's root folder. */
export const PROJECT = resolve(import.meta.dirname, '../..');

/** Files that affect every build. npm rewrites .package-lock.json whenever it installs a package. */
export const TOOLS = ['package.json', 'tsconfig.json', 'tsconfig.base.json', 'node_modules/.package-lock.json'];

/**
 * Returns a hash that changes whenever a file in these paths is written, added, renamed or removed. Like git, it uses
 * sizes and timestamps instead of contents. ctime catches tools that restore an old mtime.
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
