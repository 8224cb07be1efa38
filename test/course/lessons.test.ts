// Plays the first lesson and the lessons based on published articles. lessons.long.test.ts plays the others.
import { expect, test } from 'vitest';
import { CHECK_IDS, sumOf } from '../../src/cli/lessons/checks.ts';
import { testLanguages } from '../../src/cli/lessons/test.ts';
import { COMPLETE_LANGUAGES } from '../../src/core/locale/languages.ts';
import { COURSE, courseLesson } from './course.ts';
import { isIncident } from './guided.ts';
import { GUIDED_IDS, isQuickLesson, playLessons } from './play-lessons.ts';

test('every lesson exists in both languages and is listed in the course', () => {
	expect(GUIDED_IDS.length).toBeGreaterThan(0);
	for (const id of GUIDED_IDS)
		expect(COURSE.files.filter((file) => file.id === id).map(({ language }) => language)).toEqual(
			expect.arrayContaining(COMPLETE_LANGUAGES)
		);
	const listed = COURSE.course.chapters.flatMap(({ lessons }) => lessons).filter((id) => !isIncident({ id }));
	expect(listed.sort()).toEqual(GUIDED_IDS.toSorted());
});

const reports = playLessons(GUIDED_IDS.filter(isQuickLesson));

// own-test.long.test.ts tests the essay's other figures.
test('the essay is valid, and its quorum figure passes its checks', () => {
	const own = testLanguages(COURSE.essays.map(courseLesson), { seeds: 0, figures: ['quorum'] });
	reports.push(...own);
	expect(own.flatMap(({ problems }) => problems)).toEqual([]);
});

test('every kind of check in `lesson test` has run', () => {
	const tally = sumOf(reports.map((report) => report.tally));
	expect(CHECK_IDS.filter((id) => tally[id] === 0)).toEqual([]);
});
