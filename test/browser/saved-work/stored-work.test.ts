// Opens storage, links and addresses of earlier versions in the page. test/stored checks all examples in Node, so this file only
// takes one path for each version of a format.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readPlan } from '../../../src/classroom/class-plan.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { startClass } from '../../cli/class/running.ts';
import { copyClass, grade, likeRows, rowsIn, type Row } from '../../stored/grading.ts';
import { casesOf } from '../../stored/releases.ts';
import { summaryOf, type Probe, type Session } from '../../stored/summary.ts';
import { download, goTo, press, says } from '../class/room.ts';
import { DIST, shows, useSite } from '../support/site.ts';
import { confirmLearner } from '../support/visit.ts';
import { waitForPage } from '../support/waits.ts';
import { expectWorld } from './expect-world.ts';
import { restoreDatabases, withStorage } from './stored-storage.ts';

const site = useSite().withoutMotion();
const snapshot = (page: Page): Promise<unknown> => page.evaluate(() => window.swarmlab.snapshot());

async function expectSession(page: Page, { at, variantSays, nodes, services, probes }: Session): Promise<void> {
	await page.waitForURL(at ? `**/#/lesson/${at}` : /#\/sandbox\/run/);
	// The address changes before the session exists.
	await page.waitForSelector('#terminal');
	await waitForPage(page);
	// Some sessions were saved while they were paused.
	await page.evaluate(() => window.swarmlab.play());
	if (variantSays) await says(page, '#lesson', variantSays);
	if (nodes) await expect.poll(async () => summaryOf(await snapshot(page)).nodes).toEqual(nodes);
	if (services) await expect.poll(async () => summaryOf(await snapshot(page)).services).toEqual(services);
	await expectWorld(page, probes);
}

interface Resumed {
	/** The dump of localStorage. */
	storage: string;
	/** The learner to confirm, the address to open, and the saved sandbox to choose there. */
	learner?: string;
	open: string;
	sandbox?: string;
	session: Session;
}

describe('the page resumes', () => {
	it.each(casesOf<Resumed>('resumed'))('%s', async (_, { release, expected }) => {
		const { storage, open, learner, sandbox, session } = expected;
		const page = await site.open(learner ? '#/contents' : open, withStorage(site.origin, release, storage));
		if (learner) await goTo(await confirmLearner(page, learner), open);
		if (sandbox) await page.locator('button[data-world]', { hasText: sandbox }).click();
		await expectSession(page, session);
	});
});

describe('the page opens a link to a session, and accepts more commands', () => {
	const links = casesOf<Session & { note?: string }>('sessionLinks');
	const byVersion = Map.groupBy(links, ([, { release, name }]) => release.link(name).split('/')[2]);

	it.each([...byVersion])('version %s', async (_, [first]) => {
		const { release, name, expected } = first![1];
		const page = await site.open(release.link(name));
		await expectSession(page, expected);
		if (expected.note) await says(page, '.page > .note', expected.note);
		const [node = ''] = Object.keys(summaryOf(await snapshot(page)).nodes);
		await page.evaluate((machine) => window.swarmlab.type('echo "is $((1 + 1))"\r', { node: machine }), node);
		await shows(page, node, 'is 2');
	});
});

describe("the class page has the teacher's table from IndexedDB", () => {
	it.each(casesOf<{ rows: Row[] }>('databases'))('%s', async (_, { release, name, expected }) => {
		const page = await site.open('#/contents', withStorage(site.origin, release, name));
		await restoreDatabases(page, release, name);
		await goTo(page, '#/class');
		await expect.poll(() => page.locator('tbody tr').count()).toBe(expected.rows.length);
		expect(rowsIn(await download(page, t.saveCsv))).toMatchObject(likeRows(expected.rows));
	});
});

describe("a live class gets the marks from the teacher's IndexedDB, and another class at its address doesn't", () => {
	it.each(casesOf<{ homework: string; rows: Row[] }>('liveDatabases'))('%s', async (_, { release, name, expected }) => {
		const path = copyClass(release);
		const otherPath = join(path, '../other.jsonl');
		const other = await startClass('--file', otherPath);
		onTestFinished(() => other.stop());
		const page = await site.browser.newPage({ locale: 'en-US' });
		await page.goto(new URL('/files.json', other.link).href);
		await restoreDatabases(page, release, name);
		await page.goto(other.teacher);
		await press(page, t.names.title);
		await page.getByLabel(t.names.inFile).fill('Learner Z');
		await expect.poll(() => readFileSync(otherPath, 'utf8')).toContain('Learner Z');
		expect(readFileSync(otherPath, 'utf8')).not.toContain('decision');
		await page.goto('about:blank');
		await other.stop();

		const server = await startClass('--file', path, '--port', other.port, '--name', 'Class C');
		onTestFinished(() => server.stop());
		const decisions = (): number => readFileSync(path, 'utf8').split('{"key":"decision ').length;
		const before = decisions();
		await page.goto(server.teacher);
		await page.getByLabel(t.homework.marksFor).selectOption({ label: expected.homework });
		const graded = expected.rows.filter(({ points }) => points !== undefined);
		await says(page, '#statuses', `${t.marks.statuses.graded} ${graded.length}`);
		for (const { name } of expected.rows.filter((row) => !graded.includes(row))) await says(page, '#attendance', name);
		const rows = rowsIn(await download(page, t.saveCsv));
		expect(rows).toMatchObject(likeRows(expected.rows));
		await expect.poll(decisions).toBeGreaterThan(before);
		// The page uploads its files after its decisions.
		await expect.poll(async () => (await grade(path, '--assignment', expected.homework)).rows).toEqual(rows);
	});
});

describe('an address still leads to its cluster', () => {
	it.each(casesOf<{ probes?: Probe[]; snapshot?: object }>('addresses'))(
		'%s',
		async (_, { release, name, expected }) => {
			const page = await site.open(release.link(name));
			await expectWorld(page, expected.probes);
			await page.evaluate(() => window.swarmlab.speed(10));
			await expect.poll(() => snapshot(page)).toMatchObject(expected.snapshot ?? {});
		}
	);
});

describe("a ready plan's address shows a plan with its lesson", () => {
	it.each(casesOf<{ count: number }>('readyPlans'))('%s', async (_, { release, name, expected }) => {
		const plans = Object.entries(release.link<Record<string, string>>(name));
		expect(plans).toHaveLength(expected.count);
		const page = await site.open('#/class');
		const lessons = async (): Promise<readonly string[] | undefined> =>
			readPlan((await page.locator('.ready-plan .link input').inputValue()).split('#/class/')[1]!)?.lessons;
		for (const [hash, lesson] of plans) {
			await goTo(page, hash);
			await expect.poll(lessons, { message: hash }).toContain(lesson);
		}
	});
});

interface Anchors {
	pages: string[];
	/** The entry of links.json with the IDs, how many there are, and what precedes each in the pages. */
	ids: string;
	count: number;
	prefix?: string;
}

describe('without scripts, a page has its anchors', () => {
	it.each(casesOf<Anchors>('anchors'))('%s', async (_, { release, expected }) => {
		const { pages, ids, count, prefix = '' } = expected;
		const anchors = [release.link<string | string[]>(ids)]
			.flat()
			.flatMap((some) => some.split(' '))
			.map((id) => prefix + id);
		expect(anchors).toHaveLength(count);
		const page = await site.browser.newPage({ javaScriptEnabled: false });
		for (const name of pages) {
			await page.goto(`${site.origin}/${name}#${anchors.at(-1)!}`);
			const shown = await page.locator('[id]:visible').evaluateAll((all) => all.map(({ id }) => id));
			expect(shown, name).toEqual(expect.arrayContaining(anchors));
			expect(await page.locator(':target').getAttribute('id')).toBe(anchors.at(-1));
		}
	});
});

describe("without scripts, a figure's page shows the figure", () => {
	it.each(casesOf<{ endings: string[] }>('figurePages'))('%s', async (_, { release, name, expected }) => {
		const paths = expected.endings.flatMap((ending) =>
			release.link<string[]>(name).map((id) => `embed/figures/${id}${ending}`)
		);
		// All pages come from one template, so the browser only shows the first.
		for (const path of paths)
			expect(readFileSync(join(DIST, path), 'utf8'), path).toMatch(/<div data-still=[^]*class="drawn/);
		const page = await site.browser.newPage({ javaScriptEnabled: false });
		await page.goto(`${site.origin}/${paths[0]!}`);
		expect(await page.locator('[data-still]:visible').first().textContent()).toMatch(/\w/);
	});
});
