// Tests sessions whose lesson has changed, such as one that Swarmlab 0.2.0 saved with Docker 19.03 instead of 29.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { Release } from '../../stored/releases.ts';
import { textOf, useSite } from '../support/site.ts';
import { chooseWhenStuck } from '../support/stuck-menu.ts';
import { confirmLearner } from '../support/visit.ts';
import { waitForPage } from '../support/waits.ts';
import { withStorage } from './stored-storage.ts';

const site = useSite().withoutMotion();

const engineOf = (page: Page): Promise<string> =>
	page.evaluate(async () => (await window.swarmlab.run('docker info -f {{.ServerVersion}}')).stdout.trim());
const noteOf = (page: Page) => page.getByText(en.step.otherEra('19.03', '29'));

async function hasOldMachines(page: Page): Promise<void> {
	await noteOf(page).waitFor();
	expect(await engineOf(page)).toBe('19.03.13');
}

it("restarting a step keeps the old Docker version, starting over uses today's, and both offer a way back", async () => {
	const storage = withStorage(site.origin, new Release('0.2.0'), 'storage/two-learners.json');
	const page = await confirmLearner(await site.open('#/contents', storage), '李雷');
	await page.evaluate(() => (location.hash = '#/lesson/access-discovery'));
	await hasOldMachines(page);
	await page.evaluate(() => window.swarmlab.run('echo mine > notes'));
	await chooseWhenStuck(page, en.step.again);
	const undo = page.getByRole('button', { name: en.step.kept.back });
	await undo.waitFor();
	await hasOldMachines(page);
	await undo.click();
	await expect.poll(() => page.evaluate(async () => (await window.swarmlab.run('cat notes')).stdout)).toBe('mine\n');
	await page.reload();
	await waitForPage(page);
	await hasOldMachines(page);

	const address = page.url();
	await chooseWhenStuck(page, en.step.stuck.lesson);
	const back = page.getByRole('button', { name: en.step.startedOver.back });
	await back.waitFor();
	expect(await engineOf(page)).toMatch(/^29\./);
	expect(await noteOf(page).count()).toBe(0);
	await back.click();
	await hasOldMachines(page);
	expect(page.url()).toBe(address);
});

it('offers a session whose lesson has got other machines, until the learner opens it', async () => {
	const page = await site.open('#/lesson/first-swarm');
	await page.evaluate(() => window.swarmlab.run('echo mine > notes'));
	// Give the stored session one machine more than the lesson has.
	await page.addInitScript(() => {
		for (const [key, text] of Object.entries<string>(localStorage)) {
			if (!key.startsWith('swarmlab.recording.') || !text.includes('echo mine') || text.includes('spare')) continue;
			const recording = JSON.parse(text) as { cluster: { machines: object[] } };
			recording.cluster.machines.push({ name: 'spare', role: 'worker', host: 99 });
			localStorage.setItem(key, JSON.stringify(recording));
		}
	});
	await page.reload();
	await page.getByText(en.outdated.title).waitFor();
	await page.evaluate(() => window.swarmlab.run('echo new > notes'));
	await page.reload();
	const download = page.waitForEvent('download');
	await page.getByRole('button', { name: en.stopped.save }).click();
	expect(await textOf(await download)).toContain('echo mine > notes');
	await page.getByRole('button', { name: en.outdated.open }).click();
	await page.waitForURL(/#\/sandbox\/run\//);
	await waitForPage(page);
	expect((await page.evaluate(() => window.swarmlab.run('cat notes'))).stdout).toBe('mine\n');
});
