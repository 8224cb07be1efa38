import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const NAME = 'files.json';
/** Only teachers need a lesson's earlier editions. */
const EDITIONS = /^lessons\/[^/]+\/editions-\w+\.json$/;

/** Writes files.json into a site: a hash for each file that the page keeps for when there's no network. */
export function writeFileList(site: string): void {
	// Many web servers don't send files that start with a dot. Only developers' tools request source maps.
	const names = filesIn(site).filter(
		(name) => name !== NAME && !EDITIONS.test(name) && !/^\.|\.(br|gz|map)$/.test(name)
	);
	const hashes = names.map((name) => {
		const hash = createHash('sha256').update(readFileSync(join(site, name)));
		return [name, hash.digest('hex').slice(0, 16)];
	});
	writeFileSync(join(site, NAME), `${JSON.stringify(Object.fromEntries(hashes), undefined, '\t')}\n`);
}

/** The paths of all files in a folder, with slashes on every system. */
export function filesIn(folder: string): string[] {
	return readdirSync(folder, { recursive: true, encoding: 'utf8' })
		.filter((name) => statSync(join(folder, name)).isFile())
		.map((name) => name.replaceAll('\\', '/'))
		.sort();
}
