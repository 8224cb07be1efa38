import { expect, test } from 'vitest';
import { testLanguages } from '../../../src/cli/lessons/test.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import type { Step } from '../../../src/core/lesson/lesson-types.ts';
import { byTier } from '../../support/tiers.ts';
import { COURSE, courseLesson } from '../course.ts';

const languages = COURSE.files.filter(({ id }) => id === 'live-project').map(courseLesson);
/** Keeps only the first step and solution, except in a full run. lessons.long.test.ts already plays the whole project. */
const sampled = (steps: Step[]): Step[] =>
	byTier(
		steps.slice(0, 1).map((step) => ({ ...step, solutions: step.solutions.slice(0, 1) })),
		steps
	);

test.each(byTier([2], [2, 3, 4]))(
	'variant %i accepts each solution, and refuses each wrong attempt',
	(seed) => {
		const reports = testLanguages(
			languages.map((lesson) => variantOf({ ...lesson, steps: sampled(lesson.steps) }, seed)),
			{ seeds: 0 }
		);
		const { wrongs, alternatives } = reports[0]!;
		console.log(`variant ${seed}: ${wrongs} wrong attempts, ${alternatives} other solutions`);
		expect(reports.flatMap(({ problems }) => problems)).toEqual([]);
		expect(wrongs).toBeGreaterThanOrEqual(byTier(6, 23));
	},
	900_000
);
