import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readProgressFile } from '../../../../src/classroom/progress/progress-file.ts';
import { findLessons } from '../../../../src/site/find-lessons.ts';
import { courseLesson } from '../../../course/course.ts';

// Progress from Swarmlab 0.1.0, with every lesson finished up to its last step. None of it may be lost.
const FILE = new URL('../../../support/data/progress.json', import.meta.url);

test("progress saved by version 0.1.0 still maps to the lessons' steps and questions", () => {
	const progress = readProgressFile(readFileSync(FILE, 'utf8')) ?? {};
	const { files } = findLessons(['lessons']);
	const lessons = new Map(files.map(courseLesson).map((lesson) => [lesson.id, lesson]));
	let steps = 0;
	for (const [id, { step, done, answers }] of Object.entries(progress)) {
		const known = lessons.get(id)?.steps ?? [];
		const ids = known.map((one) => one.id);
		expect(ids, id).toEqual(expect.arrayContaining([step, ...done]));
		const asked = known
			.filter(({ blocks }) => blocks.some(({ type }) => type === 'predict'))
			.map((one) => `${one.id}/predict`);
		expect(asked, id).toEqual(expect.arrayContaining(Object.keys(answers)));
		steps += done.length + 1;
	}
	console.log(`${steps} steps of ${Object.keys(progress).length} lessons`);
	expect(steps).toBeGreaterThan(100);
});
