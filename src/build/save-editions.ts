import { appendFileSync } from 'node:fs';
import { editionName, editionOf, type ArchivedEdition } from '../core/grading/edition.ts';
import { checksOf, type Lesson } from '../core/lesson/lesson-types.ts';
import { SOURCE_LANGUAGE } from '../core/locale/languages.ts';
import { savedEditions } from '../site/editions.ts';

/** Saves the current edition of each changed lesson in `lessons/editions`, and returns those lessons' IDs. */
export function saveEditions(lessons: readonly Lesson[]): string[] {
	const changed = lessons
		.filter(({ language }) => language === SOURCE_LANGUAGE)
		.filter((lesson) => !savedEditions(lesson.id).some(({ name }) => name === editionName(lesson)));
	for (const lesson of changed) {
		const isOrdered = lesson.steps.flatMap(checksOf).some(({ follows }) => follows);
		const version = isOrdered ? 3 : lesson.steps.some(({ always }) => always) ? 2 : 1;
		const archived: ArchivedEdition = { version, name: editionName(lesson), edition: editionOf(lesson) };
		appendFileSync(`lessons/editions/${lesson.id}.jsonl`, `${JSON.stringify(archived)}\n`);
	}
	return changed.map(({ id }) => id);
}
