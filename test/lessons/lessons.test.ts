// The first lesson, and those of the five articles. lessons.long.test.ts plays the others.
import { expect, test } from 'vitest';
import { CHECK_IDS, sumOf } from '../../src/cli/lessons/checks.ts';
import { testLanguages } from '../../src/cli/lessons/test.ts';
import { LANGUAGES } from '../../src/core/locale/languages.ts';
import { COURSE, courseLesson } from './course.ts';
import { isIncident } from './guided.ts';
import { GUIDED_IDS, isQuickLesson, playLessons } from './play-lessons.ts';

test('there are lessons, each in both languages and in the course', () => {
	expect(GUIDED_IDS.length).toBeGreaterThan(0);
	for (const id of GUIDED_IDS)
		expect(COURSE.files.filter((file) => file.id === id).map(({ language }) => language)).toEqual(LANGUAGES);
	const listed = COURSE.course.chapters.flatMap(({ lessons }) => lessons).filter((id) => !isIncident({ id }));
	expect(listed.sort()).toEqual(GUIDED_IDS.toSorted());
});

const reports = playLessons(GUIDED_IDS.filter(isQuickLesson));

// Its other figures are in essay.long.test.ts.
test('the essay has no mistakes, and its figure about quorum holds', () => {
	const own = testLanguages(COURSE.essays.map(courseLesson), { seeds: 0, figures: ['quorum'] });
	reports.push(...own);
	expect(own.flatMap(({ problems }) => problems)).toEqual([]);
});

test('each check of `lesson test` was tried', () => {
	const tally = sumOf(reports.map((report) => report.tally));
	expect(CHECK_IDS.filter((id) => tally[id] === 0)).toEqual([]);
});
