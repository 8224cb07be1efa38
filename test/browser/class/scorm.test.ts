// Tests a SCORM package in a mock learning platform, which is built on scorm-again and stores each learner's data.
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright';
import { afterAll, expect, it } from 'vitest';
import { embed } from '../../../src/languages/en/embed.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { useSite } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';

const out = mkdtempSync(join(tmpdir(), 'swarmlab-scorm-'));
afterAll(() => rmSync(out, { recursive: true }));
const LMS = `
const student = new URLSearchParams(location.search).get('student');
const launch = new URLSearchParams(location.search).get('launch') ?? '';
const api = new Scorm12API({ autocommit: false, logLevel: 5 });
api.loadFromJSON({ core: { student_id: student, student_name: student + ', Amara' } });
const known = localStorage.getItem('lms.' + student + launch);
if (known) api.loadFromJSON(JSON.parse(known));
api.loadFromJSON({ core: JSON.parse(new URLSearchParams(location.search).get('core') ?? '{}') });
window.API = api;
const keep = () => localStorage.setItem('lms.' + student + launch, JSON.stringify(api.renderCMIToJSONObject().cmi));
api.on('LMSCommit', keep);
api.on('LMSFinish', keep);
document.querySelector('iframe').src = launch || 'package/index.html';
`;
async function unpack(folder: string, ...options: string[]): Promise<void> {
	const zip = join(out, `${folder}.zip`);
	expect(await swarmlab('site', ...options, '--out', zip)).toMatchObject({ code: 0, stderr: '' });
	for (const [name, bytes] of Object.entries(unzipSync(new Uint8Array(readFileSync(zip))))) {
		const file = join(out, folder, name);
		mkdirSync(dirname(file), { recursive: true });
		writeFileSync(file, bytes);
	}
}

const site = useSite(async () => {
	await unpack('package', '--scorm', 'first-swarm');
	copyFileSync('node_modules/scorm-again/dist/scorm12.min.js', join(out, 'scorm12.min.js'));
	writeFileSync(join(out, 'lms.js'), LMS);
	writeFileSync(
		join(out, 'index.html'),
		`<!doctype html><meta charset="utf-8"><link rel="icon" href="package/favicon.svg">
<iframe title="Lesson" style="width:100%;height:860px;border:0"></iframe>
<script src="scorm12.min.js"></script><script src="lms.js"></script>`
	);
	return out;
}).withoutMotion();

interface Cmi {
	suspend_data: string;
	core: Record<'lesson_status' | 'lesson_location' | 'session_time' | 'student_name', string> & {
		score: { raw: string };
	};
}

/** Returns the platform's data for the current learner. */
const told = (page: Page): Promise<Cmi> =>
	page.evaluate(
		() => (window as unknown as { API: { renderCMIToJSONObject(): { cmi: Cmi } } }).API.renderCMIToJSONObject().cmi
	);

it('a lesson reports completion, score and position to the platform, and resumes there in another browser', async () => {
	const page = await site.browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	const lesson = () => page.frames()[1]! as unknown as Page;
	const open = async (student: string): Promise<void> => {
		await page.goto(`${site.origin}/?student=${student}`);
		await waitForPage(lesson());
	};
	await open('Okafor');
	expect(await lesson().locator('#lesson h1').textContent()).toBe('Create a swarm');
	await expect.poll(async () => (await told(page)).core.lesson_status).toBe('incomplete');
	await lesson().evaluate(() => window.swarmlab.type('docker swarm init\r', { node: 'mgr1' }));
	await lesson()
		.getByRole('button', { name: /^Next: / })
		.click();
	await expect
		.poll(async () => (await told(page)).core)
		.toMatchObject({ lesson_location: 'join', score: { raw: '17' } });

	// Another learner uses the same computer.
	await open('Berg');
	expect(await lesson().locator('#lesson h1').textContent()).toBe('Create a swarm');
	expect(await told(page)).toMatchObject({ core: { score: { raw: '0' } } });

	// The first learner continues in a fresh browser, which only has the platform's data.
	await page.evaluate(() => {
		for (const key of Object.keys(localStorage)) if (!key.startsWith('lms.')) localStorage.removeItem(key);
	});
	await open('Okafor');
	await expect.poll(() => lesson().locator('#lesson h1').textContent()).toBe('Add two machines');
	expect((await told(page)).core.session_time).toBeTruthy();

	// Store progress in which every step but the last is done.
	const steps = ['init', 'join', 'service', 'scale', 'lose'];
	await page.evaluate((done) => {
		const progress = { step: 'back', done, assisted: ['lose'], answers: {} };
		localStorage.setItem('lms.Lin', JSON.stringify({ suspend_data: JSON.stringify(progress) }));
	}, steps);
	await open('Lin');
	await expect.poll(() => lesson().locator('#lesson h1').textContent()).toBe('Use the machine again');
	await expect
		.poll(async () => (await told(page)).core)
		.toMatchObject({ lesson_status: 'incomplete', score: { raw: '67' } });
	const run = (command: string) => lesson().evaluate((line) => window.swarmlab.run(line, { node: 'mgr1' }), command);
	await lesson().evaluate(() => window.swarmlab.fault('power on wrk2'));
	await expect.poll(async () => (await run('docker node ls --filter name=wrk2')).stdout).toContain('Ready');
	await run('docker service scale web=9');
	await expect
		.poll(async () => (await told(page)).core)
		.toMatchObject({ lesson_status: 'completed', score: { raw: '83' } });
	expect((await told(page)).suspend_data.length).toBeLessThanOrEqual(4096);
	await page.close();
});

it('a new attempt starts at 0, and a review changes nothing', async () => {
	const page = await site.browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	const lesson = () => page.frames()[1]! as unknown as Page;
	const kept = async (): Promise<Cmi> =>
		JSON.parse((await page.evaluate(() => localStorage.getItem('lms.Lin')))!) as Cmi;
	/** Launches the lesson with `cmi` as the learning platform's stored data for the attempt. */
	const launch = async (cmi: object, core: object): Promise<void> => {
		await page.goto(`${site.origin}/lms.js`);
		await page.evaluate((text) => localStorage.setItem('lms.Lin', text), JSON.stringify(cmi));
		await page.goto(`${site.origin}/?student=Lin&core=${JSON.stringify(core)}`);
		await waitForPage(lesson());
	};
	const doFirstStep = async (): Promise<void> => {
		await lesson().evaluate(() => window.swarmlab.type('docker swarm init\r', { node: 'mgr1' }));
		await lesson()
			.getByRole('button', { name: /^Next: / })
			.click();
		await expect.poll(() => lesson().locator('#lesson h1').textContent()).toBe('Add two machines');
	};
	const completed = { core: { lesson_status: 'completed', score: { raw: '100' } } };
	const done = ['init', 'join', 'service', 'scale', 'lose', 'back'];
	const suspend_data = JSON.stringify({ step: 'init', done, assisted: [], answers: {} });
	await launch({ ...completed, suspend_data }, { entry: 'resume' });

	await launch({}, { entry: 'ab-initio' });
	await expect.poll(async () => (await told(page)).core.score.raw).not.toBe('');
	expect((await told(page)).core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '0' } });
	await doFirstStep();
	await expect.poll(async () => (await kept()).core.score.raw).toBe('17');

	// Resuming must continue the second attempt, although the first is still in the browser's storage.
	await launch(await kept(), { entry: 'resume' });
	expect(await lesson().locator('#lesson h1').textContent()).toBe('Add two machines');
	await page.goto(`${site.origin}/lms.js`);
	expect((await kept()).core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '17' } });

	await launch(completed, { lesson_mode: 'review', credit: 'no-credit' });
	expect(await lesson().locator('.note').first().textContent()).toContain(embed.notCounted);
	await doFirstStep();
	await page.goto(`${site.origin}/lms.js`);
	expect(await kept()).toMatchObject({ ...completed, suspend_data: '' });
	await page.close();
});

it('each lesson of a chapter is an item with its own page and result', async () => {
	await unpack('chapter', '--scorm', 'accessing-services', '--scorm', 'first-swarm');
	const page = await site.browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	const launches = await page.evaluate(
		(text) => {
			const xml = new DOMParser().parseFromString(text, 'text/xml');
			const target = (item: Element) =>
				xml.querySelector(`resource[identifier="${item.getAttribute('identifierref')}"]`)!;
			return [...xml.querySelectorAll('item')].map((item) => target(item).getAttribute('href')!);
		},
		readFileSync(join(out, 'chapter/imsmanifest.xml'), 'utf8')
	);
	expect(launches).toHaveLength(4);
	const lesson = () => page.frames()[1]! as unknown as Page;
	const open = async (launch: string): Promise<void> => {
		await page.goto(`${site.origin}/?student=Okafor&launch=chapter/${launch}`);
		await waitForPage(lesson());
	};
	await open(launches[3]!);
	await lesson().evaluate(() => window.swarmlab.type('docker swarm init\r', { node: 'mgr1' }));
	await expect.poll(async () => (await told(page)).core.score.raw).toBe('17');
	await open(launches[0]!);
	expect(lesson().url()).toContain('#/lesson/access-');
	await expect
		.poll(async () => (await told(page)).core)
		.toMatchObject({ lesson_status: 'incomplete', score: { raw: '0' } });
	expect(await lesson().locator('#site-index').textContent()).not.toContain('first-swarm');
	await open(launches[3]!);
	expect((await told(page)).core.score.raw).toBe('17');
	await page.close();
});
