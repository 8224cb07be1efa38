import type { Browser, Page } from 'playwright';
import type { StaticSite } from '../static-site.ts';
import { median } from './figures.ts';
import { sandbox } from './in-browser.ts';

const ROUNDS = 5;
/** Real milliseconds between two clicks. The page uses this time to prepare the next undo. */
const REST_MS = { step: 300, undo: 2500 } as const;

/** Median real ms from a click until its result has been painted. */
export interface MomentCost {
	step: number;
	undo: number;
}

/** Measures stepping and undo. It repeatedly scales a service, steps through the resulting events, and undoes the command. */
export async function momentCost(browser: Browser, site: StaticSite): Promise<MomentCost> {
	const page = await sandbox(browser, site, 3, 2);
	const run = (line: string): Promise<unknown> =>
		page.evaluate((command) => {
			window.swarmlab.speed(25);
			return window.swarmlab.run(command, { node: 'mgr2' }).finally(() => window.swarmlab.speed(1));
		}, line);
	await run('docker service create --quiet --name web --replicas 2 --publish 80:80 nginx:alpine');
	const [steps, undos]: [number[], number[]] = [[], []];
	for (let round = 0; round < ROUNDS; round++) {
		await run('docker service scale web=6');
		await page.locator('#explanation .offer').click();
		const forward = '#explanation .steps button:last-child';
		await page.waitForSelector(forward);
		while ((await page.getAttribute(forward, 'aria-disabled')) !== 'true') {
			await page.waitForTimeout(REST_MS.step);
			steps.push(await timeClick(page, forward, 'step'));
		}
		await page.locator('#explanation .back').click();
		await page.waitForTimeout(REST_MS.undo);
		undos.push(await timeClick(page, '#explanation .undo', 'undo'));
	}
	await page.context().close();
	return { step: median(steps), undo: median(undos) };
}

/** Times a click. A step ends when the explanation line changes, and an undo ends when Redo is offered. */
function timeClick(page: Page, selector: string, kind: keyof MomentCost): Promise<number> {
	return page.evaluate(
		async ([button, watched]) => {
			const state = (): string | undefined => document.querySelector(watched!)?.outerHTML;
			const before = state();
			const begun = performance.now();
			document.querySelector<HTMLElement>(button!)!.click();
			const frame = (): Promise<number> => new Promise((resolve) => requestAnimationFrame(resolve));
			while (state() === before) await frame();
			await frame();
			return performance.now() - begun;
		},
		[selector, kind === 'step' ? '#explanation .position' : '#explanation .redo']
	);
}
