// Tests that links, files and storage from version 0.2.0 still open with the same meaning.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { branches } from '../../../src/languages/en/branches.ts';
import { classTexts } from '../../../src/languages/en/class.ts';
import { learnerTexts } from '../../../src/languages/en/page/learner.ts';
import { timeMachine } from '../../../src/languages/en/page/time-machine.ts';
import { serveStatic } from '../../support/static-site.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { EXPECTED, fixture, LINKS, readFixture, summaryOf, type Summary } from '../../stored/fixtures.ts';
import { screen, shows, textOf, useSite } from '../support/site.ts';
import { confirmLearner } from '../support/visit.ts';
import { WAIT_TIMEOUT_MS, waitForPage } from '../support/waits.ts';

const site = useSite().withoutMotion();
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
afterAll(() => rmSync(folder, { recursive: true }));

const { worlds, learners } = EXPECTED;

async function hasCluster(page: Page, expected: Summary): Promise<void> {
	await expect.poll(async () => summaryOf(await page.evaluate(() => window.swarmlab.snapshot()))).toEqual(expected);
}

const goTo = (page: Page, hash: string): Promise<unknown> => page.evaluate((to) => (location.hash = to), hash);

/** Returns the current learner's saved progress. */
function progressOf(page: Page, lesson: string): Promise<unknown> {
	return page.evaluate((id) => {
		const current = JSON.parse(localStorage.getItem('swarmlab.current') ?? '""') as string;
		const own = localStorage.getItem(`swarmlab.of.${current}.progress.${id}`);
		return JSON.parse(own ?? localStorage.getItem(`swarmlab.progress.${id}`) ?? 'null') as unknown;
	}, lesson);
}

/** Returns the steps that the contents page marks as done, whether or not the learner viewed the solution. */
const doneSteps = (page: Page, lesson: string): Promise<string[]> =>
	page
		.locator(`.cells a[href^="#/lesson/${lesson}/"][aria-label*=", done"]`)
		.evaluateAll((links) => links.map((link) => link.getAttribute('href')!.replace(/.*\//, '')));

describe('a session link', () => {
	it('opens the shared branch with its terminal and its note, and accepts more commands', async () => {
		const page = await site.open(LINKS.session);
		await hasCluster(page, worlds.sandbox);
		await expect.poll(() => page.locator('.page > .note').textContent()).toContain(EXPECTED.note);
		expect(await screen(page, 'mgr1')).toContain('--name api');
		await page.evaluate(() => window.swarmlab.type('docker secret ls --format "is {{.Name}}"\r', { node: 'mgr1' }));
		await shows(page, 'mgr1', 'is pw');
	});

	it('opens a lesson at its step', async () => {
		const page = await site.open(LINKS.lessonSession);
		await hasCluster(page, worlds.lessonSession);
		expect(page.url()).toMatch(/#\/lesson\/first-swarm\/scale$/);
	});
});

it("a class link has the class's name, its lessons in order and its text size", async () => {
	const page = await site.open(LINKS.class);
	await page.getByLabel(classTexts.join.name).fill('Ana');
	await page.getByRole('button', { name: classTexts.join.start }).click();
	await expect
		.poll(() => page.locator('.course a.title').evaluateAll((links) => links.map((one) => one.getAttribute('href'))))
		.toEqual(EXPECTED.class.lessons.map((id) => `#/lesson/${id}`));
	expect(await page.locator('.who').textContent()).toContain(EXPECTED.class.name);
	expect(await page.locator('html').evaluate((root) => root.style.fontSize)).toBe('125%');
});

describe('progress', () => {
	const rows = (page: Page) => page.locator('tbody tr');

	async function hasRow(page: Page, name: string): Promise<void> {
		const { done, assisted = [] } = learners[name]!;
		const row = rows(page).filter({ has: page.getByText(name, { exact: true }) });
		const label = classTexts.table.cell(new Set([...done, ...assisted]).size, EXPECTED.steps.length, assisted.length);
		await row.getByRole('img', { name: label }).waitFor();
		expect(await row.textContent()).not.toContain(classTexts.table.edited);
	}

	it.each(Object.keys(LINKS.codes))('is restored from the code of %s', async (name) => {
		const page = await site.open('#/contents');
		await page.getByRole('button', { name: learnerTexts.code }).click();
		await page.locator('dialog textarea').fill(LINKS.codes[name]!);
		await page.getByRole('button', { name: classTexts.code.load }).click();
		const { done, assisted } = learners[name]!;
		await expect
			.poll(() => progressOf(page, 'first-swarm'))
			.toMatchObject({ done: expect.arrayContaining(done), assisted });
	});

	it('is read by the class page from codes in a chat log', async () => {
		const page = await site.open('#/class');
		const chat = Object.values(LINKS.codes).map((code, i) => `10:3${i}\nHere's mine: ${code} Thanks!`);
		await page.locator('main textarea').fill(chat.join('\n'));
		await page.getByRole('button', { name: classTexts.pasteAdd }).click();
		for (const name of Object.keys(learners)) await hasRow(page, name);
	});

	it('is restored from a file, with its answers', async () => {
		const page = await site.open('#/contents');
		await page.locator('input[type=file]').first().setInputFiles(fixture('progress/formula.json'));
		const { done, assisted, answers } = learners['=1+1']!;
		await expect
			.poll(() => progressOf(page, 'first-swarm'))
			.toMatchObject({ done: expect.arrayContaining(done), assisted, answers });
	});

	it('in files and a zip is read by the class page, which marks the edited one and writes a safe CSV', async () => {
		const page = await site.open('#/class');
		const files = ['formula.json', 'edited-by-hand.json', 'submissions.zip'].map((name) => fixture(`progress/${name}`));
		await page.locator('main input[type=file]').first().setInputFiles(files);
		await hasRow(page, '=1+1');
		await hasRow(page, '王小明');
		expect(await rows(page).filter({ hasText: 'Copycat' }).textContent()).toContain(classTexts.table.edited);
		const [download] = await Promise.all([
			page.waitForEvent('download'),
			page.getByRole('button', { name: classTexts.saveCsv }).click()
		]);
		const [, ...lines] = (await textOf(download)).trimEnd().split('\r\n');
		expect(lines.map((line) => line.split(',')[0]!.replaceAll('"', '')).sort()).toEqual(["'=1+1", 'Copycat', '王小明']);
	});
});

it.each(['sandbox', 'faults'] as const)('the recording %s.json opens in the page', async (name) => {
	const page = await site.open('#/contents');
	await page
		.locator('input[type=file]')
		.first()
		.setInputFiles(fixture(`recordings/${name}.json`));
	await page.waitForURL(/#\/sandbox\/run\//);
	await waitForPage(page);
	await hasCluster(page, worlds[name]);
});

describe("the browser's storage", () => {
	async function opened(file: string, hash: string): Promise<Page> {
		const stored = JSON.parse(readFixture(`storage/${file}.json`)) as Record<string, Record<string, string>>;
		const localStorage = Object.entries(stored['localStorage']!).map(([name, value]) => ({ name, value }));
		return site.open(hash, { storageState: { cookies: [], origins: [{ origin: site.origin, localStorage }] } });
	}

	async function openSandbox(page: Page, name: string): Promise<void> {
		await goTo(page, '#/sandbox');
		await page.locator('button[data-world]', { hasText: name }).click();
		await page.waitForURL(/#\/sandbox\/run\//);
	}

	it('has the most recent learner, with progress, answers and a named sandbox', async () => {
		const { name, lesson, done, answers } = EXPECTED.secondLearner;
		const page = await confirmLearner(await opened('two-learners', '#/contents'), EXPECTED.secondLearner.name);
		await expect.poll(() => page.locator('.who').textContent()).toContain(name);
		await goTo(page, `#/lesson/${lesson}`);
		await page.waitForSelector('#lesson h1');
		await expect
			.poll(async () => Object.keys(summaryOf(await page.evaluate(() => window.swarmlab.snapshot())).services).sort())
			.toEqual(['my-web', 'stranger', 'util']);
		expect(await progressOf(page, lesson)).toMatchObject({ done, answers });
		await openSandbox(page, '雷的沙盒');
		await hasCluster(page, worlds['雷的沙盒']);
	});

	it('has the other learner, and the branches of their sandbox', async () => {
		const page = await confirmLearner(await opened('two-learners', '#/contents'), EXPECTED.secondLearner.name);
		await page.getByRole('link', { name: learnerTexts.switch }).click();
		await page.getByRole('button', { name: classTexts.join.goOn('=1+1') }).click();
		await expect.poll(() => page.locator('.who').textContent()).toContain('=1+1');
		await expect.poll(() => doneSteps(page, 'first-swarm')).toEqual(expect.arrayContaining(learners['=1+1']!.done));
		await openSandbox(page, 'Old days');
		await hasCluster(page, worlds['Old days']);
		await openSandbox(page, 'Outage drill');
		await hasCluster(page, worlds.sandbox);
		await page.getByRole('button', { name: timeMachine.open(2) }).click();
		await page.getByRole('dialog', { name: branches.title }).getByRole('button', { name: branches.goOn }).click();
		await hasCluster(page, worlds.otherBranch);
	});

	it("has the teacher's class", async () => {
		const page = await opened('teacher', '#/class');
		await page.getByRole('button', { name: classTexts.plan.title }).click();
		const link = await page.getByRole('textbox', { name: classTexts.plan.link }).inputValue();
		// Since format 2, a class link has a version and an end marker.
		expect(link).toBe(`${site.origin}/${LINKS.class.replace('name=', 'v=2&name=')}&end`);
	});
});

/** Opens a page on another origin, which `site.open` would report as an error. */
async function openElsewhere(path: string): Promise<Page> {
	const served = await serveStatic(folder);
	onTestFinished(() => served.close());
	const context = await site.browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
	const page = await context.newPage();
	page.on('pageerror', (error) => site.complaints.push(`thrown: ${String(error)}`));
	await page.goto(`${served.origin}/${path}`);
	return page;
}

it('a lesson of format 1 opens at a renamed step, with its here-document played and its quiz', async () => {
	expect(await swarmlab('site', fixture('lessons'), '--out', join(folder, 'site'))).toMatchObject({ code: 0 });
	const page = await openElsewhere('site/index.html#/lesson/stack-secret/peek');
	await waitForPage(page);
	expect(await page.locator('#lesson h1').textContent()).toBe('Read the secret');
	const { services } = summaryOf(await page.evaluate(() => window.swarmlab.snapshot()));
	expect(services).toEqual({ blog_db: 'postgres 1/1', blog_web: 'nginx 2/2 :8080' });
	await goTo(page, '#/lesson/stack-secret/secret');
	await page.getByText('The managers', { exact: true }).click();
	await page.getByText('REASON-RIGHT').waitFor();
});

it("a post's labs work without CORS headers, with their attributes, methods and events", async () => {
	const post = readFixture('host.html')
		.replaceAll('%SITE%', `${site.origin}/`)
		.replace('%SESSION%', LINKS.session.replace('#/session/', ''))
		.replace('%LESSON_SESSION%', LINKS.lessonSession.replace('#/session/', ''));
	writeFileSync(join(folder, 'post.html'), post);
	const page = await openElsewhere('post.html');
	await page.waitForFunction(() => customElements.get('swarm-lab'));
	const call = async (lab: string, method: string, ...given: unknown[]): Promise<unknown> => {
		await page.locator(`#${lab}`).scrollIntoViewIfNeeded();
		return page.evaluate(
			([id, name, args]) => {
				const element = document.getElementById(id)!;
				return (Reflect.get(element, name) as (...args: unknown[]) => unknown).apply(element, args);
			},
			[lab, method, given] as const
		);
	};
	const cluster = async (lab: string): Promise<Summary> => summaryOf(await call(lab, 'snapshot'));
	const heard = (lab: string, name: string): Promise<unknown[]> =>
		page.evaluate(
			([id, event]) =>
				(Reflect.get(window, 'heard') as { lab: string; name: string; detail: unknown }[])
					.filter((one) => one.lab === id && one.name === event)
					.map(({ detail }) => detail),
			[lab, name]
		);

	await expect.poll(() => heard('frame', 'hello')).toContainEqual({ type: 'swarm-lab:hello', v: 1 });
	await expect.poll(() => heard('lesson', 'ready')).toMatchObject([{ lesson: 'first-swarm', steps: ['init', 'join'] }]);
	expect(await call('lesson', 'run', 'docker swarm init')).toMatchObject({ code: 0 });
	await expect.poll(() => heard('lesson', 'check')).toMatchObject([{ step: 'init', passed: true }]);
	await call('lesson', 'goto', 'join');
	await expect.poll(() => heard('lesson', 'step')).toContainEqual({ lesson: 'first-swarm', step: 'join' });
	const { stdout } = (await call('lesson', 'run', 'docker swarm join-token worker | grep -o "docker swarm.*"')) as {
		stdout: string;
	};
	for (const node of ['wrk1', 'wrk2']) await call('lesson', 'run', stdout.trim(), { node });
	await expect.poll(() => heard('lesson', 'complete')).toEqual([{ lesson: 'first-swarm' }]);
	expect(await heard('lesson', 'event')).not.toEqual([]);
	expect(await call('lesson', 'share')).toContain(`${site.origin}/#/session/1/`);
	await call('lesson', 'reset');
	expect((await cluster('lesson')).nodes).toEqual({});

	await call('cluster', 'run', 'echo s | docker secret create synced -', { node: 'manager1' });
	expect((await cluster('twin')).secrets).toEqual(['synced']);

	await expect.poll(() => cluster('state')).toEqual(worlds.sandbox);
	expect(Object.keys((await cluster('earlier')).nodes).sort()).toEqual(['mgr1', 'wrk1', 'wrk2']);

	await expect.poll(async () => (await cluster('block')).secrets).toEqual(['from-block']);
	const isUp = async (): Promise<unknown> =>
		((await call('block', 'snapshot')) as { machines: Record<string, { up: boolean }> }).machines['mgr1']!.up;
	await call('block', 'fault', 'power off mgr1');
	await expect.poll(isUp).toBe(false);
	await call('block', 'seek', -1);
	await call('block', 'seek');
	await call('block', 'undo');
	await expect.poll(isUp).toBe(true);
});
