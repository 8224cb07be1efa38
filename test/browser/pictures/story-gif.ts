import type { Browser } from 'playwright';
// This import only adds the type of window.swarmlab.
import type {} from '../../../src/app/api/window-swarmlab.ts';
import { KEEP_NAMES } from '../../support/static-site.ts';

/** The virtual time that a swarm needs to replace the tasks of a lost node, in ms. */
const RECOVERY_MS = 40_000;

/** Cuts a worker's power in the sandbox, and saves the story with the page's own GIF button. */
export async function saveStoryGif(browser: Browser, origin: string, locale: string, path: string): Promise<void> {
	const page = await browser.newPage({ locale });
	page.setDefaultTimeout(120_000);
	await page.addInitScript(KEEP_NAMES);
	await page.goto(`${origin}/#/sandbox`);
	await page.locator('.go .button').click();
	await page.locator('[role=tab][data-machine=mgr1]').waitFor();
	const start = await page.evaluate(async () => {
		const { swarmlab } = window;
		swarmlab.speed(10);
		await swarmlab.run('docker service create --name web --replicas 5 nginx');
		await swarmlab.fault('power off wrk1');
		return swarmlab.now;
	});
	await page.waitForFunction((end) => window.swarmlab.now > end, start + RECOVERY_MS);
	await page.locator('#explanation .offer').click();
	await page.locator('#explanation .save').click();
	await page.locator('dialog img').waitFor();
	const [download] = await Promise.all([page.waitForEvent('download'), page.locator('dialog .primary').click()]);
	await download.saveAs(path);
	await page.close();
}
