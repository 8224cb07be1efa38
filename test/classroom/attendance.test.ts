import { csvParse, csvParseRows } from 'd3';
import { expect, it } from 'vitest';
import { withRoster } from '../../src/classroom/table/attendance.ts';
import { classCsv, writeCsv } from '../../src/classroom/table/csv.ts';
import type { Listed } from '../../src/classroom/table/entries.ts';
import { markAll } from '../../src/classroom/table/marking.ts';
import { rowsOf } from '../../src/classroom/table/rows.ts';
import type { Report } from '../../src/classroom/uploads/report.ts';
import { classTexts as t } from '../../src/languages/en/class.ts';

const WEEK = { class: 'Networks', title: 'Week 3', due: 99, lessons: ['one'] };
const LESSONS = [{ id: 'one', title: 'One', steps: [{ id: 'a', title: 'A' }] }];

/** Reads "Ana Lima #0042". */
function person(text: string): { name: string; number?: string } {
	const [name = '', number] = text.split(' #');
	return { name, ...(number && { number }) };
}

const joined = (who: string): Report => ({
	...person(who),
	...{ seat: who, id: `seat ${who}`, source: '', class: '', checksum: '', unknown: 0 },
	savedAt: 1,
	lessons: {},
	state: 'intact'
});

function fromHome(who: string): Report {
	const { seat: _, ...report } = joined(who);
	const lessons = { one: { step: 'a', done: ['a'], assisted: [], answers: {} } };
	return { ...report, id: `home ${who}`, source: 'p.json', checksum: who, savedAt: 2, lessons, assignment: WEEK };
}

function csvOf(roster: readonly Listed[], reports: Report[], lessons = LESSONS): string {
	const { rows, missing } = withRoster(roster, rowsOf({ reports }, WEEK).rows);
	const replayed = (file: Report) => (file.seat ? {} : { one: { done: ['a'], assisted: [], doubts: [], rhythm: [] } });
	return classCsv(markAll(WEEK, lessons, rows, replayed), lessons, '', t, true, [], missing).slice(1);
}

const JURGEN = 'Jürgen Müller #0042';
const GRADED = ["Jürgen Müller,'0042,10,Graded"];

it.each<[string, string[], Report[], string[]]>([
	['another spelling at home', [JURGEN], [joined(JURGEN), fromHome('Jurgen Mueller #0042')], GRADED],
	['an initial, and no leading zeros', [JURGEN], [joined(JURGEN), fromHome('J. Mueller #42')], GRADED],
	['no number in class', [JURGEN], [joined('Jürgen Müller'), fromHome('Juergen Mueller #0042')], GRADED],
	['no visit in class', [JURGEN], [fromHome('Jo Mueller #0042')], GRADED],
	['no number at all', [JURGEN], [fromHome('Jürgen Müller')], GRADED],
	['no number on the roster', ['Jürgen Müller'], [joined(JURGEN), fromHome('Jo Mueller #0042')], GRADED],
	['no roster', [], [joined(JURGEN), fromHome('Jurgen Mueller #0042')], GRADED],
	['another script', ['王伟 #17'], [fromHome('Wang Wei #17')], ['王伟,17,10,Graded']],
	['namesakes', ['李娜 #1', '李娜 #2'], [fromHome('李娜 #2')], ['李娜,2,10,Graded', '李娜,1,0,Missing']],
	[
		'namesakes without a number',
		['李娜 #1', '李娜 #2'],
		[fromHome('李娜')],
		['李娜,,10,Needs a look', '李娜,2,0,Missing']
	],
	[
		"a classmate's number",
		['Ana Park #1', 'Ana Roy #2'],
		[fromHome('Ana Park #2')],
		['Ana Park,1,10,Needs a look', 'Ana Roy,2,0,Missing']
	],
	["a stranger's name", [JURGEN], [fromHome('Cleo Park #0042')], ["Jürgen Müller,'0042,10,Needs a look"]],
	[
		'two rows that only the roster connects',
		['王伟 #17'],
		[joined('王伟'), fromHome('Wang Wei #17')],
		['王伟,17,0,Needs a look', 'Wang Wei,17,10,Needs a look']
	]
])('a learner is found on the roster with %s', (_, roster, reports, expected) => {
	const rows = csvParse(csvOf(roster.map(person), reports));
	expect(rows.map((row) => [row['Learner'], row['Student number'], row['Points'], row['Status']].join())).toEqual(
		expected
	);
});

it('finds who is missing, and does not guess between two people', () => {
	const roster = ['Lima, José', 'Ben Müller', 'Ana Park', 'Ana Roy', '王小明', '李娜', '李娜'].map(person);
	const { rows } = rowsOf({ reports: ['jose lima', 'Ben', 'Ana', '王明', '李 娜'].map(joined) });
	expect(withRoster(roster, rows)).toMatchObject({
		missing: ['Ana Park', 'Ana Roy', '王小明', '李娜'].map(person),
		unlisted: ['Ana', '王明']
	});
});

it('a learner who has opened nothing has neither a time nor a place', () => {
	const [row] = csvParse(csvOf([], [joined('Ana')]));
	expect(row).toMatchObject({ Saved: '', 'Current lesson': '', 'Current step': '', Status: 'Missing' });
});

it('every text in the CSV stays text', () => {
	const lessons = [{ id: 'one', title: '=1+1', steps: [{ id: 'a', title: '--force replaces every task' }] }];
	const cells = csvParseRows(csvOf([], [{ ...joined('Ana'), at: { lesson: 'one', step: 'a' } }], lessons)).flat();
	expect(cells).toEqual(expect.arrayContaining(["'=1+1", "'--force replaces every task"]));
	expect(cells.filter((cell) => /^[=-]/.test(cell))).toEqual([]);

	const written = (text: string): string => csvParseRows(writeCsv([[text]]).slice(1))[0]![0]!;
	for (const text of ['TRUE', 'Mar-1', '1 May', '$5', '(5)', '9 am', '3月1日', '#N/A', '1e5', '\t+1'])
		expect(written(text)).toBe(`'${text.trim()}`);
	for (const text of ['May', 'Maya 2', 'Week 3', 'e']) expect(written(text)).toBe(text);
	expect(written('Ana;=1+1')).toBe('Ana; =1+1');
});

it("counts a step whose solution was shown as done, in the total and in its lesson's column", () => {
	const lessons = { one: { step: 'a', done: ['a'], assisted: ['a'], answers: {} } };
	expect(csvParse(csvOf([], [{ ...fromHome(JURGEN), lessons }]))[0]).toMatchObject({
		[t.csv.done]: '1',
		[t.csv.assisted]: '1',
		[t.csv.of('One', 1)]: '1',
		[t.marks.points]: '0'
	});
});
