// Opens the class links, hand-ins and class file of 1.14.0. `browser/saved-work/promises-1.14.0` has the class page.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { assignmentOf, readPlan, writePlan } from '../../src/classroom/class-plan.ts';
import { assignedSeed } from '../../src/core/grading/assignment.ts';
import { markTexts as t } from '../../src/languages/en/class/marks.ts';
import { EXPECTED, fixture, LINKS } from './fixtures-1.14.0.ts';
import { copyClass, grade } from './stored-class.ts';

const NAMES = ['fresh', 'renamed'] as const;
const { class5 } = EXPECTED;
const ENDED = ['--assignment', class5.ended];

it.each(NAMES)('the class link "%s" has its name, title, lessons and variant', (name) => {
	const { labels, lessons, learner, seed } = EXPECTED.homework;
	const plan = readPlan(LINKS[name].replace('#/class/', ''))!;
	const assignment = assignmentOf(plan)!;
	expect([assignment.class, assignment.title]).toEqual(labels[name]);
	expect(assignment.lessons).toEqual(lessons);
	expect(assignedSeed(assignment, learner, lessons[0]!)).toBe(seed);
	expect(`#/class/${writePlan(plan)}`).toBe(LINKS[name]);
});

it.each(NAMES)(
	'work earns its points although an assisted attempt was saved last, with the link "%s"',
	async (name) => {
		expect((await grade(fixture('hand-in'), '--assignment', LINKS[name])).marks).toMatchObject(EXPECTED.handIn.marks);
	}
);

it("the class's file has its current and its ended homework, the teacher's note, and reasons for lost points", async () => {
	const path = copyClass(fixture('class-5'));
	expect((await grade(path)).marks).toMatchObject(class5.current);
	const { marks, stdout } = await grade(path, ...ENDED);
	expect(stdout).toMatch(new RegExp(`^${class5.name}: ${class5.ended},`));
	expect(marks).toMatchObject(class5.marks);
	expect(marks['Learner A']!['changes']).toBe(`${t.changes.confirmed} ${class5.note}`);
	expect(marks['Learner B']!['findings']).toMatch(/saw the solution of 1 step.* skipped 1 step/);
	expect(marks['Learner C']!['findings']).toContain(t.findings.late);
});

it('the learner who started again at home has the same points without the teacher', async () => {
	const path = copyClass(fixture('class-5'));
	writeFileSync(path, readFileSync(path, 'utf8').replace(/^\{"key":"decision .*\n/gm, ''));
	const { marks } = await grade(path, ...ENDED);
	expect(marks).toMatchObject(class5.marks);
	expect(marks['Learner A']!['changes']).toBeUndefined();
});

it('without the folder of hand-ins, their points are empty, and dropped files keep theirs', async () => {
	const path = copyClass(fixture('class-5'));
	rmSync(`${path}.hand-ins`, { recursive: true });
	expect((await grade(path, ...ENDED)).marks).toMatchObject(class5.withoutFolder);
});
