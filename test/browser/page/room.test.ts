// Tests that a puzzle leaves room for the work on a laptop's screen.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { editor as en } from '../../../src/languages/en/editor.ts';
import { page as texts } from '../../../src/languages/en/page.ts';
import { comeToRest, measureAttention } from '../support/attention.ts';
import { labelFaults } from '../support/readable.ts';
import { openRecording, recordingAtPuzzle } from '../support/recordings.ts';
import { enterTerminal, useSite } from '../support/site.ts';
import { chooseDiagram } from '../support/workspace.ts';

const site = useSite().withoutMotion();
const MAX_CONTROLS = 24;
const STACK = `services:
  web:
    restart: always
    depends_on: [db]
    image: nginx
    environment: ["DB_HOST=\${DB_HOST}"]
${`#${'-'.repeat(59)}\n`.repeat(30)}# ${'long '.repeat(30)}`;

async function open(at: string): Promise<Page> {
	const page = await site.open('#/contents', { viewport: { width: 1366, height: 768 } });
	await openRecording(page, recordingAtPuzzle(at));
	return page;
}

async function expectFewControls(page: Page): Promise<void> {
	await comeToRest(page);
	const { lesson, rest } = await measureAttention(page);
	const controls = [...lesson.controls, ...rest.controls];
	console.log(`${lesson.controls.length} controls in the lesson, and ${rest.controls.length} around it`);
	expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(MAX_CONTROLS);
}

/** Expects the diagram to show every machine without scrolling, and no label that's cut off or covered. */
async function expectReadableDiagram(page: Page): Promise<void> {
	const machines = page.locator('#diagram .focus .node[data-machine]');
	await machines.first().waitFor();
	const outOfView = (): Promise<(string | null)[]> =>
		machines.evaluateAll((all) => {
			const view = document.querySelector('#diagram .place')!.getBoundingClientRect();
			const isOutside = ({ right, bottom }: DOMRect): boolean => right > view.right + 1 || bottom > view.bottom + 1;
			return all.filter((one) => isOutside(one.getBoundingClientRect())).map((one) => one.getAttribute('data-machine'));
		});
	await expect.poll(outOfView).toEqual([]);
	await expect.poll(() => labelFaults(page)).toEqual([]);
}

it('shows 22 lines of 60 characters above the worst note, and few controls until they are pointed at', async () => {
	const page = await open('ship-finale/write');
	await page.locator('#lesson button', { hasText: 'compose.yaml' }).first().click();
	await page.locator('#editor .cm-content').click();
	await expectFewControls(page);
	const close = page.getByRole('button', { name: en.closeFile('compose.yaml') });
	await close.focus();
	expect(await close.evaluate((button) => getComputedStyle(button).opacity)).toBe('1');

	await page.locator('#editor .cm-content').fill(STACK);
	const notes = page.getByRole('list', { name: en.problems });
	await expect.poll(() => notes.innerText()).toContain('.env');
	const text = await page.locator('#editor .cm-scroller').evaluate((scroller) => {
		const heights = [...scroller.querySelectorAll('.cm-line')].map((line) => line.getBoundingClientRect().height);
		const row = Math.min(...heights);
		return {
			rows: Math.floor(scroller.clientHeight / row),
			wrapped: heights.filter((height) => height > 1.5 * row).length,
			hidden: scroller.scrollWidth - scroller.clientWidth
		};
	});
	expect(text.rows).toBeGreaterThanOrEqual(22);
	expect(text).toMatchObject({ wrapped: 1, hidden: 0 });
	expect(await notes.getByRole('listitem').count()).toBe(1);
	await expectReadableDiagram(page);
	await page.getByRole('button', { name: en.allProblems(3) }).click();
	expect(await notes.getByRole('listitem').count()).toBe(3);

	await enterTerminal(page, 'mgr1');
	await expect.poll(() => page.locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(14);
});

it("keeps what a puzzle doesn't need in menus", async () => {
	const page = await open('swarm-managers/rescue');
	await expectFewControls(page);
	await page.getByRole('button', { name: texts.terminal.menu }).click();
	await page.getByRole('menuitem', { name: texts.panes.web }).click();
	await page.locator('[data-pane=web][aria-selected=true]').waitFor();
	await page.locator('#diagram').getByRole('button', { name: texts.diagram.more }).click();
	await page.getByRole('menuitemcheckbox', { name: texts.time.timeline }).click();
	await page.getByRole('button', { name: texts.time.timeline, expanded: true }).waitFor();
	await page.locator('header [data-menu]').click();
	await page.getByRole('button', { name: texts.top.search }).click();
	await page.getByPlaceholder(texts.search.field).waitFor();
});

it('shows a whole form with its result in the Browser, and keeps the diagram readable', async () => {
	const page = await open('ship-finale/release');
	await page.evaluate(async () => {
		window.swarmlab.play();
		await window.swarmlab.run('for name in Ana Bo Cy Di; do curl -s -d name=$name mgr1:8080/cgi-bin/add; done');
	});
	await page.locator('[data-pane=web]').click();
	await page.locator('.web input').fill('mgr1:8080');
	await page.keyboard.press('Enter');
	const last = page.frameLocator('.web iframe').getByText('Version v1');
	await expect.poll(() => last.evaluate((line) => line.getBoundingClientRect().bottom <= innerHeight)).toBe(true);
	await chooseDiagram(page, 'replicas');
	await expectReadableDiagram(page);
});

it("keeps a large cluster's other terminals in a menu", async () => {
	const page = await open('deep-dive-lock/unlock');
	await expectFewControls(page);
	await site.picture(page, 'large-puzzle');
	const { machines } = (await page.evaluate(() => window.swarmlab.recording())).cluster;
	for (const { name } of machines) await enterTerminal(page, name);
	// The step names the first two, and the others are the latest.
	const tabs = await page.locator('[role=tab][data-machine]').allInnerTexts();
	expect(tabs.map((name) => name.trim())).toEqual(['mgr1', 'mgr2', 'wrk2', 'wrk3']);
});
