import { expect, it } from 'vitest';
import { editionName, editionOf, restoreLesson } from '../../src/core/grading/edition.ts';
import { editionFiles, savedEditions } from '../../src/site/editions.ts';
import { COURSE, courseLesson } from './course.ts';

const lessons = COURSE.files.map(courseLesson);
const byId = new Map(lessons.map((lesson) => [lesson.id, lesson]));

it("each lesson's current edition is archived, and is the same in all languages", () => {
	const missing = lessons.filter(
		(lesson) => !savedEditions(lesson.id).some(({ name }) => name === editionName(lesson))
	);
	expect(
		missing.map(({ id, language }) => `${id}/${language}`),
		'Run `npm run fix`, and commit what it adds'
	).toEqual([]);
	for (const lesson of lessons) expect(editionName(lesson), lesson.id).toBe(editionName(byId.get(lesson.id)!));
});

it('each archived edition can be restored, regardless of the current lesson', () => {
	const ids = [...editionFiles().keys()].map((name) => name.replace('.jsonl', ''));
	expect(
		ids.filter((id) => !byId.has(id)),
		"Work in a lesson that's gone can't be graded"
	).toEqual([]);
	const kept = ids.flatMap((id) => savedEditions(id).map((one) => ({ id, ...one })));
	for (const { id, edition } of kept)
		for (const today of [byId.get(id)!, lessons[0]!])
			expect(editionOf(restoreLesson(edition, today)), id).toEqual(edition);
	console.log(`${kept.length} editions of ${ids.length} lessons`);
	expect(kept.filter(({ release }) => release === '0.3.0')).toHaveLength(55);
});
