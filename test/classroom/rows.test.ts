import { csvParse } from 'd3';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { classCsv } from '../../src/classroom/table/csv.ts';
import { correct, merge, setRemoved, split, type Change, type Decision } from '../../src/classroom/table/decisions.ts';
import { importFiles } from '../../src/app/class/teacher/import-files.ts';
import type { Listed } from '../../src/classroom/table/entries.ts';
import { markAll } from '../../src/classroom/table/marking.ts';
import { reportKey } from '../../src/classroom/uploads/report-keys.ts';
import type { Report } from '../../src/classroom/uploads/report.ts';
import { labelOf, rowsOf } from '../../src/classroom/table/rows.ts';
import { statusOf } from '../../src/classroom/table/status.ts';
import { signedFile } from '../../src/classroom/progress/checksum.ts';
import { writeCode } from '../../src/classroom/progress/code.ts';
import { classTexts as t } from '../../src/languages/en/class.ts';

const WEEK = { class: 'Networks', title: 'Week 3', due: 99, lessons: ['one'] };
const LESSONS = [{ id: 'one', title: 'One', steps: [{ id: 'a', title: 'A' }] }];
const STEPS = new Map([['one', [['a']]]]);
const PROGRESS = { one: { step: 'a', done: ['a'], assisted: [], answers: {} } };

const file = (name: string, id: string, more: Partial<Report> = {}): Report => ({
	source: 'p.json',
	id,
	name,
	class: '',
	savedAt: 1,
	lessons: PROGRESS,
	state: 'intact',
	checksum: id,
	unknown: 0,
	assignment: WEEK,
	...more
});
const labelsOf = (...reports: Report[]): string[] => rowsOf({ reports }, WEEK).rows.map(labelOf);

function tableOf(reports: Report[]) {
	const decisions = new Map<string, Decision>();
	const now = () => rowsOf({ reports }, WEEK, decisions);
	const replayed = () => ({ one: { done: ['a'], assisted: [], doubts: [], rhythm: [] } });
	return {
		now,
		decisions,
		decide: (change: Change) => change(decisions).forEach(([key, one]) => decisions.set(key, one)),
		statuses: () => markAll(WEEK, LESSONS, now().rows, replayed).map((one) => statusOf(one, true)),
		csv: (absent: Listed[] = []) => [
			...csvParse(classCsv(markAll(WEEK, LESSONS, now().rows, replayed), LESSONS, '', t, true, [], absent).slice(1))
		]
	};
}

it("the CSV ends with each row's status and lateness, and has a row for everybody on the roster", () => {
	const files = [file('Ana', 'a'), file('Ben', 'b', { savedAt: WEEK.due + 1 }), file('Cleo', 'c', { state: 'edited' })];
	const rows = tableOf(files).csv([{ name: '=Dan' }]);
	expect(Object.keys(rows[0]!).slice(-2)).toEqual(['Status', 'Late']);
	expect(rows.map(({ Learner, Points, Status, Late }) => [Learner, Points, Status, Late].join())).toEqual([
		'Ana,10,Graded,no',
		'Ben,10,Graded,yes',
		'Cleo,0,Needs a look,no',
		"'=Dan,0,Missing,"
	]);
});

it('two learners with the same name get two flagged rows, and one learner on two computers gets one row', () => {
	const question = { Points: '10', Findings: t.marks.findings.namesake('Li Na') };
	expect(tableOf([file('Li Na', 'a'), file('Li Na', 'b')]).csv()).toMatchObject([question, question]);
	const lessons = { one: { ...PROGRESS.one, reached: { a: 1_798_513_914_635 } } };
	expect(labelsOf(file('Li Na', 'a', { lessons }), file('li  na', 'b', { lessons }))).toEqual(['Li Na']);
});

it("a student number identifies a learner, but a mistyped one doesn't replace another learner's row", () => {
	const li = file('Li Na', 'a', { number: '17' });
	expect(tableOf([li, file('Li Na', 'b', { number: '007' })]).csv()).toMatchObject([
		{ 'Student number': '17', Findings: '' },
		{ 'Student number': "'007", Findings: '' }
	]);
	expect(labelsOf(li, file('Nina Li', 'b', { number: '17', savedAt: 0 }))).toEqual(['Li Na (17)']);
	expect(labelsOf(li, file('Ben', 'b', { number: '17' }))).toEqual(['Li Na (17)', 'Ben (17)']);
});

it.each(['week_3_files/NAME.json', 'hw_1_2_NAME.json', 'NAME_2027_11_12_final.json', 'submission_1/NAME.json'])(
	"%s isn't mistaken for a learning platform's path",
	(path) => {
		const names = ['Ana', 'Ben'];
		expect(labelsOf(...names.map((name) => file(name, name, { source: path.replace('NAME', name) })))).toEqual(names);
	}
);

it("one learner's files in two of the teacher's folders aren't two accounts", () => {
	expect(labelsOf(...[3, 4].map((n) => file('Ana', 'a', { source: `week_${n}_files/p.json` })))).toEqual(['Ana']);
});

it("a teacher's correction survives a newer file, and only applies to its assignment", () => {
	const reports = [file('Ana', 'a', { state: 'edited' })];
	const { now, decide, csv, decisions } = tableOf(reports);
	const { changes } = t.marks;
	decide(correct(now().rows[0]!, WEEK, { verdict: 'verified', note: '' }));
	expect(csv()).toMatchObject([
		{ Verdict: 'Verified', Points: '10', [t.marks.csv.changes]: `${changes.verdict('Forged')} ${changes.points(0)}` }
	]);
	decide(correct(now().rows[0]!, WEEK, { verdict: 'verified', points: 7.5, note: 'Late' }));
	reports.push(file('Ana', 'a', { savedAt: 2 }));
	expect(csv()).toMatchObject([
		{ Points: '7.5', [t.marks.csv.changes]: `${changes.points(10)} ${changes.newFile} Late` }
	]);
	expect(rowsOf({ reports }, { ...WEEK, title: 'Week 4' }, decisions).rows[0]!.correction).toBeUndefined();
	decide(correct(now().rows[0]!, WEEK, undefined));
	expect(csv()).toEqual(tableOf(reports).csv());
});

it('rows can be merged, split, removed and put back', () => {
	const [ana, nickname] = [file('Ana', 'a', { savedAt: 2 }), file('Nana', 'b')];
	const { now, decide, csv } = tableOf([ana, nickname]);
	const shown = (): string[] => csv().map((row) => `${row['Learner']}: ${row[t.marks.csv.changes]}`);
	const { merged, split: apart } = t.marks.changes;
	decide(merge(now().rows[1]!, now().rows[0]!));
	expect(shown()).toEqual([`Ana: ${merged}`]);
	decide(split(now().rows[0]!, nickname));
	decide(setRemoved(now().rows[0]!, true));
	expect(shown()).toEqual([`Nana: ${apart}`]);
	decide(setRemoved(now().removed[0]!, false));
	expect(shown()).toEqual([`Ana: ${apart}`, `Nana: ${apart}`]);
	// The key must never change, because the teacher's decisions about a report are stored under it.
	expect(reportKey(ana)).toMatchInlineSnapshot(`"809a0c823e62fdc18985"`);
});

it('no control character reaches the CSV, or hides a formula', () => {
	const [row] = tableOf([
		file('\0=Ana\x1b[2J\u202e', 'a', { class: 'A\x85B', source: 'p\x07.json', number: '1\b2' })
	]).csv();
	expect(row).toMatchObject({ Learner: "'=Ana [2J", Class: 'A B', File: 'p .json', 'Student number': "'1 2" });
});

const dropped = (content: Uint8Array | string) =>
	importFiles([{ path: 'a', file: new File([Buffer.from(content)], 'a') }], STEPS);
const SAVED = Buffer.from(signedFile(PROGRESS, { learner: { id: 'a', name: 'Ana' } }));

it.each([
	['Müller', Buffer.from('Müller')],
	['Müller', Buffer.from('M\x81ller', 'latin1')],
	['Grüße', Buffer.from('Gr\x81\xe1e', 'latin1')],
	['王小明', Buffer.from('cdf5d0a1c3f7', 'hex')]
])("reads %s in a zip file that doesn't name its encoding", async (name, bytes) => {
	const room = '#'.repeat(bytes.length);
	const zip = Buffer.from(zipSync({ [room]: SAVED })).toString('latin1');
	const { reports } = await dropped(Buffer.from(zip.replaceAll(room, bytes.toString('latin1')), 'latin1'));
	expect(reports).toMatchObject([{ source: name }]);
});

it("a damaged file in a zip file, or a cut code in a chat, doesn't stop the others", async () => {
	const zip = zipSync({ 'a.json': SAVED, 'b.json': SAVED }).fill(0xff, 36, 46);
	expect(await dropped(zip)).toMatchObject({ reports: [{ source: 'b.json' }], refused: [{ source: 'a.json' }] });
	const code = writeCode(PROGRESS, { learner: { id: '00000a', name: 'Ana' } }, STEPS);
	expect(await dropped(`${code}\n${code.slice(0, -3)}`)).toMatchObject({
		reports: [{ name: 'Ana' }],
		refused: [{ why: 'badCode' }]
	});
});

it('a row is graded, missing or needs a look, and is graded once the teacher has confirmed it', () => {
	const { assignment: _, ...live } = file('Ben', 'b', { seat: 's', state: 'no checksum' });
	const table = tableOf([
		live,
		file('Ana', 'a'),
		file('Cleo', 'c', { state: 'edited' }),
		file('Li Na', 'd'),
		file('Li Na', 'e')
	]);
	expect(table.statuses()).toEqual(['missing', 'graded', 'look', 'look', 'look']);
	const [ben, , cleo, li] = table.now().rows;
	table.decide(correct(ben!, WEEK, { verdict: 'absent', points: 5, note: '' }));
	table.decide(correct(cleo!, WEEK, { verdict: 'forged', note: '' }));
	table.decide(correct(li!, WEEK, { verdict: 'verified', note: '' }));
	expect(table.statuses()).toEqual(['graded', 'graded', 'graded', 'graded', 'look']);
});

it('a row has no status while it is being graded, and needs a look if its replay never ends', () => {
	const { rows } = rowsOf({ reports: [file('Ana', 'a')] }, WEEK);
	const [waiting] = markAll(WEEK, LESSONS, rows, () => ({}), { waiting: new Set([rows[0]!.report]) });
	expect(statusOf(waiting!, true)).toBeUndefined();
	expect(tableOf([file('Ana', 'a', { unavailable: { kind: 'lost', path: 'a' } })]).statuses()).toEqual(['look']);
});

it('without homework, only a file that is edited or damaged has a status', () => {
	const { rows } = rowsOf({ reports: [file('Ana', 'a'), file('Ben', 'b', { state: 'edited' })] });
	expect(markAll(undefined, LESSONS, rows, () => ({})).map((one) => statusOf(one, false))).toEqual([undefined, 'look']);
});
