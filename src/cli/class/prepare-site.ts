import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadLanguages } from '../../languages/all.ts';
import { readSite } from '../../site/file-list.ts';
import { LESSON_FILE } from '../../site/find-lessons.ts';
import { InputError } from '../../site/input-error.ts';
import { readLessons } from '../../site/read-lessons.ts';
import { lessonsWithStills } from '../../site/stills/with-stills.ts';
import { writeSiteWithPreviews } from '../../site/write-site.ts';

/**
 * Parses the lessons in these folders, and returns the files of their site.
 * @throws LessonError, InputError
 */
export async function prepareSite(paths: readonly string[]): Promise<Map<string, Uint8Array>> {
	await loadLanguages();
	const { lessons, course } = readLessons(paths);
	if (lessons.length === 0)
		throw new InputError(`no lessons found in ${paths.join(', ')}. A lesson is a folder with ${LESSON_FILE}.`);
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-class-'));
	try {
		await writeSiteWithPreviews(folder, await lessonsWithStills(lessons), course);
		return readSite(folder);
	} finally {
		rmSync(folder, { recursive: true });
	}
}
