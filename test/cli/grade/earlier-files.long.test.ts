// Grades the hand-ins and classes of earlier versions, after the course or the teacher has changed something.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { assignmentOf, readPlan, withoutHomework, writePlan } from '../../../src/classroom/class-plan.ts';
import { entriesOfClass } from '../../../src/classroom/table/browser-entries.ts';
import { reportKey } from '../../../src/classroom/uploads/report-keys.ts';
import { handInReports } from '../../../src/classroom/uploads/seat-report.ts';
import { ClassFile } from '../../../src/cli/class/class-file.ts';
import { Classroom } from '../../../src/cli/class/classroom.ts';
import { markTexts as t } from '../../../src/languages/en/class/marks.ts';
import { copyClass, grade, type Row } from '../../stored/grading.ts';
import { Release } from '../../stored/releases.ts';
import { asAnUpdate, rewriteFirstLesson } from '../../stored/rewritten-lesson.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const RELEASE = new Release('1.7.0');
const PLAN = readPlan(RELEASE.link('homework').replace('#/class/', ''))!;
const report = handInReports(RELEASE.read('hand-in/from-home.json'))[0]!;
const DROPPED = { key: reportKey(report), report };

const open = (path: string): Classroom => new Classroom(new ClassFile(path), new Map());
const rowOf = (rows: readonly Row[], name: string): Row => rows.find((row) => row.name === name)!;

it("gives the same points after a lesson has been rewritten, but not for a teacher's own lesson with its ID", async () => {
	const release = new Release('0.3.0');
	const lessons = temporaryFolder();
	rewriteFirstLesson(lessons);
	const marks = async (...argv: string[]): Promise<unknown[]> => {
		const { rows } = await grade('--assignment', release.link('class'), ...argv);
		return rows.map(({ name, verdict, points }) => [name, verdict, points]);
	};
	const updated = await asAnUpdate(lessons, () => marks('--lessons', lessons, release.path('hand-in')));
	expect(updated).toEqual(await marks(release.path('hand-in')));
	expect(await marks('--lessons', lessons, release.path('hand-in/complete.json'))).toEqual([
		['Ana Lima', expect.any(String), 10]
	]);
});

it('gives the reasons for lost points: a solution, a skipped step, and a late file', async () => {
	const first = await grade(copyClass(RELEASE), RELEASE.path('hand-in'));
	for (const text of [first.stdout, rowOf(first.rows, 'Learner C').findings])
		expect(text).toContain(t.losses.assisted('', 1, 10).slice(1));
	const { rows } = await grade(copyClass(new Release('1.14.0')), '--assignment', 'Week 1');
	expect(rowOf(rows, 'Learner A').changes).toBe(`${t.changes.confirmed} Best work counts`);
	expect(rowOf(rows, 'Learner B').findings).toMatch(/saw the solution of 1 step.* skipped 1 step/);
	expect(rowOf(rows, 'Learner C').findings).toContain(t.findings.late);
});

it('uses the dropped files, the corrections and the last form of earlier homework', async () => {
	const path = copyClass(RELEASE);
	const room = open(path);
	const of = `seat ${[...room.file.seats.keys()].at(-1)!}`;
	const corrections = { 'class a\nhomework 1': { verdict: 'verified', points: 7, note: 'Explained it', of } };
	room.saveEntries([DROPPED, { key: `decision ${of}`, of, decision: { corrections } }]);
	room.setPlan(writePlan({ ...PLAN, homework: PLAN.homework!.slice(0, 2) }));
	room.setPlan(writePlan({ ...PLAN, title: 'Homework 2' }));
	expect(rowOf((await grade(path)).rows, 'Learner A')).toMatchObject({ verdict: t.verdicts.absent });
	const { rows, stdout } = await grade(path, '--assignment', 'Homework 1');
	expect(rowOf(rows, 'Learner A')).toMatchObject({ points: 10, of: 20 });
	expect(rowOf(rows, 'Learner C')).toMatchObject({ points: 7, of: 20 });
	expect(stdout).toContain('Explained it');
	room.setPlan(writePlan(withoutHomework(PLAN)));
	const withoutFiles = (all: Row[]): Row[] => all.map(({ file: _, ...row }) => row);
	expect(withoutFiles((await grade(path, RELEASE.path('hand-in'))).rows)).toEqual(withoutFiles(rows));
});

it("finds homework that ended in 1.7.0 in its hand-ins, and prefers the teacher's browser's version of it", () => {
	const path = copyClass(RELEASE);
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
	'names a missing %s, and leaves the points empty',
	async (part) => {
		const path = copyClass(new Release('1.5.0'));
		const folder = `${path}.hand-ins`;
		const inside = part === 'folder' ? '' : `/${readdirSync(folder).sort().at(-1)!}`;
		if (part === 'end of a file') writeFileSync(folder + inside, readFileSync(folder + inside).subarray(0, -50));
		else rmSync(folder + inside, { recursive: true });
		const findings = t.findings.lost(`swarmlab-class.jsonl.hand-ins${inside}`);
		const { rows, stdout } = await grade(path);
		expect(rows).toMatchObject([{ name: 'Learner A', verdict: t.verdicts.ungraded, points: '', findings }]);
		expect(stdout).toContain(findings);
	}
);

it('goes by the student numbers of a roster that was added later', async () => {
	const file = new ClassFile(copyClass(new Release('1.21.0')));
	file.putEntry({ key: 'names', names: ['Learner Alpha', 'Learner Z'], numbers: ['S0001', '0026'] });
	file.close();
	const { rows } = await grade(file.path);
	expect(rows.filter(({ name }) => /^Learner [AZ]/.test(name))).toMatchObject([
		{ name: 'Learner Alpha', number: 'S0001', points: 10, status: 'Graded' },
		{ name: 'Learner Z', number: "'0026", points: 0, status: 'Missing' }
	]);
});
