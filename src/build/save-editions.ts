// `npm run editions`: saves the current edition of each changed lesson in the `editions` folder.
import { appendFileSync } from 'node:fs';
import { editionName, editionOf, type ArchivedEdition } from '../core/grading/edition.ts';
import { SOURCE_LANGUAGE } from '../core/locale/languages.ts';
import { savedEditions } from '../site/editions.ts';
import { findLessons, readLesson } from '../site/find-lessons.ts';

const { files, course } = findLessons(['lessons']);
const changed = files
	.filter(({ language }) => language === SOURCE_LANGUAGE)
	.map((file) => readLesson(file, course))
	.filter((lesson) => !savedEditions(lesson.id).some(({ name }) => name === editionName(lesson)));
for (const lesson of changed) {
	const kept: ArchivedEdition = { version: 1, name: editionName(lesson), edition: editionOf(lesson) };
	appendFileSync(`editions/${lesson.id}.jsonl`, `${JSON.stringify(kept)}\n`);
	process.stdout.write(`Added ${kept.name} to editions/${lesson.id}.jsonl\n`);
}
if (changed.length === 0) process.stdout.write('All editions are there already.\n');
