// Tests what is specific to projects: attempts in other variants, and grading in the learner's variant.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writePlan, type ClassPlan } from '../../../src/classroom/class-plan.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { testLanguages } from '../../../src/cli/lessons/test.ts';
import { chooseEdition } from '../../../src/core/grading/choose-edition.ts';
import { editionName, editionOf } from '../../../src/core/grading/edition.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { checksOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { handedIn, Typist } from '../../support/typist.ts';
import { byTier } from '../../support/tiers.ts';
import { COURSE, courseLesson } from '../course.ts';

const languages = COURSE.files.filter(({ id }) => id === 'ship-project').map(courseLesson);
const project = languages[0]!;
const PLAN: ClassPlan = { name: 'Operations', lessons: [project.id], size: 100, due: Date.UTC(2027, 0, 8) };
/** How many steps to play. The last two are slow, and lessons.long.test.ts plays them anyway, so only a full run includes them. */
const STEPS = byTier(3, project.steps.length);

test.each(byTier([2], [2, 3, 4]))(
	'variant %i accepts each solution, and refuses each wrong attempt',
	(seed) => {
		const variants = languages.map((lesson) => variantOf({ ...lesson, steps: lesson.steps.slice(0, STEPS) }, seed));
		const reports = testLanguages(variants, { seeds: 0 });
		const { wrongs, alternatives } = reports[0]!;
		console.log(`variant ${seed}: ${wrongs} wrong attempts, ${alternatives} other solutions`);
		expect(reports.flatMap(({ problems }) => problems)).toEqual([]);
		expect(wrongs).toBeGreaterThanOrEqual(8);
	},
	600_000
);

test("a neighbour's solution doesn't pass, even in a folder of the same name", () => {
	const folderOf = ({ cluster }: Lesson): string => cluster.files![0]!.path;
	const others = Array.from({ length: 20 }, (_, i) => variantOf(project, i + 2));
	const play = new LessonPlay(others.find((other) => folderOf(other) === folderOf(project))!);
	play.begin();
	expect(play.attempt(project.steps[0]!.solutions[0]!).filter(({ result }) => result.code !== 0)).toEqual([]);
	expect(play.untilDone('here')).toBe(false);
});

test("work is graded in the learner's variant, and claimed steps give no points", async () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-project-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	const steps = byTier(1, STEPS);
	const bensSteps = byTier(0, 1);
	const anas = new Typist(project, PLAN, 'Ana').solve(0, steps).kept;
	const bens = { ...new Typist(project, PLAN, 'Ben').solve(0, bensSteps).kept, done: anas.done };
	expect(bens.recording.cluster.files).not.toEqual(anas.recording.cluster.files);
	writeFileSync(join(folder, 'ana.json'), handedIn(PLAN, 'Ana', [anas]));
	writeFileSync(join(folder, 'ben.json'), handedIn(PLAN, 'Ben', [bens], { id: '00be11' }));
	const { stdout } = await swarmlab('grade', folder, '--assignment', `https://example.org/#/class/${writePlan(PLAN)}`);
	expect(stdout).toMatch(new RegExp(`^Verified +${2 * steps} of 10 +Ana`, 'm'));
	expect(stdout).toMatch(new RegExp(`^(?!Verified).* ${2 * bensSteps} of 10 +Ben`, 'm'));
}, 600_000);

test('an attempt keeps its variant after the author has changed the lists', () => {
	const { kept, lesson } = new Typist(project, PLAN, 'Ana');
	const today = { ...project, project: { variants: [['8410', '8999']] } };
	expect(editionName(today)).not.toBe(kept.edition);
	const { fitting } = chooseEdition(
		today,
		[{ version: 1, name: editionName(project), edition: editionOf(project) }],
		kept
	);
	expect(fitting[0]!.steps.map(checksOf)).toEqual(lesson.steps.map(checksOf));
});
