// Tests that a worker that hangs or crashes doesn't freeze the page or lose work.
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { packSession } from '../../../src/app/work/links/link-data.ts';
import { writeLink } from '../../../src/app/work/links/link.ts';
import { sandboxRecording } from '../../../src/app/tools/sandbox/start-shape.ts';
import type { Recording } from '../../../src/core/world/recording.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { BUGS, faultySite } from '../support/faulty-site.ts';
import { axe, prompted, shows, startSandbox, textOf, useSite } from '../support/site.ts';
import { waitForMachines, waitForPage } from '../support/waits.ts';
import { openMenu } from '../support/workspace.ts';

const site = useSite(faultySite()).withoutMotion();
const offer = (page: Page): Locator => page.locator('.stopped');
const type = (page: Page, line: string): Promise<void> =>
	page.evaluate((keys) => window.swarmlab.type(keys), `${line}\r`);

/** Opens a page with a fake clock, which doesn't affect the worker. */
async function open(hash: string): Promise<Page> {
	const page = await site.open('#/class');
	await page.context().clock.install();
	await page.goto('about:blank');
	await page.goto(`${site.origin}/${hash}`);
	return page;
}

/** Waits until the page has saved a marker that the worker is unresponsive, optionally after `reached` inputs. */
async function waitForRisk(page: Page, reached?: number): Promise<void> {
	const risks = (): Promise<string[]> =>
		page.evaluate(() => Object.entries(localStorage).flatMap(([key, text]) => (key.includes('risk.') ? text : [])));
	if (reached === undefined) await expect.poll(risks).toHaveLength(1);
	else await expect.poll(risks).toEqual([String(reached)]);
}

/** Advances the fake clock until the watchdog stops the worker and the page offers to recover. */
async function waitForOffer(page: Page): Promise<void> {
	await expect.poll(() => page.clock.runFor(2000).then(() => offer(page).count())).toBe(1);
}

async function goOnBefore(page: Page, bug: string): Promise<void> {
	expect(await offer(page).textContent()).toContain(bug);
	await offer(page).getByRole('button', { name: en.stopped.before }).press('Enter');
	await page.waitForFunction(() => document.activeElement?.closest('.xterm') != null);
	await page.keyboard.type('cat notes\r');
	await shows(page, 'mgr1', /cat notes\nmine\n/);
	expect(await offer(page).count()).toBe(0);
}

async function saved(page: Page, place: Locator): Promise<string> {
	const download = page.waitForEvent('download');
	await place.getByRole('button', { name: en.stopped.save }).click();
	return textOf(await download);
}

it('stops a sandbox that hangs, offers recovery again after a reload, and keeps the later inputs as a branch', async () => {
	const page = await open('#/sandbox');
	await startSandbox(page, 1, 0);
	await page.evaluate(() => window.swarmlab.run('echo mine > notes'));
	await type(page, BUGS.hangs);
	await waitForOffer(page);
	await expect.poll(() => page.workers()).toEqual([]);
	expect(await offer(page).textContent()).toContain(en.stopped.hang);
	expect(await saved(page, offer(page))).toContain(BUGS.hangs);
	expect(await axe(page)).toEqual([]);

	await page.reload();
	await waitForMachines(page);
	expect(await offer(page).textContent()).toContain(en.stopped.crash);
	await goOnBefore(page, BUGS.hangs);
	await page.reload();
	await waitForPage(page);
	await shows(page, 'mgr1', /cat notes\nmine\n/);
	// Comparing branches must not trigger the hang again.
	await page.getByRole('button', { name: /branches/i }).click();
	await page.getByRole('dialog').locator('button.toggle').click();
	await page.getByRole('dialog').getByRole('table').waitFor();
	expect(await page.getByRole('dialog').textContent()).toContain('x=hangs');
});

it("doesn't replay a lesson's input that crashed the tab", async () => {
	const page = await site.open('#/lesson/first-swarm');
	await prompted(page, 'mgr1');
	await page.evaluate(() => window.swarmlab.run('echo mine > notes'));
	await type(page, BUGS.hangs);
	await waitForRisk(page);
	// Crash the tab without running any unload handler, as running out of memory does.
	const crashed = page.waitForEvent('crash');
	(await page.context().newCDPSession(page)).send('Page.crash').catch(() => {});
	await crashed;
	const next = await page.context().newPage();
	await page.close();
	await next.setViewportSize({ width: 800, height: 800 });
	await next.goto(`${site.origin}/#/lesson/first-swarm`);
	await waitForMachines(next);
	expect(await offer(next).textContent()).toContain(en.stopped.crash);
	await goOnBefore(next, BUGS.hangs);
});

const recordingWith = (bug: string): Recording => ({
	...sandboxRecording({ managers: 1, workers: 0, formed: false, era: '28.2', seed: 1 }),
	madeBy: '0.2.0',
	inputs: ['echo mine > notes', bug, 'echo later > notes'].map((line, i) => ({
		t: 1000 * (i + 1),
		type: 'key',
		machine: 'mgr1',
		data: `${line}\r`
	})),
	end: 5000
});

it('finds the input at which a link hangs', async () => {
	const data = packSession({ recording: recordingWith(BUGS.hangs), hash: '', note: '', terminals: ['mgr1'] }, false);
	const page = await open(`#/session/${await writeLink(data)}`);
	await waitForRisk(page, 2);
	await waitForOffer(page);
	expect(await saved(page, offer(page))).toContain('echo later');
	await goOnBefore(page, BUGS.hangs);
	expect(await saved(page, await openMenu(page))).toContain('echo later');
});

it('finds the input at which the worker of a recording crashes', async () => {
	const page = await site.open('#/sandbox');
	const buffer = Buffer.from(JSON.stringify(recordingWith(BUGS.dies)));
	await page
		.locator('input[type=file]')
		.first()
		.setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
	await offer(page).getByText('planted').waitFor();
	await goOnBefore(page, BUGS.dies);
	site.complaints = site.complaints.filter((complaint) => !complaint.includes('planted'));
});
