// Tests that links, files and storage from version 0.3.0 still open with the same meaning.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { branches } from '../../../src/languages/en/branches.ts';
import { timeMachine } from '../../../src/languages/en/page/time-machine.ts';
import { startClass } from '../../cli/class/running.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import {
	CHAT,
	EXPECTED,
	fixture,
	LINKS,
	readFixture,
	rowsLike,
	summaryOf,
	type Summary,
	type WithFile
} from '../../stored/fixtures-0.3.0.ts';
import { screen, textOf, useSite } from '../support/site.ts';
import { confirmLearner } from '../support/visit.ts';
import { WAIT_TIMEOUT_MS, waitForPage } from '../support/waits.ts';
import { clusterChip } from '../support/workspace.ts';

const site = useSite().withoutMotion();
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
afterAll(() => rmSync(folder, { recursive: true }));

const { worlds, assignment, marks, storage } = EXPECTED;
type Rows = Readonly<Record<string, object>>;

const goTo = (page: Page, hash: string): Promise<unknown> => page.evaluate((to) => (location.hash = to), hash);
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const openFile = (page: Page, path: string): Promise<void> =>
	page.locator('input[type=file]').first().setInputFiles(fixture(path));

async function saved(page: Page, button: string): Promise<string> {
	const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
	return textOf(download);
}

async function hasWorld(page: Page, world: Summary | WithFile): Promise<void> {
	const { nodes, services } = world;
	await expect
		.poll(async () => summaryOf(await page.evaluate(() => window.swarmlab.snapshot())))
		.toEqual({ nodes, services });
	if (!('file' in world)) return;
	const { stdout } = await page.evaluate((file) => window.swarmlab.run(`cat ${file}`, { node: 'mgr1' }), world.file);
	expect(stdout).toBe(world.text);
}

async function goesOnInBothBranches(page: Page): Promise<void> {
	const goesOn = async (world: Summary): Promise<void> => {
		await hasWorld(page, world);
		// Retry typing, because the terminal ignores keys until the saved session has finished replaying.
		const typed = async (): Promise<string> => {
			await page.evaluate(() => window.swarmlab.type('docker service ls --format "is {{.Name}}"\r', { node: 'mgr1' }));
			return screen(page, 'mgr1');
		};
		await expect.poll(typed, { interval: 2000 }).toContain(`is ${Object.keys(world.services)[0]}`);
	};
	await goesOn(worlds.branches);
	await page.getByRole('button', { name: timeMachine.open(2) }).click();
	await page.getByRole('dialog', { name: branches.title }).getByRole('button', { name: branches.goOn }).click();
	await goesOn(worlds.otherBranch);
}

async function isInLesson(page: Page, name: 'ship' | 'incident'): Promise<void> {
	await hasWorld(page, worlds[name]);
	expect(page.url()).toContain(`#/lesson/${worlds[name].at}`);
	if (name === 'incident') expect(await page.locator('#lesson').textContent()).toContain(worlds.incident.report);
}

async function hasTable(page: Page, expected: Rows): Promise<void> {
	await expect.poll(async () => rowsLike(expected, await saved(page, t.saveCsv)), { interval: 1000 }).toEqual(expected);
}

async function handsIn(page: Page, expected: Rows): Promise<void> {
	const [file, csv] = [join(folder, 'complete.json'), join(folder, 'marks.csv')];
	writeFileSync(file, await saved(page, t.handIn.save));
	expect(await swarmlab('grade', '--assignment', LINKS.class, '--csv', csv, file)).toMatchObject({ code: 0 });
	expect(rowsLike(expected, readFileSync(csv, 'utf8'))).toEqual(expected);
}

async function joined(): Promise<Page> {
	const page = await site.open(LINKS.class, { timezoneId: 'UTC' });
	await page.getByLabel(t.join.name).fill(assignment.learner);
	await press(page, t.join.start);
	await page.locator('#assignment').waitFor();
	return page;
}

describe('a session link', () => {
	it('has its note and both branches', async () => {
		const page = await site.open(LINKS.sessions.branches);
		await expect.poll(() => page.locator('.page > .note').textContent()).toContain(EXPECTED.note);
		await goesOnInBothBranches(page);
	});

	it('has the file that was edited', async () => {
		await hasWorld(await site.open(LINKS.sessions.files), worlds.files);
	});

	it.each(['ship', 'incident'] as const)('opens the %s lesson where it was', async (name) => {
		await isInLesson(await site.open(LINKS.sessions[name]), name);
	});
});

it.each(['branches', 'files'] as const)('a recording opens with its %s', async (name) => {
	const page = await site.open('#/contents');
	await openFile(page, `recordings/${name}.json`);
	await page.waitForURL(/#\/sandbox\/run\//);
	await waitForPage(page);
	await (name === 'files' ? hasWorld(page, worlds.files) : goesOnInBothBranches(page));
});

it('a class link has its assignment, and gives the same name the same seed', async () => {
	const page = await joined();
	await expect
		.poll(() => page.locator('.course a.title').evaluateAll((links) => links.map((one) => one.getAttribute('href'))))
		.toEqual(assignment.lessons.map((id) => `#/lesson/${id}`));
	const text = (await page.locator('main').innerText()).replace(/11:59\sPM/, '23:59');
	for (const part of [assignment.class, assignment.title, ...assignment.dueUTC]) expect(text).toContain(part);
	await goTo(page, `#/lesson/${assignment.lessons[0]}`);
	await page.locator('#lesson h1').waitFor();
	await waitForPage(page);
	expect(await clusterChip(page)).toContain(String(assignment.seed));
});

it('the class page reads progress codes within a chat', async () => {
	const page = await site.open('#/class');
	await page.locator('main textarea').fill(CHAT);
	await press(page, t.pasteAdd);
	await hasTable(page, EXPECTED.codes);
});

it('the class page gives the same verdicts and points', async () => {
	const page = await site.open('#/class');
	const files = Object.values(marks).map(({ file }) => fixture(`hand-in/${file}`));
	await page.locator('main input[type=file]').first().setInputFiles(files);
	await hasTable(page, marks);
});

it('a learner can open their file and hand it in again', async () => {
	const { file, ...mark } = marks[assignment.learner]!;
	const page = await joined();
	await openFile(page, `hand-in/${file}`);
	await page.getByText(t.handIn.recorded(1, 1, 0)).waitFor();
	await handsIn(page, { [assignment.learner]: mark });
});

describe("the browser's storage", () => {
	interface Stored {
		localStorage: Record<string, string>;
		indexedDB: Record<string, { version: number; stores: Record<string, { keyPath: string; entries: unknown[][] }> }>;
	}
	const stored = (file: string): Stored => JSON.parse(readFixture(`storage/${file}.json`)) as Stored;

	function opened(file: string, hash: string): Promise<Page> {
		const localStorage = Object.entries(stored(file).localStorage).map(([name, value]) => ({ name, value }));
		return site.open(hash, { storageState: { cookies: [], origins: [{ origin: site.origin, localStorage }] } });
	}

	it.each(['ship', 'incident'] as const)("resumes the %s lesson, with an edit that isn't deployed", async (name) => {
		const page = await opened('halfway', `#/lesson/${worlds[name].at.split('/')[0]}`);
		await isInLesson(page, name);
		const progress = await page.evaluate(() => localStorage.getItem('swarmlab.progress.ship-changes'));
		expect(JSON.parse(progress!)).toMatchObject(storage.halfway['ship-changes']!);
	});

	it('has the recorded steps of an assignment', async () => {
		await handsIn(await confirmLearner(await opened('assignment', '#/contents'), '李雷'), storage.assignment);
	});

	it("has the teacher's table", async () => {
		const page = await opened('teacher', '#/contents');
		await page.evaluate(async (databases) => {
			for (const [name, { version, stores }] of Object.entries(databases)) {
				const request = indexedDB.open(name, version);
				request.onupgradeneeded = () => {
					for (const [id, { keyPath, entries }] of Object.entries(stores)) {
						const store = request.result.createObjectStore(id, { keyPath });
						for (const [, value] of entries) store.put(value);
					}
				};
				await new Promise((resolve) => (request.onsuccess = resolve));
				request.result.close();
			}
		}, stored('teacher').indexedDB);
		await goTo(page, '#/class');
		await hasTable(page, storage.teacher);
	});
});

it("a live class's file keeps its secret address, its assignment and its results", async () => {
	const text = readFixture('class/swarmlab-class.jsonl');
	const copy = join(folder, 'class.jsonl');
	writeFileSync(copy, text);
	const server = await startClass('--file', copy, ...assignment.lessons.map((id) => `lessons/${id}`));
	onTestFinished(() => server.stop());
	expect(JSON.parse(text.split('\n')[0]!)).toMatchObject({ secret: server.secret });
	const visit = async (address: string): Promise<Page> => {
		const context = await site.browser.newContext({ locale: 'en-US', serviceWorkers: 'block' });
		context.setDefaultTimeout(WAIT_TIMEOUT_MS);
		const page = await context.newPage();
		await page.goto(address);
		return page;
	};
	await hasTable(await visit(server.teacher), EXPECTED.liveClass);
	const learner = await visit(server.link);
	await learner.getByLabel(t.join.name).fill('Ben');
	await press(learner, t.join.start);
	await learner.getByText(assignment.title).first().waitFor();
});
