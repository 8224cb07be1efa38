// @ts-check
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fingerprint, PROJECT, TOOLS } from './fingerprint.mjs';

export const CACHE = join(PROJECT, 'node_modules/.cache/swarmlab');

/**
 * Number of builds to retain per name. Old builds are kept because a running server may still load chunks from them.
 */
const MAX_BUILDS = 12;

/**
 * Runs a build, unless its sources are the same as last time.
 * @param {string} name
 * @param {readonly string[]} sources all files and folders that the build reads, except for packages
 * @param {(folder: string) => Promise<unknown>} build writes its result to the folder
 * @returns {Promise<string>} the folder with the result
 */
export async function cachedBuild(name, sources, build) {
	const builds = join(CACHE, name);
	const folder = join(builds, fingerprint([...sources, ...TOOLS]));
	if (existsSync(folder)) return folder;
	// Build in a temporary folder and rename it, so that other processes never see a partial build.
	const draft = draftIn(builds);
	process.once('exit', () => rmSync(draft, { recursive: true, force: true }));
	await build(draft);
	try {
		renameSync(draft, folder);
	} catch {
		// Another process has finished first, or the clone is read-only.
		return draft;
	}
	removeOldest(builds);
	return folder;
}

/** @param {string} builds */
function draftIn(builds) {
	try {
		mkdirSync(builds, { recursive: true });
		return mkdtempSync(join(builds, 'draft-'));
	} catch {
		return mkdtempSync(join(tmpdir(), 'swarmlab-draft-'));
	}
}

/** @param {string} builds */
function removeOldest(builds) {
	const newestFirst = readdirSync(builds)
		.filter((name) => !name.startsWith('draft-'))
		.map((name) => join(builds, name))
		.map((path) => ({ path, time: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
		.sort((a, b) => b.time - a.time);
	for (const { path } of newestFirst.slice(MAX_BUILDS)) rmSync(path, { recursive: true, force: true });
}
