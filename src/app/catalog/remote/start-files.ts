import { decodeLessonFile } from '../../../common/decode-text.ts';
import { withFigureAssets } from '../../../core/lesson/figure/assets.ts';
import { FILES_FOLDER, savedName, withStartFiles, type SavedFile } from '../../../core/lesson/files/start-files.ts';
import { LessonError } from '../../../core/lesson/lesson-error.ts';
import { LESSON_LIMITS } from '../../../core/lesson/lesson-limits.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { fetchRemote } from './fetch-remote.ts';

/**
 * Fetches the initial files for a remote lesson's machines. HTTP can't list a folder, so this uses the lesson's file
 * list, or else the files that its steps refer to.
 * @param file URL of the lesson's file
 * @throws LessonError
 */
export async function withFilesFrom(lesson: Lesson, file: string): Promise<Lesson> {
	const names = lesson.listedFiles ?? namedFiles(lesson);
	const load = async (name: string): Promise<SavedFile[]> => {
		const { href, origin } = new URL(`${FILES_FOLDER}/${encodeURI(name).replace(/[#?]/g, encodeURIComponent)}`, file);
		const response = await fetchRemote(href, origin).catch(() => undefined);
		const status = typeof response === 'object' ? response.status : 0;
		if (typeof response === 'object' && status === 200)
			return [{ name, shown: href, read: () => decodeLessonFile(new Uint8Array(response.bytes), href) }];
		// Without an explicit list, a missing file isn't an error, because a command may create it. Ignore all failures,
		// since CORS can hide a 404.
		if (!lesson.listedFiles) return [];
		throw new LessonError(href, 1, `this file can't be loaded${status === 0 ? '' : ` (status ${status})`}.`);
	};
	return withFigureAssets(withStartFiles(lesson, (await Promise.all(names.map(load))).flat()));
}

/** Returns the files that the lesson's steps and goals refer to, excluding files that a step creates. */
function namedFiles({ steps, goalFiles = [] }: Lesson): string[] {
	const changes = steps.flatMap(({ solutions }) =>
		solutions.flatMap(({ actions }) => actions.filter((action) => action.type === 'change'))
	);
	const shown = steps.flatMap(({ blocks }) => blocks.flatMap((block) => (block.type === 'file' ? [block.file] : [])));
	const created = changes.filter(({ isNew }) => isNew).map(savedName);
	const names = new Set([...changes, ...shown, ...goalFiles.map(([, place]) => place)].map(savedName));
	return [...names]
		.filter((name) => !created.includes(name))
		.sort()
		.slice(0, LESSON_LIMITS.files);
}
