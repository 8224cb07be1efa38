import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const NAME = 'files.json';
/** Matches the files with earlier lesson editions. They aren't cached offline, because only teachers need them. */
const EDITIONS = /^lessons\/[^/]+\/editions-\w+\.json$/;

/** Writes files.json, which lists the files to cache for offline use, with their hashes. */
export function writeFileList(site: string): void {
	// Skip dotfiles, which many servers refuse to serve, as well as compressed copies and source maps.
	const names = filesIn(site).filter(
		(name) => name !== NAME && !EDITIONS.test(name) && !/^\.|\.(br|gz|map)$/.test(name)
	);
	const hashes = names.map((name) => {
		const hash = createHash('sha256').update(readFileSync(join(site, name)));
		return [name, hash.digest('hex').slice(0, 16)];
	});
	writeFileSync(join(site, NAME), `${JSON.stringify(Object.fromEntries(hashes), undefined, '\t')}\n`);
}

/** Lists all files under a folder, as sorted relative paths with forward slashes. */
export function filesIn(folder: string): string[] {
	return readdirSync(folder, { recursive: true, encoding: 'utf8' })
		.filter((name) => statSync(join(folder, name)).isFile())
		.map((name) => name.replaceAll('\\', '/'))
		.sort();
}
