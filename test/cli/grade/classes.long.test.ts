import * as fc from 'fast-check';
import { gzipSync, strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { writeTar } from '../../../src/core/formats/tar.ts';
import { handedIn, Typist } from '../../support/typist.ts';
import { markTexts as t } from '../../../src/languages/en/class/marks.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { downloadOf, LAYOUTS, marksFor, PLAN, zipOf, type Files, type Layout } from './platforms.ts';
import { byTier } from '../../support/tiers.ts';

const { files, course } = findLessons(['lessons/first-swarm']);
const lesson = readLesson(files[0]!, course);
const STEP = String(Math.round(1000 / lesson.steps.length) / 100);
const [GOOD, COPIED, DAMAGED] = [`Verified ${STEP}`, 'Copied 0', 'Damaged 0'];

/** Returns a hand-in for the first step, typed by `person` and submitted under `name`. */
const work = (name: string, person = name, id = person): string =>
	handedIn(PLAN, name, [new Typist(lesson, PLAN, name, person).solve(0, 1).kept], { id });
const marksIn = (rows: readonly Record<string, string>[]): string[] =>
	rows.map((row) => `${row['Verdict']} ${row['Points']}`);

/** Everybody in these classes has only done the first step. */
const UNDONE = t.losses.undone(lesson.title, 5, 8.33);

/** Each row lists spellings of the same name. */
const SPELLINGS = [
	['Jürgen Müller', 'Juergen Mueller', 'MULLER Jurgen', 'Jürgen Müller'.normalize('NFD')],
	['María García López', 'Maria Garcia', 'Mari'],
	['François Weiß', 'francois weiss', 'F. W.'],
	['Michael Chen', 'Mike Chen', '陈明', 'Tiger'],
	['张伟', '張偉', 'Zhang Wei', 'Cheung Wai', '伟 张'],
	['Иван Петров', 'Ivan Petrov', 'Ваня'],
	['محمد علي', 'Mohamed Ali', 'Muhammad Aly'],
	['김민준', 'Minjun Kim', 'Kim Min-jun'],
	['प्रिया शर्मा', 'Priya Sharma', '. Priya'],
	['Nguyễn Văn Đức', 'Duc Nguyen', "Duc O'Neil"],
	['山田 さくら', 'Sakura Yamada', 'ヤマダ サクラ']
];

const tarOf = (content: string): Uint8Array =>
	strToU8(writeTar([{ name: './work/p.json', kind: 'file', mode: 0o644, mtimeMs: 0, content, target: '' }]));
const PACKINGS: ((file: string) => Files)[] = [
	(file) => ({ 'swarmlab-progress.json': file }),
	(file) => ({ 'p.json': file, 'p (1).json': file, 'report.pdf': '%PDF' }),
	(file) => ({ 'p.json.txt': Buffer.from(`\ufeff${file}`, 'utf16le') }),
	(file) => ({ 'work.zip': zipOf({ 'week_3_files/p.json': file, '__MACOSX/._p.json': 'x' }) }),
	(file) => ({ 'work.zip': zipOf({ 'again.zip': zipOf({ 'p.json': file }) }) }),
	(file) => ({ 'work.tar.gz': gzipSync(tarOf(file)) })
];

it.each(Object.keys(LAYOUTS) as Layout[])('no honest learner is accused or missing: %s', async (layout) => {
	const person = (names: string[]) =>
		fc.record({
			listed: fc.constantFrom(...names),
			typed: fc.constantFrom(...names),
			pack: fc.constantFrom(...PACKINGS)
		});
	const namesakes = fc
		.constantFrom(...SPELLINGS)
		.chain((names) => fc.array(person(names), { minLength: 1, maxLength: 4 }));
	let learners = 0;
	const property = fc.property(fc.array(namesakes, { minLength: 4, maxLength: 4 }), async (groups) => {
		const uploads = groups.flat().map(({ listed, typed, pack }, i) => {
			const id = String(10_000 + i);
			return { id, name: listed, files: pack(work(typed, id)) };
		});
		const rows = await marksFor({ 'download.zip': downloadOf(layout, uploads) });
		expect(rows.map((row) => row['Platform ID'])).toEqual(uploads.map(({ id }) => id));
		expect(marksIn(rows)).toEqual(uploads.map(() => GOOD));
		if (layout.startsWith('anonymous')) expect(rows.map((row) => row['Findings'])).toEqual(rows.map(() => UNDONE));
		learners += rows.length;
	});
	const seed = Number(process.env['SEED'] ?? layout.length);
	await fc.assert(property, { seed, numRuns: Number(process.env['SEEDS'] ?? byTier(1, 6)), endOnFailure: true });
	console.log(`${layout}: ${learners} honest learners`);
	expect(learners).toBeGreaterThan(0);
});

describe.each<Layout>(['Moodle', 'Canvas', 'Gradescope'])('on %s', (layout) => {
	const graded = (uploads: readonly (readonly [string, string | Uint8Array])[]) =>
		marksFor({
			'all.zip': downloadOf(
				layout,
				uploads.map(([name, file], i) => ({ id: String(101 + i), name, files: { 'p.json': file } }))
			)
		});
	const [anas, dans, mikes] = [work('Ana Lima'), work('Dan Smith'), work('Mike Chen')];

	it("copies are detected, and the original's author keeps their points", async () => {
		const cases: [string, string, string, string, string[]][] = [
			['Ana Lima', anas, 'Dan Smith', anas, [GOOD, COPIED]],
			['Michael Chen', mikes, 'Dan Smith', mikes, [GOOD, COPIED]],
			['Ana Lima', anas, 'Dan Smith', work('Ana Lima', 'once more', 'Ana Lima'), [GOOD, COPIED]],
			['Ana Lima', 'nothing', 'Dan Smith', anas, [DAMAGED, COPIED]],
			['Ana Lima', dans, 'Dan Smith', anas, [COPIED, COPIED]],
			['Ana Lima', anas, 'Ana Lima', anas, [COPIED, COPIED]]
		];
		for (const [one, first, other, second, marks] of cases)
			expect(
				marksIn(
					await graded([
						[one, first],
						[other, second]
					])
				)
			).toEqual(marks);
	});

	it('a mismatched name is flagged for review, and every bad upload gets a row', async () => {
		const bad = [
			'',
			'7z\xbc\xaf',
			anas.slice(0, 40),
			zipOf({ 'p.json': anas }).slice(0, 200),
			zipOf({ '.DS_Store': 'x' }),
			gzipSync(new Uint8Array(9_000_000)),
			new Uint8Array(4_000_001),
			work('Eva').replace('"inputs":[', `"inputs":[${'['.repeat(30_000)}${']'.repeat(30_000)},`)
		];
		const rows = await graded([['Michael Chen', mikes], ...bad.map((file) => ['Eva', file] as const)]);
		expect(marksIn(rows)).toEqual([GOOD, ...bad.map(() => DAMAGED)]);
		expect(rows[0]!['Findings']).toBe(`${t.findings.otherName(rows[0]!['Learner']!, 'Mike Chen')} ${UNDONE}`);
	});
});

it('detects a duplicate recording, even with too few keystrokes to compare their timing', async () => {
	const { kept } = new Typist(lesson, PLAN, 'Ana').solve(0, 1);
	const inputs = kept.recording.inputs.map((input) => (input.type === 'key' ? { ...input, t: 20_000 } : input));
	const files = { 'p.json': handedIn(PLAN, 'Ana', [{ ...kept, recording: { ...kept.recording, inputs } }]) };
	const zip = downloadOf(
		'Moodle',
		['Ana', 'Dan'].map((name, i) => ({ id: String(i), name, files }))
	);
	expect(marksIn(await marksFor({ 'all.zip': zip }))).toEqual([GOOD, COPIED]);
});

it("a stranger's recording under a new name and checksum gets no points, but isn't called a copy", async () => {
	const rows = await marksFor({ 'p.json': handedIn(PLAN, 'Dan', [new Typist(lesson, PLAN, 'Ana').solve(0, 1).kept]) });
	expect(rows).toMatchObject([{ Verdict: 'Not verified', Points: '0', Findings: t.findings.seed(lesson.title) }]);
});
