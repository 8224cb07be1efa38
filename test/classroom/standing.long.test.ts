import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { signedFile } from '../../src/classroom/progress/checksum.ts';
import { classCsv } from '../../src/classroom/table/csv.ts';
import { markAll } from '../../src/classroom/table/marking.ts';
import { nameFrom, readReportFile, type Report } from '../../src/classroom/uploads/report.ts';
import { rowsOf } from '../../src/classroom/table/rows.ts';
import { findBottleneck, standingOf, type ClassLesson } from '../../src/classroom/table/standing.ts';
import type { Progress } from '../../src/classroom/progress/progress.ts';
import { classTexts } from '../../src/languages/en/class.ts';
import { classTexts as chinese } from '../../src/languages/zh-CN/class.ts';

const lesson = (id: string, ...steps: string[]): ClassLesson => ({
	id,
	title: id.toUpperCase(),
	steps: steps.map((step) => ({ id: step, title: `Step ${step}` }))
});
const LESSONS = [lesson('one', 'a', 'b', 'c'), lesson('two', 'd', 'e')];
const progress = (step: string, done: string[], more: Partial<Progress> = {}): Progress => ({
	step,
	done,
	assisted: [],
	answers: {},
	...more
});
const report = (name: string, lessons: Record<string, Progress>, more: Partial<Report> = {}): Report => ({
	source: `${name}.json`,
	id: undefined,
	name,
	class: '',
	savedAt: 1,
	lessons,
	state: 'intact',
	checksum: '',
	unknown: 0,
	...more
});
const standing = (name: string, lessons: Record<string, Progress>) => standingOf(report(name, lessons), LESSONS);

describe("a learner's position", () => {
	it('is the first incomplete step of the most recently used lesson', () => {
		const cases: [Record<string, Progress>, object | undefined][] = [
			[{}, { lesson: 0, step: 0 }],
			[{ one: progress('b', ['a']) }, { lesson: 0, step: 1 }],
			[{ one: progress('b', ['a', 'b']) }, { lesson: 0, step: 2 }],
			[{ one: progress('c', ['b', 'c']) }, { lesson: 0, step: 0 }],
			[{ one: progress('c', ['a', 'b', 'c']) }, { lesson: 1, step: 0 }],
			[
				{ one: progress('b', ['a'], { reached: { a: 9 } }), two: progress('e', ['d'], { reached: { d: 5 } }) },
				{ lesson: 0, step: 1 }
			],
			[{ one: progress('c', ['a', 'b', 'c']), two: progress('e', ['d', 'e']) }, undefined]
		];
		for (const [lessons, at] of cases) expect(standing('Ana', lessons).at, JSON.stringify(lessons)).toEqual(at);
	});

	it("is the class's bottleneck if it's the step at which most learners are stuck", () => {
		const at = (step: string, done: string[], tries: number) =>
			standing('Ana', { one: progress(step, done, { tries: { [step]: tries } }) });
		expect(findBottleneck([at('a', [], 2)])).toBeUndefined();
		expect(findBottleneck([standing('Ana', {}), standing('Ben', {})])).toBeUndefined();
		expect(findBottleneck([at('a', [], 2), at('b', ['a'], 7), at('b', ['a'], 4), at('c', ['a', 'b'], 9)])).toEqual({
			lesson: 0,
			step: 1,
			learners: 2,
			tries: 6
		});
	});
});

it('the same learner counts once, with the newest file', () => {
	const one = report('Li Na', {}, { id: 'x', savedAt: 1 });
	const renamed = report('Li Na B.', {}, { id: 'x', savedAt: 3 });
	const other = report(' li  na ', {}, { id: 'y', savedAt: 2 });
	const ben = report('Ben', {}, { savedAt: 9 });
	const rows = (...reports: Report[]): Report[][] => rowsOf({ reports }).rows.map((row) => [row.report, ...row.others]);
	expect(rows(one, renamed, ben)).toEqual([[renamed, one], [ben]]);
	const elsewhere = report('Li Na', {}, { id: 'z', class: 'Friday' });
	const here = report('Li Na', {}, { id: 'y', class: 'Monday' });
	expect(rows(elsewhere, here)).toHaveLength(2);
	expect(rows(one, other)).toEqual([[one], [other]]);
});

describe('a file', () => {
	const steps = new Map(LESSONS.map(({ id, steps }) => [id, [steps.map((step) => step.id)]]));
	const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);
	const read = (text: string | Uint8Array, path = 'Ana.json') =>
		readReportFile({ path, bytes: typeof text === 'string' ? bytesOf(text) : text, changedAt: 7 }, steps)[0]!;
	const signed = signedFile(
		{ one: progress('b', ['a']) },
		{ learner: { id: '00af31', name: '李娜' }, class: 'Networks', saved: '2026-12-24T10:52:00.000Z' }
	);

	it('is read the same way, however an editor has saved it', () => {
		const utf16 = new Uint8Array(Buffer.from(`\ufeff${signed}`, 'utf16le'));
		for (const form of [signed, `\ufeff${signed.replaceAll('\n', '\r\n')}`, JSON.stringify(JSON.parse(signed)), utf16])
			expect(read(form)).toMatchObject({ name: '李娜', class: 'Networks', state: 'intact' });
	});

	it('that was edited is recognised, also if its checksum is gone', () => {
		expect(read(signed.replace('"a"', '"a", "b", "c"')).state).toBe('edited');
		expect(read(signed.replace(/,\s*"checksum": "[^"]*"/, '')).state).toBe('edited');
		const old = { swarmlab: 'progress', version: 1, lessons: { one: progress('b', ['a']) } };
		expect(read(JSON.stringify(old))).toMatchObject({ state: 'no checksum', name: 'Ana', savedAt: 7 });
	});

	it("that isn't a progress file is rejected with a reason", () => {
		const reasons: [string | Uint8Array, string][] = [
			['', 'json'],
			[signed.slice(0, 200), 'json'],
			['{"version":1,"seed":7,"inputs":[]}', 'other'],
			['[1]', 'other'],
			['{"swarmlab":"progress","version":4,"lessons":{}}', 'newer'],
			['{"swarmlab":"progress","version":2,"lessons":{"one":{"step":3}}}', 'empty'],
			['{"swarmlab":"progress","version":2}', 'json'],
			[new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0xff, 0xfe]), 'encoding'],
			[new Uint8Array(4_000_001), 'size'],
			['swarmlab-1012345', 'badCode']
		];
		for (const [text, kind] of reasons) expect(() => read(text), String(text).slice(0, 60)).toThrow(kind);
	});

	it("without a learner's name gets the name from its path", () => {
		for (const [path, name] of [
			['Ana.json', 'Ana'],
			['swarmlab-progress-Ana.json', 'Ana'],
			['Week 3/Amara Okafor - swarmlab-progress (2).json', 'Amara Okafor'],
			['Class 7/Amara Okafor_4711_assignsubmission_file/swarmlab-progress.json', 'Amara Okafor'],
			['swarmlab-progress (3).json', 'swarmlab-progress (3).json']
		] as const)
			expect(nameFrom(path)).toBe(name);
	});
});

it.each([
	['English', classTexts],
	['Chinese', chinese]
])('a real CSV parser reads the exported values correctly (%s)', (_language, t) => {
	const names = ['=1+1', '李娜', 'O"Neil, "Ben"', '-Ana', '007', '＝SUM(1)', 'two\nlines', '@x', 'Zoë'];
	const csv = classCsv(
		markAll(
			undefined,
			LESSONS,
			rowsOf({
				reports: names.map((name) =>
					report(name, { one: progress('b', ['a'], { reached: { a: Date.UTC(2026, 11, 24, 10) } }) })
				)
			}).rows,
			() => ({})
		),
		LESSONS,
		'3-1',
		t
	);
	const python = 'import csv,json,sys; print(json.dumps(list(csv.reader(open(0, encoding="utf-8-sig", newline="")))))';
	const { stdout, stderr } = spawnSync('python3', ['-c', python], { input: csv, encoding: 'utf8' });
	expect(stderr).toBe('');
	const [head, ...rows] = JSON.parse(stdout) as string[][];
	expect(csv.startsWith('\ufeff')).toBe(true);
	expect(head).toHaveLength(17);
	expect(rows.map(([name]) => name)).toEqual([
		"'=1+1",
		'李娜',
		'O"Neil, "Ben"',
		"'-Ana",
		"'007",
		"'＝SUM(1)",
		'two lines',
		"'@x",
		'Zoë'
	]);
	for (const row of rows) {
		expect(row).toHaveLength(17);
		expect(row[1]).toBe("'3-1");
		expect(row[2]).toMatch(/^2026-12-24 \d\d:00$/);
		expect(row.slice(5, 9)).toEqual(['1', '0', '0', '0']);
		expect(row.slice(11, 15)).toEqual(['1', '0', t.marks.verdicts.unverified, t.marks.findings.plain]);
	}
});
