import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { builtPage, COURSE, isPacked } from './built-page.ts';
import { filesIn, readSite } from './file-list.ts';
import { packFiles, unpackFiles } from './packed-page.ts';
import { inPackage, inProject } from './project-paths.ts';

/** Brotli's highest quality would take three times as long, for an archive that's 2% smaller. */
const QUALITY = 10;

/**
 * Returns the whole site with the built-in course, as the build wrote it, which saves parsing the lessons. Returns
 * undefined if there's no such build, or if its sources have changed since.
 * @param dist the build folder in a clone
 */
export async function builtCourse(dist = inProject('dist')): Promise<Map<string, Uint8Array> | undefined> {
	if (isPacked) {
		const archive = inPackage(archiveName());
		return existsSync(archive) ? new Map([...builtPage(), ...unpackFiles(readFileSync(archive))]) : undefined;
	}
	const { siteStamp } = await import('../clone/site-stamp.mjs');
	return siteStamp('course').matches(dist) ? readSite(dist) : undefined;
}

/** Packs the files that the course adds to page.br. Returns undefined whenever `builtCourse` does. */
export async function packCourse(dist: string): Promise<{ name: string; bytes: Buffer } | undefined> {
	const files = await builtCourse(dist);
	if (!files) return undefined;
	for (const name of builtPage(dist).keys()) files.delete(name);
	return { name: archiveName(), bytes: packFiles(files, QUALITY) };
}

/**
 * Names the archive after the lessons' contents, so that it isn't used once somebody edits the installed lessons. The
 * hash leaves out what the package doesn't ship.
 */
function archiveName(): string {
	const hash = createHash('sha256');
	for (const name of filesIn(COURSE).filter((name) => !/^(?:editions|errors)\/|\.DS_Store$/.test(name)))
		hash.update(`\0${name}\0`).update(readFileSync(join(COURSE, name)));
	return `course-${hash.digest('hex').slice(0, 16)}.br`;
}
