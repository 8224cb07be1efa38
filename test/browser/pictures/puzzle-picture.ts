import { execFileSync } from 'node:child_process';
import type { Browser } from 'playwright';
// This import only adds the type of window.swarmlab.
import type {} from '../../../src/app/api/window-swarmlab.ts';

/** The virtual time after which the manager has given up on a lost node, and has tried to place its tasks, in ms. */
const STUCK_MS = 40_000;

/**
 * Plays the challenge of swarm-replicas up to where the learner has to act, and saves the page as a WebP. Needs cwebp
 * from the `webp` package.
 */
export async function savePuzzlePicture(browser: Browser, origin: string, locale: string, path: string): Promise<void> {
	const page = await browser.newPage({ locale, viewport: { width: 1200, height: 720 }, deviceScaleFactor: 1.5 });
	page.setDefaultTimeout(120_000);
	await page.goto(`${origin}/#/lesson/swarm-replicas`);
	await page.locator('[role=tab][data-machine=mgr1]').waitFor();
	await page.evaluate(() => window.swarmlab.goto('rescue'));
	await page.locator('[data-question] .pass button').click();
	await page.locator('button', { hasText: 'power off wrk2' }).click();
	const start = await page.evaluate(() => {
		window.swarmlab.speed(10);
		return window.swarmlab.now;
	});
	await page.waitForFunction((end) => window.swarmlab.now > end, start + STUCK_MS);
	await page.evaluate(() => window.swarmlab.speed(1));
	await page.evaluate(() => window.swarmlab.type('clear\rdocker node ls\r', { node: 'mgr1' }));
	await page.waitForFunction(() => window.swarmlab.screen('mgr1').includes('Down'));
	await page.mouse.move(0, 0);
	// The lost tasks are still gliding to their places, and d3 keeps each transition in `__transition`.
	await page.waitForFunction(
		() => ![...document.querySelectorAll('#diagram *')].some((mark) => '__transition' in mark)
	);
	const png = await page.screenshot({ animations: 'disabled' });
	await page.close();
	execFileSync('cwebp', ['-quiet', '-lossless', '-o', path, '--', '-'], { input: png });
}
