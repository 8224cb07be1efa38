// Tests how the Messages diagram and its text alternative show an election and a network partition.
import type { BrowserContextOptions, Page } from 'playwright';
import { expect, it } from 'vitest';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { labelFaults } from '../support/readable.ts';
import { useSite } from '../support/site.ts';
import { showPane } from '../support/touch.ts';
import { pauseClock, waitForAnimations, waitVirtual } from '../support/waits.ts';
import { chooseDiagram, chooseLanguage } from '../support/workspace.ts';
import { stepUntil } from './step-until.ts';

const site = useSite();
const words = CLUSTER_TEXTS.en.messages;

const ARROWS = '.focus [data-mark^="message "]';
const labels = (page: Page): Promise<string[]> =>
	page.locator(ARROWS).evaluateAll((marks) => marks.map((mark) => mark.getAttribute('aria-label') ?? ''));
const fault = (page: Page, text: string): Promise<void> => page.evaluate((words) => window.swarmlab.fault(words), text);

async function open(options: BrowserContextOptions = {}): Promise<Page> {
	const page = await site.open('#/lesson/deep-dive-managers', options);
	await page.locator('#lesson h1').focus();
	await page.keyboard.press('Alt+4');
	await page.waitForSelector(ARROWS);
	return page;
}

it('shows an election, an arrow for each message, and the same as text', async () => {
	const page = await open();
	await expect.poll(() => labels(page)).toContainEqual(expect.stringMatching(/^mgr1 sent mgr2 a heartbeat\. It took/));
	await pauseClock(page);
	// Hide the other kinds of messages, which would push the votes out of view within a second.
	for (const name of [words.topics.entries, words.topics.heartbeats, words.topics.requests])
		await page.getByRole('button', { name, exact: true }).click();
	await fault(page, 'power off mgr1');
	const vote = /^mgr\d gave mgr\d its vote in term \d+\. It took/;
	await stepUntil(page, async () => (await labels(page)).some((label) => vote.test(label)));

	// Hide the responses, which leaves only vote requests. The requests to mgr1 end in a cross.
	await page.getByRole('button', { name: words.answers, exact: true }).click();
	await waitForAnimations(page);
	const requests = await labels(page);
	expect(requests.filter((label) => !/ asked mgr\d for its vote in term/.test(label))).toEqual([]);
	const lost = page.locator(`${ARROWS}[data-fate=lost]`);
	expect(await lost.last().getAttribute('aria-label')).toContain('It got lost because the other machine');
	expect(await lost.last().locator('.head').count()).toBe(0);
	expect(await labelFaults(page)).toEqual([]);
	await site.picture(page, 'messages-election');

	// Move through the arrows by keyboard. Each has a description, and the explanation line follows the focus.
	await lost.last().focus();
	await page.keyboard.press('Home');
	const here = (): Promise<string | null> => page.evaluate(() => document.activeElement!.getAttribute('aria-label'));
	const walked = [await here()];
	for (const _ of requests.slice(1)) {
		await page.keyboard.press('ArrowDown');
		await expect.poll(here).not.toBe(walked.at(-1));
		walked.push(await here());
	}
	expect(walked).toEqual(requests);
	expect(await page.locator('.focus .foot p').textContent()).toBe(walked.at(-1));
	const sentence = walked.at(-1)!.replace(/\. .*/, '');
	await expect.poll(() => page.locator('#explanation').innerText()).toContain(sentence);

	await page.locator('#lesson h1').focus();
	await page.keyboard.press('Alt+x');
	const rows = page.locator('.focus .text-view tbody tr');
	await expect.poll(() => rows.count()).toBe(requests.length);
	for (const row of await rows.allInnerTexts())
		expect(row).toMatch(/^00:\d\d\.\d{3}\s+mgr\d\s+mgr\d\s+vote request\s+(arrived|lost)/);
	await site.picture(page, 'messages-text');
});

it('shows what a split network loses, zooms with buttons, keys and the wheel, and only draws the visible part', async () => {
	const page = await open({ reducedMotion: 'reduce' });
	await fault(page, 'partition mgr1 mgr2 wrk1 | mgr3 mgr4 wrk2');
	const cut = /^mgr1 sent mgr3 a heartbeat\. It got lost because the network is split between the two\.$/;
	await expect.poll(() => labels(page)).toContainEqual(expect.stringMatching(cut));
	await pauseClock(page);
	await waitForAnimations(page);
	await site.picture(page, 'messages-partition');

	// Follow the latest arrow that has a slant. Latencies are rounded to whole ms, so one in seven arrows is level.
	const mark = await page
		.locator(`${ARROWS}[data-fate=arrived] .line`)
		.evaluateAll(
			(lines: SVGPathElement[]) => lines.findLast((line) => line.getBBox().height > 0)!.parentElement!.dataset['mark']!
		);
	const latest = page.locator(`.focus [data-mark="${mark}"]`);
	const latestSlant = (): Promise<number> =>
		latest.locator('.line').evaluate((line: SVGPathElement) => line.getBBox().height);
	const before = await latestSlant();
	await page.getByRole('button', { name: words.zoomIn }).click();
	await expect.poll(latestSlant).toBeGreaterThan(before * 2);
	await latest.focus();
	await page.keyboard.press('-');
	await expect.poll(latestSlant).toBeCloseTo(before, 0);
	await page.locator('.focus .scroller').hover();
	await page.keyboard.down('Control');
	await page.mouse.wheel(0, 100);
	await page.keyboard.up('Control');
	await expect.poll(latestSlant).toBeLessThan(before / 2);

	await page.getByRole('button', { name: words.zoomIn }).click();
	await chooseDiagram(page, 'replicas');
	await page.evaluate(() => (window.swarmlab.speed(9), window.swarmlab.play()));
	await fault(page, 'heal');
	// In a minute, the managers exchange hundreds of heartbeats. From 10× on, the page wouldn't get them.
	await waitVirtual(page, 60_000);
	await pauseClock(page);
	await chooseDiagram(page, 'messages');
	await page.waitForSelector(ARROWS);
	expect(await page.locator(ARROWS).count()).toBeLessThan(200);

	await chooseLanguage(page, 'zh-CN');
	await expect.poll(() => labels(page)).toContainEqual(expect.stringMatching(/ 向 mgr\d 发送了心跳。用时 /));
	await page.setViewportSize({ width: 390, height: 844 });
	await showPane(page, 'diagram');
	await page.waitForSelector(ARROWS);
	await expect.poll(() => labelFaults(page)).toEqual([]);
	await site.picture(page, 'messages-phone');
	expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});
