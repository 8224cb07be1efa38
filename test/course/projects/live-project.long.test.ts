import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writePlan, type ClassPlan } from '../../../src/classroom/class-plan.ts';
import { testLanguages } from '../../../src/cli/lessons/test.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import type { Step } from '../../../src/core/lesson/lesson-types.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { handedIn, Typist } from '../../support/typist.ts';
import { byTier, IS_FULL } from '../../support/tiers.ts';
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

// Only a full run needs this test, because ship-project.long.test.ts also covers the grading of variants.
if (IS_FULL)
	test('typed work is graded in the variant of its assignment', async () => {
		const folder = mkdtempSync(join(tmpdir(), 'swarmlab-project-'));
		onTestFinished(() => rmSync(folder, { recursive: true }));
		const plan: ClassPlan = { name: 'Operations', lessons: ['live-project'], size: 100, due: Date.UTC(2027, 0, 8) };
		const { kept } = new Typist(languages[0]!, plan, 'Ana').solve(0, 3);
		writeFileSync(join(folder, 'ana.json'), handedIn(plan, 'Ana', [kept]));
		const { stdout } = await swarmlab(
			'grade',
			folder,
			'--assignment',
			`https://example.org/#/class/${writePlan(plan)}`
		);
		expect(stdout).toMatch(/^Verified +10 of 10 +Ana/m);
	}, 600_000);
