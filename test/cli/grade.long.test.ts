import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { csvParse } from 'd3';
import { strToU8, zipSync } from 'fflate';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { writePlan, type ClassPlan } from '../../src/classroom/class-plan.ts';
import type { Attempt } from '../../src/core/grading/attempt.ts';
import { DAY_MS } from '../../src/core/world/recording.ts';
import { classTexts } from '../../src/languages/en/class.ts';
import { markTexts as t } from '../../src/languages/en/class/marks.ts';
import { handedIn, Typist, withPause } from '../support/typist.ts';
import { findLessons, readLesson } from '../../src/site/find-lessons.ts';
import { swarmlab } from './swarmlab.ts';

const { files, course } = findLessons(['lessons/first-swarm']);
const lesson = readLesson(files[0]!, course);
const { title } = lesson;
const PLAN: ClassPlan = {
	name: 'Networks',
	title: 'Week 3',
	lessons: [lesson.id],
	size: 100,
	due: Date.UTC(2027, 0, 8)
};
const LINK = `https://example.org/swarmlab/#/class/${writePlan(PLAN)}`;
/** Points per step, in a lesson worth 10 points. */
const STEP = Math.round(1000 / lesson.steps.length) / 100;

const work = (name: string, steps = 1) => new Typist(lesson, PLAN, name).solve(0, steps).kept;
const anasWork = work('Ana Lima', lesson.steps.length);
const anas = handedIn(PLAN, 'Ana Lima', [anasWork]);

/** The reason for the lost points of a learner who has only done the first step. */
const rest = (why: keyof typeof t.losses = 'undone'): string => t.losses[why](title, 5, 8.33);

const root = mkdtempSync(join(tmpdir(), 'swarmlab-grade-'));
afterAll(() => rmSync(root, { recursive: true }));

function folder(given: Readonly<Record<string, string | Uint8Array>>): string {
	const path = mkdtempSync(join(root, 'class-'));
	for (const [name, content] of Object.entries(given)) {
		mkdirSync(dirname(join(path, name)), { recursive: true });
		writeFileSync(join(path, name), content);
	}
	return path;
}

/** Parses the output into each learner's summary row and the findings below it. */
function rowsIn(stdout: string): Record<string, string[]> {
	const rows = [...stdout.matchAll(/^(\S.*?) +([\d.?]+ of \d+|\d+ ticked) {2}(.*)\n((?: {4}.*\n)*)/gm)];
	return Object.fromEntries(
		rows.map(([, verdict, points, name, findings]) => [name!, [verdict!, points!, ...(findings!.match(/\S.*/g) ?? [])]])
	);
}

it('gives the right verdict for honest, forged, copied and damaged files', async () => {
	const bens = work('Ben');
	const cleos = handedIn(PLAN, 'Cleo', [work('Cleo')], { assisted: [lesson.steps[0]!.id] });
	const all = lesson.steps.map(({ id }) => id);
	const path = folder({
		'ana.json': Buffer.from(`\ufeff${JSON.stringify(JSON.parse(anas), null, 2).replaceAll('\n', '\r\n')}`, 'utf16le'),
		'ana (2).json': anas,
		'ben.json': handedIn(PLAN, 'Ben', [bens], { saved: PLAN.due! + 1000, done: all, from: ['Ana Lima', 'ben'] }),
		'cleo.json': cleos.replace(/"assisted":\[.*?\]/, '"assisted":[]'),
		'dan.json': anas.replace('Ana Lima', 'Dan'),
		'eva.json': handedIn(PLAN, 'Eva', [work('Eva')]).slice(0, 900),
		'finn.json': handedIn(PLAN, 'Finn', [{ ...work('Finn'), done: all }]),
		'gus.json': handedIn({ ...PLAN, title: 'Week 2' }, 'Gus', [bens]),
		'hana.json': handedIn(PLAN, '=Hana\x1b[2J', [work('=Hana\x1b[2J')], { assisted: all }),
		'photo.png': new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0xff, 0xfe])
	});
	const csv = join(path, 'out/marks.csv');
	const { code, stdout } = await swarmlab('grade', path, '--assignment', LINK, '--csv', csv);
	const { findings: f } = t;
	expect(rowsIn(stdout)).toEqual({
		'Ana Lima': ['Verified', '10 of 10', f.lent(title, 'Dan')],
		Ben: [
			'Partly verified',
			`${STEP} of 10`,
			f.unrecorded(title, all.length - 1),
			f.loaded(['Ana Lima']),
			f.late,
			rest('unconfirmed')
		],
		Cleo: ['Forged', '0 of 10', f.edited],
		Dan: ['Copied', '0 of 10', f.owner(title, 'Ana Lima'), f.edited],
		Eva: ['Damaged', '0 of 10', f.cut],
		Finn: ["Doesn't match", `${STEP} of 10`, f.missed(title, all.length - 1), rest('unconfirmed')],
		Gus: ['Not verified', '0 of 10', f.assignment('Networks: Week 2')],
		'=Hana?[2J': ['Verified', '0 of 10', t.losses.assisted(title, all.length, 10)]
	});
	expect(stdout).toMatch(/ana\.json: This is the same as .*ana \(2\)\.json/);
	expect(stdout).toContain("photo.png: This isn't plain text");
	expect(code).toBe(0);
	const table = readFileSync(csv, 'utf8');
	expect(table).toContain(`,Verdict,Findings,Saved,Points,Out of,Points: ${title},Status,Late\r\n`);
	expect(table).toMatch(/^Ana Lima,Networks,.*,Verified,.*,10,10,10,Graded,no\r$/m);
	expect(table).toMatch(/^'=Hana/m);
});

it('detects a copy with a forged seed and checksum', async () => {
	const bens = work('Ben', 2);
	const copy = {
		...bens,
		recording: { ...bens.recording, seed: work('Cleo', 0).recording.seed },
		done: bens.done.slice(0, 1)
	};
	const { stdout } = await swarmlab(
		'grade',
		folder({ 'b.json': handedIn(PLAN, 'Ben', [bens]), 'c.json': handedIn(PLAN, 'Cleo', [copy]) })
	);
	expect(rowsIn(stdout)).toEqual({
		Ben: ['Copied', '0 of 10', t.findings.twin(title, 'Cleo')],
		Cleo: ['Copied', '0 of 10', t.findings.twin(title, 'Ben')]
	});
	expect(stdout).toMatch(/^Networks: Week 3, due 2027-01-0.*\nThat's what the files say/);
});

it("reports who uploaded a classmate's file to Moodle", async () => {
	const bens = strToU8(handedIn(PLAN, 'Ben', [work('Ben')]));
	const zip = zipSync({
		'Ben Ito_1_assignsubmission_file/a.json': bens,
		'Cleo Park_2_assignsubmission_file/a.json': bens
	});
	expect(rowsIn((await swarmlab('grade', join(folder({ 'all.zip': zip }), 'all.zip'))).stdout)).toMatchObject({
		Ben: ['Verified', `${STEP} of 10`, t.findings.lent(title, 'Cleo Park'), rest()],
		'Cleo Park': ['Copied', '0 of 10', t.findings.sender('Cleo Park', 'Ben')]
	});
});

it('accepts files and codes from 0.2.0, but marks them as not verified', async () => {
	const { codes } = JSON.parse(readFileSync('test/stored/0.2.0/links.json', 'utf8')) as {
		codes: Record<string, string>;
	};
	for (const path of ['test/stored/0.2.0/progress', folder({ 'chat.txt': Object.values(codes).join('\n') })]) {
		const rows = Object.values(rowsIn((await swarmlab('grade', path)).stdout));
		expect(rows.length).toBeGreaterThan(1);
		for (const row of rows) {
			expect(row[0]).toBe(row.includes(t.findings.edited) ? 'Forged' : 'Not verified');
			expect(row).toContain(t.findings.plain);
		}
	}
});

describe('a learner who hands in files from several computers', () => {
	// The Pi lesson's first step has no goals, so just opening the lesson records a step.
	const pi = readLesson(findLessons(['lessons/pi-swarm-mode']).files[0]!, course);
	const plan = { ...PLAN, lessons: [lesson.id, pi.id] };
	const link = ['--assignment', writePlan(plan)];
	const piWork = (steps: number, name = 'Ana Lima'): Attempt => new Typist(pi, plan, name).solve(0, steps).kept;
	const PI = Math.round(2000 / pi.steps.length) / 100;
	const at = (hour: number, attempts: Attempt[], name = 'Ana Lima'): string =>
		handedIn(plan, name, attempts, { saved: plan.due! + hour * 3_600_000, id: `seat${hour}` });
	const given = { 'a.json': at(-3, [anasWork]), 'b.json': at(-2, [piWork(2)]), 'empty.json': at(1, []) };

	async function graded(uploaded: Record<string, string>): Promise<{ stdout: string; csv: object[] }> {
		const named = Object.entries(uploaded).map(([name, text]) => [
			`Ana Lima_1_assignsubmission_file/${name}`,
			strToU8(text)
		]);
		const path = folder({ 'all.zip': zipSync(Object.fromEntries(named) as Record<string, Uint8Array>) });
		const csv = join(folder({}), 'marks.csv');
		const { stdout } = await swarmlab('grade', path, ...link, '--csv', csv);
		return { stdout, csv: [...csvParse(readFileSync(csv, 'utf8'))] };
	}

	it('keeps the points for lessons that are missing or only opened in newer files', async () => {
		const { stdout, csv } = await graded({ ...given, 'opened.json': at(2, [piWork(1)]) });
		expect(rowsIn(stdout)).toEqual({
			'Ana Lima': [
				'Verified',
				`${10 + PI} of 20`,
				expect.stringMatching(/is taken from another file .*a\.json/),
				t.losses.undone(pi.title, pi.steps.length - 2, Number((10 - PI).toFixed(2)))
			]
		});
		expect(stdout.split('Not counted:')[1]!.match(/\w+\.json(?=:)/g)).toEqual(['opened.json', 'empty.json']);
		expect(csv).toMatchObject([{ Points: String(10 + PI), [t.csv.pointsIn(title)]: '10', 'Steps done': '8' }]);
	});

	it.each([-4, -1, 1])('keeps the points of the best attempt, if a shorter one is saved at hour %i', async (hour) => {
		const { stdout, csv } = await graded({ 'a.json': given['a.json'], 'c.json': at(hour, [work('Ana Lima')]) });
		const undone = t.losses.undone(pi.title, pi.steps.length, 10);
		expect(rowsIn(stdout)).toEqual({ 'Ana Lima': ['Verified', '10 of 20', undone] });
		expect(csv).toMatchObject([{ Points: '10', Findings: undone }]);
	});

	it("keeps the points of verified work, if a newer file has a classmate's longer recording", async () => {
		const { stdout } = await graded({ 'b.json': given['b.json'], 'c.json': at(-1, [piWork(3, 'Ben')]) });
		expect(rowsIn(stdout)['Ana Lima']!.slice(0, 3)).toEqual([
			'Verified',
			`${PI} of 20`,
			expect.stringMatching(/another file claims more steps .*c\.json.* "Not verified"/)
		]);
	});

	it("keeps each lesson's best points from earlier uploads to Gradescope", async () => {
		const previous: object[] = [{ score: 0, results: null }, { results: { output: 'The autograder failed' } }];
		const scores: unknown[] = [];
		for (const file of [given['b.json'], given['a.json'], at(-1, [work('Ana Lima')]), given['empty.json']]) {
			const metadata = JSON.stringify({ users: [{ id: 1, name: 'Ana Lima' }], previous_submissions: previous });
			const path = folder({ 'upload/a.json': file, 'm.json': metadata });
			const options = ['--metadata', join(path, 'm.json'), '--gradescope', join(path, 'results.json')];
			await swarmlab('grade', join(path, 'upload'), ...link, ...options);
			const results = JSON.parse(readFileSync(join(path, 'results.json'), 'utf8')) as { score: number };
			previous.push({ score: results.score, results });
			scores.push(results.score);
		}
		expect(scores).toEqual([PI, 10 + PI, 10 + PI, 10 + PI]);
		expect(previous.at(-1)).toMatchObject({
			results: {
				output: expect.stringContaining(t.findings.earlierUpload(title)) as string,
				tests: [{ score: 10 }, { score: PI }]
			}
		});
	});

	it("gets the same points in Gradescope, and none for a classmate's file", async () => {
		const metadata = join(folder({ 'm.json': '{"users":[{"id":1,"name":"Ana Lima"}]}' }), 'm.json');
		const cases: [Record<string, string>, string[], number][] = [
			[given, [], 10 + PI],
			[given, ['--metadata', metadata], 10 + PI],
			[{ ...given, 'b.json': at(-2, [piWork(2, 'Ben')], 'Ben') }, ['--metadata', metadata], 10]
		];
		for (const [uploaded, options, score] of cases) {
			const out = join(folder({}), 'results.json');
			await swarmlab('grade', folder(uploaded), ...link, ...options, '--gradescope', out);
			expect(JSON.parse(readFileSync(out, 'utf8'))).toMatchObject({ score, extra_data: { verdict: 'verified' } });
		}
	});
});

describe('an interrupted replay', () => {
	const away = (days: number): string => handedIn(PLAN, 'Ana Lima', [withPause(anasWork, days * DAY_MS)]);
	const bens = handedIn(PLAN, 'Ben', [work('Ben')]);
	const UNGRADED = ['Not graded yet', '? of 10'];
	const BEN = ['Verified', `${STEP} of 10`, rest()];

	it("leaves only that learner's CSV cells empty when --seconds runs out", async () => {
		const path = folder({ 'ana.json': away(30), 'ben.json': bens });
		const csv = join(path, 'marks.csv');
		const { code, stdout } = await swarmlab('grade', path, '--seconds', '4', '--csv', csv);
		expect([code, rowsIn(stdout)]).toEqual([0, { 'Ana Lima': [...UNGRADED, t.findings.slow(title)], Ben: BEN }]);
		const columns = [
			t.points,
			t.csv.pointsIn(title),
			classTexts.csv.done,
			classTexts.csv.of(title, lesson.steps.length)
		];
		expect(csvParse(readFileSync(csv, 'utf8')).map((row) => columns.map((column) => row[column]).join())).toEqual([
			',,,',
			`${STEP},${STEP},1,1`
		]);
	});

	it('has no score in Gradescope when it hits the limit', async () => {
		const path = folder({ 'ana.json': away(30) });
		const out = join(folder({}), 'results.json');
		expect((await swarmlab('grade', path, '--assignment', LINK, '--gradescope', out)).code).toBe(0);
		expect(JSON.parse(readFileSync(out, 'utf8'))).toEqual({
			output: expect.stringContaining(t.findings.long(title, 30)) as string,
			output_format: 'text',
			extra_data: { verdict: 'ungraded' }
		});
	});

	it("doesn't affect other replays when its worker thread dies", async () => {
		// Kill the first worker that gets a job. That job is Ben's, because shorter recordings are replayed first.
		const spy = vi.spyOn(Worker.prototype, 'postMessage').mockImplementationOnce(function (this: Worker) {
			void this.terminate();
		});
		const { stdout } = await swarmlab('grade', folder({ 'ana.json': anas, 'ben.json': bens })).finally(() =>
			spy.mockRestore()
		);
		expect(rowsIn(stdout)).toEqual({
			'Ana Lima': ['Verified', '10 of 10'],
			Ben: [...UNGRADED, expect.stringContaining('the thread exited')]
		});
	});

	it('is still listed after Ctrl+C', async () => {
		const others = process.listeners('SIGINT');
		const running = swarmlab('grade', folder({ 'ana.json': away(6) }));
		const interrupt = await vi.waitUntil(
			() => process.listeners('SIGINT').find((one) => !others.includes(one)),
			30_000
		);
		interrupt('SIGINT');
		const { code, stdout } = await running;
		expect([code, rowsIn(stdout)]).toEqual([130, { 'Ana Lima': [...UNGRADED, t.findings.stopped(title)] }]);
	});
});

describe("Gradescope's results", () => {
	async function results(file: string, uploader: string): Promise<unknown> {
		const path = folder({
			'submission/a.json': file,
			'metadata.json': JSON.stringify({ users: [{ id: 1, name: uploader }] })
		});
		const out = join(path, 'results/results.json');
		const options = ['--assignment', LINK, '--metadata', join(path, 'metadata.json'), '--gradescope', out];
		expect((await swarmlab('grade', join(path, 'submission'), ...options)).code).toBe(0);
		return JSON.parse(readFileSync(out, 'utf8'));
	}
	const bens = handedIn(PLAN, 'Ben', [work('Ben')]);

	it('have a score and a test for each lesson', async () => {
		expect(await results(bens, 'Ito, Ben')).toEqual({
			score: STEP,
			output: 'Verified',
			output_format: 'text',
			extra_data: { verdict: 'verified' },
			tests: [
				{
					name: title,
					number: '1',
					score: STEP,
					max_score: 10,
					output: t.steps(1, lesson.steps.length, 0),
					extra_data: { lesson: lesson.id }
				}
			]
		});
	});

	it("keep the points if only the learner's name differs, and point out the mismatch", async () => {
		expect(await results(bens, 'Cleo')).toMatchObject({
			score: STEP,
			output: `Verified\n${t.findings.otherName('Cleo', 'Ben')}`
		});
	});

	it('have no score if the setup is wrong, not even one from an earlier run', async () => {
		const path = folder({ 'ana.json': anas });
		const linkTo = (more: Partial<ClassPlan>): string[] => [path, '--assignment', writePlan({ ...PLAN, ...more })];
		const upload = (given: Record<string, string>): string[] => [folder(given), '--assignment', LINK];
		const right = linkTo({});
		const madeWith = (more: Partial<Attempt>) =>
			upload({ 'a.json': handedIn(PLAN, 'Ben', [{ ...work('Ben'), ...more }]) });
		const cases: [string[], number, string][] = [
			[upload({ 'ana.json': anas, 'ben.json': bens }), 1, 'for one learner'],
			[[join(path, 'gone'), '--assignment', LINK], 1, 'no such file'],
			[[path], 2, 'needs --assignment'],
			[[path, '--assignment'], 2, 'needs a link'],
			[[path, '--assignment', 'LINK'], 2, 'needs a link'],
			[[path, '--assignment', LINK.split('&')[0]!], 2, "isn't complete"],
			[[path, '--asignment', LINK], 2, 'unknown option'],
			[[...right, '--seconds', 'ten'], 2, "isn't a valid value"],
			[[...right, '--metadata', join(path, 'gone')], 1, 'no such file'],
			[[...right, '--lessons', join(path, 'gone')], 1, 'gone'],
			[linkTo({ lessons: ['mine'] }), 1, 'use --lessons'],
			[linkTo({ title: 'Week 2' }), 0, 'the wrong link'],
			[linkTo({ lessons: ['ship-stack'] }), 0, 'the wrong link'],
			[upload({}), 0, "didn't find your upload"],
			[upload({ run_autograder: '#!/bin/sh' }), 0, "didn't find your upload"],
			[upload({ 'a.json': anas.replace('"version":3', '"version":99') }), 0, 'the same version'],
			[madeWith({ edition: 'unknown' }), 0, 'the same version'],
			[
				madeWith({
					simulation: 'later',
					recording: new Typist(lesson, PLAN, 'Ben').note(lesson.steps[0]!.id).kept.recording
				}),
				0,
				'the same version'
			]
		];
		for (const [argv, code, text] of cases) {
			const out = join(folder({ 'results.json': '{"score":10}' }), 'results.json');
			expect((await swarmlab('grade', ...argv, '--gradescope', out)).code, text).toBe(code);
			expect(JSON.parse(readFileSync(out, 'utf8'))).toEqual({
				output: expect.stringContaining(text) as string,
				output_format: 'text',
				extra_data: { verdict: code === 0 ? 'ungraded' : 'error' }
			});
		}
		console.log(`${cases.length} wrong set-ups`);
	});

	it('give no points for the wrong kind of file, and say why', async () => {
		expect(await results('{}', 'Cleo')).toMatchObject({
			score: 0,
			output: expect.stringContaining('a different kind of file') as string
		});
	});
});

it('exits with 2 for bad usage and with 1 for bad input', async () => {
	const path = folder({ 'ana.json': anas });
	const cases: [string[], number, string][] = [
		[[], 2, 'name the files'],
		[[path, '--gradescope', join(path, 'results.json')], 2, 'needs --assignment'],
		[[path, '--assignment', LINK.split('&')[0]!], 2, "isn't complete"],
		[[path, '--assignment', 'name=Networks&lessons=first-swarm'], 2, 'a due date'],
		[[join(path, 'gone.json')], 1, 'no such file'],
		[[folder({ 'notes.txt': 'Nothing' })], 1, 'no progress file'],
		[[path, '--assignment', writePlan({ ...PLAN, lessons: ['mine'] })], 1, 'use --lessons'],
		[[path, '--metadata', join(path, 'ana.json')], 1, 'no users']
	];
	for (const [argv, code, text] of cases)
		expect(await swarmlab('grade', ...argv)).toMatchObject({ code, stderr: expect.stringContaining(text) as string });
});

it("joins files from home with a live class's ticks and hand-ins", async () => {
	const stored = 'test/stored/0.3.0-9d972808/class/swarmlab-class.jsonl';
	expect(rowsIn((await swarmlab('grade', stored)).stdout)['Ana Lima']?.slice(0, 2)).toEqual(['Verified', '10 of 10']);

	const taught = readLesson(findLessons(['lessons/ship-stack']).files[0]!, course);
	const plan = writePlan({ ...PLAN, lessons: [taught.id], homework: [lesson.id] });
	const done = taught.steps.slice(0, 2).map(({ id }) => id);
	const lessons = { [taught.id]: { step: done[1], done, assisted: [], answers: {} } };
	const lines = [
		{ swarmlab: 'class', version: 4, id: 'a', secret: 'b', plan },
		...['Ana Lima', 'Ben'].map((name) => ({ seat: name, savedAt: 1, work: { id: name, name, at: null, lessons } }))
	];
	const path = folder({
		'class.jsonl': lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
		'home/ana.json': anas
	});
	const csv = join(path, 'marks.csv');
	const { stdout } = await swarmlab('grade', join(path, 'class.jsonl'), join(path, 'home'), '--csv', csv);
	expect(rowsIn(stdout)).toEqual({
		'Ana Lima': ['Verified', '10 of 10'],
		Ben: ['Not handed in', '0 of 10', t.findings.absent]
	});
	expect(stdout).not.toContain('Not counted');
	const column = classTexts.csv.of(taught.title, taught.steps.length);
	expect(csvParse(readFileSync(csv, 'utf8')).map((row) => row[column])).toEqual(['2', '2']);
});
