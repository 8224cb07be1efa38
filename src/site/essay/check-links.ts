import { LEGEND } from '../../app/essay/legend.ts';
import { figuresOf } from '../../core/lesson/figure/figure.ts';
import { LessonError, unknownWord } from '../../core/lesson/lesson-error.ts';
import { readText } from '../find-lessons.ts';
import type { ReadLesson } from '../lesson-files.ts';

/**
 * Checks an essay's internal links.
 * @throws LessonError if a link's target doesn't exist
 */
export function checkLinks({ file, lesson: essay }: ReadLesson, lessons: readonly ReadLesson[]): void {
	const known = [
		...LEGEND.map((kind) => `#legend-${kind}`),
		...essay.steps.map(({ id }) => `#${id}`),
		...figuresOf(essay).map(({ id }) => `#figure-${id}`),
		...lessons.flatMap(({ lesson: { id, steps } }) => [
			`#/lesson/${id}`,
			...steps.map((step) => `#/lesson/${id}/${step.id}`)
		])
	];
	for (const [i, line] of readText(file.path).split('\n').entries()) {
		for (const [link, kind = '#'] of line.matchAll(/(?<=\]\()(#\/lesson\/|#legend-|#(?!\/))[^)\s]*/g)) {
			if (known.includes(link)) continue;
			const alike = known.filter((one) => one.startsWith(kind) && one.split('/').length === link.split('/').length);
			throw new LessonError(
				file.shown,
				i + 1,
				unknownWord(`the link \`${link}\` leads nowhere`, link, [...new Set(alike)])
			);
		}
	}
}
