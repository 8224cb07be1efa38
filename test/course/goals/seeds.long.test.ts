import { expect, test } from 'vitest';
import { newReport } from '../../../src/cli/lessons/report.ts';
import { playSeed } from '../../../src/cli/lessons/test.ts';
import { SOURCE_LANGUAGE } from '../../../src/core/locale/languages.ts';
import { chosen } from '../chosen.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';
import { byTier } from '../../support/tiers.ts';

/** The number of seeds per lesson. `swarmlab lesson test` uses 32, which would take too long here. */
const SEEDS = Number(process.env['SEEDS'] ?? byTier(2, 8));

const { files } = guidedLessons();
const lessons = files
	.filter(({ language }) => language === SOURCE_LANGUAGE)
	.map(courseLesson)
	.filter(({ seedFixed }) => !seedFixed);

test(`${lessons.length} lessons are meant to work with any seed`, () => expect(lessons.length).toBeGreaterThan(0));

test.for(chosen(lessons))(`$id can be solved with the seeds up to ${SEEDS}`, (lesson) => {
	const report = newReport(lesson);
	for (let seed = 2; seed <= SEEDS; seed++) if (seed !== lesson.seed) playSeed(lesson, seed, report);
	expect(report.problems).toEqual([]);
	expect(report.commands).toBeGreaterThan(0);
});
