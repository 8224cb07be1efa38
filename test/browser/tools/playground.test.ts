// Tests a sandbox's "What if?", and passing a broken sandbox on as a puzzle.
import { buffer as readAll } from 'node:stream/consumers';
import type { Page } from 'playwright';
import { expect, it, onTestFinished } from 'vitest';
import { readLink } from '../../../src/app/work/links/link.ts';
import { breaking } from '../../../src/languages/en/cluster/breaking.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { puzzle } from '../../../src/languages/en/puzzle.ts';
import { share } from '../../../src/languages/en/share.ts';
import { sandbox, startDatabase } from '../../core/sandbox/sandboxes.ts';
import { serveBlog } from '../blog/blog.ts';
import { openRecording } from '../support/recordings.ts';
import { enterTerminal, picture, prompted, screen, shows, typeLine, useSite } from '../support/site.ts';
import { waitForSession } from '../support/waits.ts';

const site = useSite().withoutMotion();
const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] };
const SYMPTOM = 'The <b>shop</b> is down.';
const textOf = (page: Page, selector: string): Promise<string> => page.locator(selector).innerText();
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

it('answers "What if?" from a copy, by keyboard, and leaves the swarm as it is', async () => {
	const box = sandbox(3, 0);
	const host = startDatabase(box);
	const page = await site.open('#/sandbox');
	await openRecording(page, box.world.recording());
	const hash = await page.evaluate(() => window.swarmlab.hash());
	await page.locator('.focus svg[role=toolbar][data-drawing]').focus();
	const here = (): Promise<string | null> => page.evaluate(() => document.activeElement!.getAttribute('data-machine'));
	for (let i = 0; (await here()) !== host; i++) {
		expect(i).toBeLessThan(12);
		await page.keyboard.press('ArrowDown');
	}
	await page.keyboard.press('Shift+F10');
	await page.getByRole('menuitem', { name: breaking.whatIf.open }).waitFor();
	await page.keyboard.press('w');
	await page.getByRole('menuitem', { name: breaking.whatIf.drain }).press('Enter');
	await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe('what-if');
	expect(await textOf(page, '#what-if strong')).toBe(`db starts empty, and its 3 rows stay behind on ${host}.`);
	expect(await textOf(page, '#what-if')).toContain('The managers keep their quorum. db moves to');
	await page.waitForSelector('#test-show [data-task]');
	await picture(page, 'what-if');
	await page.keyboard.press('Escape');
	await page.waitForSelector('#test-show', { state: 'detached' });
	expect(await page.evaluate(() => window.swarmlab.hash())).toBe(hash);
});

/** Opens a sandbox whose `web` has been broken in a terminal, and fills in the puzzle's form. */
async function makePuzzle(padding = ''): Promise<Page> {
	const box = sandbox(1, 1);
	box.run('docker service create -q --name web -e DB_PASSWORD=Tr0ub4dor -p 8080:80 nginx');
	box.run(`echo ${padding}`);
	box.wait(10);
	box.fault('fill disk wrk1');
	box.fault('empty disk wrk1');
	box.world.terminal('mgr1').input('docker service update -d --constraint-add node.labels.zone==moon web\r');
	box.wait(2);
	const page = await site.open('#/sandbox', CLIPBOARD);
	await openRecording(page, box.world.recording());
	await press(page, en.top.share);
	await press(page, share.puzzle);
	await page.getByRole('checkbox', { name: 'web is running 1 replica of nginx' }).uncheck();
	await page.getByLabel(puzzle.make.symptom).fill(SYMPTOM);
	return page;
}

async function copied(page: Page, what: 'link' | 'embed'): Promise<string> {
	await press(page, puzzle.make[what]);
	await expect.poll(() => textOf(page, 'dialog .said')).toContain(puzzle.make.copied[what]);
	return page.evaluate(() => navigator.clipboard.readText());
}

it('shares a puzzle whose history is hidden until its fix holds, also after a reload', async () => {
	const sender = await makePuzzle();
	await picture(sender, 'puzzle-form');
	const [link, code] = [await copied(sender, 'link'), await copied(sender, 'embed')];
	expect(await sender.getByRole('link', { name: puzzle.make.tryIt }).getAttribute('href')).toBe(link);
	expect(await readLink(link.split('#/session/')[1]!)).not.toContain('Tr0ub4dor');

	const blog = await serveBlog(site.origin, { post: code });
	onTestFinished(() => blog.close());
	await sender.context().close();
	// The blog is another origin, which `site.open` would complain about.
	const post = await site.visit([]);
	await post.goto(`${blog.origin}/post`);
	await post.locator('swarm-lab').evaluate((lab: HTMLElement & { run(line: string): unknown }) => lab.run('true'));
	expect(await post.frameLocator('iframe').locator('#lesson h2').innerText()).toBe(SYMPTOM);
	await post.context().close();

	const page = await site.open(new URL(link).hash);
	await waitForSession(page);
	expect(await textOf(page, '#lesson h2')).toBe(SYMPTOM);
	expect(await textOf(page, '#goals')).toMatch(/^[^\n]*\s*web answers on port 8080 without errors$/);
	expect(await page.locator('.page > .note').count()).toBe(0);
	expect(await page.getByRole('button', { name: en.timeMachine.undo, disabled: false }).count()).toBe(0);
	await press(page, puzzle.fixed);
	await expect.poll(() => textOf(page, '#goals')).toContain(puzzle.shortfalls.stopped({ kind: 'stopped' }));
	await enterTerminal(page, 'mgr1');
	await page.keyboard.press('ArrowUp');
	await typeLine(page, 'undo');
	await prompted(page, 'mgr1');
	await page.reload();
	await waitForSession(page);
	await page.waitForSelector('#diagram [data-mark]');
	expect((await page.content()) + (await screen(page))).not.toMatch(/moon|disk wrk1/);
	await picture(page, 'puzzle');

	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'docker service rollback -d web; echo sent');
	await shows(page, 'mgr1', /^sent/m);
	await press(page, puzzle.fixed);
	await page.waitForSelector('#debrief');
	expect(await textOf(page, '#lesson')).toMatch(/Solved![^]*zone==moon[^]*What you did[^]*rollback/);
	await page.reload();
	await page.waitForSelector('#debrief');
	await picture(page, 'puzzle-solved');
});

it("saves a puzzle that's too long for a link as a file", async () => {
	const page = await makePuzzle(Array.from({ length: 2500 }, (_, i) => (i * i * 7919) % 10_007).join(' '));
	const [download] = await Promise.all([page.waitForEvent('download'), press(page, puzzle.make.file)]);
	await press(page, puzzle.make.close);
	const buffer = await readAll(await download.createReadStream());
	await page
		.locator('input[type=file]')
		.first()
		.setInputFiles({ name: 'p.json', mimeType: 'application/json', buffer });
	await press(page, puzzle.giveUp);
	await page.waitForSelector('#debrief');
	expect(await textOf(page, '#lesson')).toContain('zone==moon');
});
