import { withFigureAssets } from '../../../core/lesson/figure/assets.ts';
import { FILES_FOLDER, savedName, withStartFiles, type SavedFile } from '../../../core/lesson/files/start-files.ts';
import { LessonError } from '../../../core/lesson/lesson-error.ts';
import { LESSON_LIMITS } from '../../../core/lesson/lesson-limits.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { fetchElsewhere } from './fetch-elsewhere.ts';

/**
 * Loads the files for a lesson's machines from the folder beside it. A web server doesn't tell what's in a folder, so
 * these are the files that the lesson lists, or else those that it names.
 * @param file address of the lesson's file
 * @throws LessonError
 */
export async function withFilesFrom(lesson: Lesson, file: string): Promise<Lesson> {
	const names = lesson.listedFiles ?? namedFiles(lesson);
	const load = async (name: string): Promise<SavedFile[]> => {
		const { href, origin } = new URL(`${FILES_FOLDER}/${encodeURI(name).replace(/[#?]/g, encodeURIComponent)}`, file);
		const answer = await fetchElsewhere(href, origin).catch(() => undefined);
		const status = typeof answer === 'object' ? answer.status : 0;
		if (typeof answer === 'object' && status === 200)
			return [{ name, shown: href, bytes: new Uint8Array(answer.bytes) }];
		// Without a list, it may be a file that a command creates. Some servers don't let other sites see a 404.
		if (!lesson.listedFiles) return [];
		throw new LessonError(href, 1, `this file can't be loaded${status === 0 ? '' : ` (status ${status})`}.`);
	};
	return withFigureAssets(withStartFiles(lesson, (await Promise.all(names.map(load))).flat()));
}

/** The files that steps show or change, or that goals read, unless a step creates them. */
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
