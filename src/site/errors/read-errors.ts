import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ERROR_TOPICS, type ErrorEntry } from '../../core/lesson/errors/entry.ts';
import { parseErrorEntries } from '../../core/lesson/errors/read-entries.ts';
import { LessonError, unknownWord } from '../../core/lesson/lesson-error.ts';
import type { Language } from '../../core/locale/languages.ts';
import { readText } from '../find-lessons.ts';
import { shownPath } from '../shown-path.ts';

/** Reads the entries in the folder `errors` of a course. @throws LessonError */
export function readErrors(course: string, language: Language): ErrorEntry[] {
	const folder = shownPath(join(course, 'errors'));
	const names = ERROR_TOPICS.map((topic) => `${topic}.yaml`);
	const stray = readdirSync(folder).find((name) => /^[^.].*\.ya?ml$/.test(name) && !names.includes(name));
	if (stray)
		throw new LessonError(`${folder}/${stray}`, 1, unknownWord("this file isn't named after a topic", stray, names));
	const files = ERROR_TOPICS.map((topic) => {
		const file = `${folder}/${topic}.yaml`;
		return { topic, file, text: readText(file) };
	});
	return parseErrorEntries(files, language);
}
