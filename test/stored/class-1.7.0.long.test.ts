// Opens the class links, hand-ins and class files of 1.7.0, and goes on teaching with them.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
	assignmentOf,
	lessonsOf,
	readPlan,
	relabel,
	withoutHomework,
	writePlan
} from '../../src/classroom/class-plan.ts';
import { entriesOfClass } from '../../src/classroom/table/browser-entries.ts';
import { reportKey } from '../../src/classroom/uploads/report-keys.ts';
import { handInReports } from '../../src/classroom/uploads/seat-report.ts';
import { ClassFile } from '../../src/cli/class/class-file.ts';
import { Classroom } from '../../src/cli/class/classroom.ts';
import { assignedSeed } from '../../src/core/grading/assignment.ts';
import { markTexts as t } from '../../src/languages/en/class/marks.ts';
import { EXPECTED, fixture, LINKS, readFixture } from './fixtures-1.7.0.ts';
import { copyClass, grade } from './stored-class.ts';

const PLAN = readPlan(LINKS.homework.replace('#/class/', ''))!;
const report = handInReports(readFixture('hand-in/from-home.json'))[0]!;
const DROPPED = { key: reportKey(report), report };

const copyOf = (name: string): string => copyClass(fixture(name));
const open = (path: string): Classroom => new Classroom(new ClassFile(path), new Map());

it.each(['homework', 'fromHome'] as const)('the class link "%s" has its homework and variant', (name) => {
	const { dueUTC, learner, seed, marks: _, ...homework } = EXPECTED.homework;
	const plan = readPlan(LINKS[name].replace('#/class/', ''))!;
	expect(assignmentOf(plan)).toEqual({ ...homework, due: Date.parse(`${dueUTC}Z`) });
	expect(assignedSeed(assignmentOf(plan)!, learner, homework.lessons[0]!)).toBe(seed);
	expect(lessonsOf(plan)).toEqual([...(name === 'homework' ? homework.taught : []), ...homework.lessons]);
	expect(`#/class/${writePlan(plan)}`).toBe(LINKS[name]);
});

it('a newer, empty file costs no points', async () => {
	expect((await grade(fixture('hand-in'))).marks).toMatchObject(EXPECTED.homework.marks);
});

it.each([
	['class-3', EXPECTED.class3.marks],
	['class-4', EXPECTED.class4.marks]
])('%s keeps its secret and marks, also once it is renamed and its homework has ended', async (name, expected) => {
	const path = copyOf(name);
	const { id, secret, plan } = JSON.parse(readFileSync(path, 'utf8').split('\n')[0]!);
	const { marks } = await grade(path);
	expect(marks).toMatchObject(expected);
	const renamed = relabel(readPlan(plan)!, { name: 'Other name', title: 'Other title' });
	for (const next of [renamed, withoutHomework(renamed)]) open(path).setPlan(writePlan(next));
	expect(open(path).file.head).toMatchObject({ id, secret, version: 7 });
	expect(await grade(path)).toMatchObject({ marks, stdout: expect.stringMatching(/^Other name: Other title/) });
});

it("files from home join their learner's row, and a solution is given as the reason for lost points", async () => {
	const { marks, stdout } = await grade(copyOf('class-4'), fixture('hand-in'));
	expect(marks).toMatchObject(EXPECTED.class4.withFilesFromHome);
	for (const text of [stdout, marks['Learner C']!['findings']])
		expect(text).toContain(t.losses.assisted('', 1, 10).slice(1));
});

it('grade uses the dropped files, the corrections and the last form of earlier homework', async () => {
	const path = copyOf('class-4');
	const room = open(path);
	const of = `seat ${[...room.file.seats.keys()].at(-1)!}`;
	const corrections = { 'class a\nhomework 1': { verdict: 'verified', points: 7, note: 'Explained it', of } };
	room.saveEntries([DROPPED, { key: `decision ${of}`, of, decision: { corrections } }]);
	room.setPlan(writePlan({ ...PLAN, homework: PLAN.homework!.slice(0, 2) }));
	room.setPlan(writePlan({ ...PLAN, title: 'Homework 2' }));
	expect((await grade(path)).marks['Learner A']).toMatchObject({ verdict: t.verdicts.absent });
	const { marks, stdout } = await grade(path, '--assignment', 'Homework 1');
	expect(marks).toMatchObject({ 'Learner A': { points: 10, of: 20 }, 'Learner C': { points: 7, of: 20 } });
	expect(stdout).toContain('Explained it');
	room.setPlan(writePlan(withoutHomework(PLAN)));
	expect((await grade(path, fixture('hand-in'))).marks).toEqual(marks);
});

it("finds homework that ended in 1.7.0 in its hand-ins, and prefers the teacher's browser's version of it", () => {
	const path = copyOf('class-4');
	writeFileSync(path, readFileSync(path, 'utf8').replace(/"plan":".*?"/, '"plan":"v=2&name=Class+A&end"'));
	const room = open(path);
	expect(room.results('').earlier.map(readPlan)).toMatchObject([PLAN]);
	const [own, foreign] = [writePlan({ ...PLAN, due: 60_000 }), { ...PLAN, name: 'Class Z' }];
	const stranger = { ...report, name: 'Learner Z', class: foreign.name, assignment: assignmentOf(foreign)! };
	const inBrowser = [DROPPED, { key: 'z', report: stranger }, { key: 'earlier', earlier: [writePlan(foreign), own] }];
	room.saveEntries(entriesOfClass(inBrowser, room.results(''), [...room.file.seats.values()], 'Class A'));
	expect(open(path).table('').keys).toEqual([DROPPED.key, 'earlier']);
	expect(open(path).results('').earlier).toEqual([own]);
});

it.each(['folder', 'earlier file', 'end of a file'])(
	'a missing %s is named, and leaves the points empty',
	async (part) => {
		const path = copyOf('class-3');
		const folder = `${path}.hand-ins`;
		const inside = part === 'folder' ? '' : `/${readdirSync(folder).sort().at(-1)!}`;
		if (part === 'end of a file') writeFileSync(folder + inside, readFileSync(folder + inside).subarray(0, -50));
		else rmSync(folder + inside, { recursive: true });
		const findings = t.findings.lost(`swarmlab-class.jsonl.hand-ins${inside}`);
		const { marks, stdout } = await grade(path);
		expect(marks).toMatchObject({ 'Learner A': { verdict: t.verdicts.ungraded, points: '', findings } });
		expect(stdout).toContain(findings);
	}
);
