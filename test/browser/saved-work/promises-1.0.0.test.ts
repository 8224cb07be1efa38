// Tests that links, files and storage from version 1.0.0 still open with the same meaning.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright';
import { expect, it, onTestFinished } from 'vitest';
import { readPlan } from '../../../src/classroom/class-plan.ts';
import { classTexts } from '../../../src/languages/en/class.ts';
import { serveStatic } from '../../support/static-site.ts';
import { EXPECTED, LINKS, readFixture } from '../../stored/fixtures-1.0.0.ts';
import { useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS } from '../support/waits.ts';
import { expectWorld } from './expect-world.ts';

const site = useSite().withoutMotion();
const { project, practice } = EXPECTED;

function withStorage(name: string): BrowserContextOptions {
	const stored = JSON.parse(readFixture(`storage/${name}.json`)) as { localStorage: Record<string, string> };
	const localStorage = Object.entries(stored.localStorage).map(([name, value]) => ({ name, value }));
	return { storageState: { cookies: [], origins: [{ origin: site.origin, localStorage }] } };
}

async function expectProgress(page: Page, expected: Readonly<Record<string, object>>): Promise<void> {
	for (const [lesson, progress] of Object.entries(expected)) {
		const stored = await page.evaluate((id) => localStorage.getItem(`swarmlab.progress.${id}`), lesson);
		expect(JSON.parse(stored!)).toMatchObject(progress);
	}
}

async function expectProject(page: Page): Promise<void> {
	// Resume the simulation, because the session was saved while it was paused.
	await page.evaluate(() => window.swarmlab.play());
	await expectWorld(page, project.probes);
	expect(page.url()).toContain(`#/lesson/${project.at}`);
	// The password depends on the project's variant, so this checks that the learner's variant was restored.
	expect(await page.locator('#lesson').textContent()).toContain('reed-igloo-94');
	const { inputs } = await page.evaluate(() => window.swarmlab.recording());
	expect(inputs.map((input) => (input.type === 'key' ? input.data : '')).join('')).toContain(project.typed);
}

it("the browser's storage has a project's variant, step, tick, cluster and edited file", async () => {
	const page = await site.open('#/lesson/ship-project', withStorage('project'));
	await expectProject(page);
	await expectProgress(page, project.progress);
});

it('a link to a project restores the same state in another browser', async () => {
	await expectProject(await site.open(LINKS.session));
});

it('a practised incident keeps its tick, and is offered again after three days', async () => {
	const page = await site.open('#/', { ...withStorage('practice'), timezoneId: 'UTC' });
	for (const [date, offers] of [
		[practice.notYet, 0],
		[practice.due, 1]
	] as const) {
		await page.addInitScript((now) => (Date.now = () => now), Date.parse(date));
		await page.reload();
		await page.locator('#home-go-on').waitFor();
		const offer = page.locator(`section:has(#home-practice) a[href^="#/lesson/${practice.lesson}"]`);
		await expect.poll(() => offer.count(), { message: date }).toBe(offers);
	}
	await expectProgress(page, practice.progress);
});

it("a plan's class link has its name and lessons, and all plans open", async () => {
	const page = await site.open(LINKS.class);
	await page.getByText(classTexts.join.welcome(EXPECTED.class.name)).waitFor();
	await page.getByLabel(classTexts.join.name).fill('Ana');
	await page.getByRole('button', { name: classTexts.join.start, exact: true }).click();
	const listed = async (): Promise<string[]> => {
		const links = await page
			.locator('main a[href^="#/lesson/"]')
			.evaluateAll((all) => all.map((a) => a.getAttribute('href')!));
		return [...new Set(links.map((href) => href.split('/')[2]!))];
	};
	await expect.poll(listed).toEqual(EXPECTED.class.lessons);
	for (const [hash, lesson] of Object.entries(LINKS.plans)) {
		await page.evaluate((to) => (location.hash = to), hash);
		const lessons = async (): Promise<readonly string[] | undefined> =>
			readPlan((await page.locator('.ready-plan .link input').inputValue()).split('#/class/')[1]!)?.lessons;
		await expect.poll(lessons, { message: hash }).toContain(lesson);
	}
});

it.each(Object.values(LINKS.errorPages))('all anchors in %s work without scripts', async (name) => {
	const page = await site.browser.newPage({ javaScriptEnabled: false });
	const anchors = LINKS.errors.split(' ');
	await page.goto(`${site.origin}/${name}#${anchors.at(-1)!}`);
	const shown = await page.locator('[id]:visible').evaluateAll((all) => all.map(({ id }) => id));
	expect(shown).toEqual(expect.arrayContaining(anchors));
	expect(await page.locator(':target').getAttribute('id')).toBe(anchors.at(-1));
	console.log(`${anchors.length} anchors in ${name}`);
	expect(anchors).toHaveLength(64);
});

it("an error's address opens a cluster with its cause", async () => {
	await expectWorld(await site.open(LINKS.errorSession), EXPECTED.error.probes);
});

it("a post's buttons share one cluster, and obey its hints", async () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
	writeFileSync(
		join(folder, 'index.html'),
		readFixture('post/post.html').replace('https://swarmlab.example', site.origin)
	);
	const host = await serveStatic(folder);
	onTestFinished(() => {
		host.close();
		rmSync(folder, { recursive: true });
	});
	const page = await site.browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
	page.setDefaultTimeout(WAIT_TIMEOUT_MS);
	await page.goto(host.origin);
	const { buttons } = EXPECTED.post;
	const bars = page.locator('swarm-lab-run');
	await expect.poll(() => bars.count()).toBe(buttons.length);
	// Sort the button bars by their position on the page, because Playwright lists elements in shadow roots last.
	const tops = await bars.evaluateAll((all) => all.map((bar) => bar.getBoundingClientRect().top));
	const order = [...tops.keys()].sort((a, b) => tops[a]! - tops[b]!);
	for (const [i, probes] of buttons.entries()) {
		const bar = bars.nth(order[i]!);
		await bar.locator('.run').click();
		await expect.poll(() => bar.locator('.status').textContent()).toMatch(probes.length > 0 ? /^(Ran|Saved)/ : /beta/);
		await expectWorld(page, probes);
	}
});
