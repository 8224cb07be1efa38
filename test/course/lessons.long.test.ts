// Plays the essay, and all lessons after the first, or those in LESSON. incidents/incidents.long.test.ts plays the incidents.
import { expect, test } from 'vitest';
import { CHECK_IDS, sumOf } from '../../src/cli/lessons/checks.ts';
import { testLanguages } from '../../src/cli/lessons/test.ts';
import { named } from './chosen.ts';
import { COURSE, courseLesson } from './course.ts';
import { FIRST_LESSON, GUIDED_IDS, playLessons } from './play-lessons.ts';

const essays = COURSE.essays.filter(({ id }) => named?.includes(id) ?? true);
const lessons = GUIDED_IDS.filter((id) => named?.includes(id) ?? id !== FIRST_LESSON);
const reports = lessons.length > 0 ? playLessons(lessons) : [];

if (essays.length > 0)
	test("the essay's figures give the results that it states, with every setting", () => {
		const own = testLanguages(essays.map(courseLesson), { seeds: 1 });
		reports.push(...own);
		expect(own.flatMap(({ problems }) => problems)).toEqual([]);
		expect(own[0]!.results.length).toBeGreaterThan(0);
	});

if (!named)
	test('every kind of check in `lesson test` has run', () => {
		const tally = sumOf(reports.map((report) => report.tally));
		// Only the first lesson is played without each of its commands.
		expect(CHECK_IDS.filter((id) => tally[id] === 0)).toEqual(['CI-12']);
	});
