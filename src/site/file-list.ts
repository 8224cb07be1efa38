import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const FILE_LIST = 'files.json';
/** Matches the files with earlier lesson editions. They aren't cached offline, because only teachers need them. */
const EDITIONS = /^lessons\/[^/]+\/editions-\w+\.json$/;
/** Matches the previews' images, which only other sites show. */
const IMAGES = /^embed\/[^/]+\.png$/;

/** Writes files.json, which lists the files to cache for offline use, with their hashes. */
export function writeFileList(site: string): void {
	writeFileSync(join(site, FILE_LIST), fileList(readSite(site)));
}

/** Returns the text of files.json for a site's files, as `readSite` returns them. */
export function fileList(files: ReadonlyMap<string, Uint8Array>): string {
	// Skip dotfiles, which many servers refuse to serve.
	const names = [...files.keys()]
		.filter((name) => !EDITIONS.test(name) && !IMAGES.test(name) && !name.startsWith('.'))
		.sort();
	const hashes = names.map((name) => [name, createHash('sha256').update(files.get(name)!).digest('hex').slice(0, 16)]);
	return `${JSON.stringify(Object.fromEntries(hashes), undefined, '\t')}\n`;
}

/** Reads a site's files by path, except for files.json, compressed copies and source maps. */
export function readSite(site: string): Map<string, Uint8Array> {
	const names = filesIn(site).filter((name) => name !== FILE_LIST && !/\.(br|gz|map)$/.test(name));
	return new Map(names.map((name) => [name, readFileSync(join(site, name))]));
}

/** Lists all files under a folder, as sorted relative paths with forward slashes. */
export function filesIn(folder: string): string[] {
	return readdirSync(folder, { recursive: true, encoding: 'utf8' })
		.filter((name) => statSync(join(folder, name)).isFile())
		.map((name) => name.replaceAll('\\', '/'))
		.sort();
}
