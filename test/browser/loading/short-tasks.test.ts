// Checks the techniques that keep main-thread tasks short and startup fast. `npm run bench` measures the actual times.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { DIST, startSandbox, useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS, waitForAnimations, waitForPage } from '../support/waits.ts';
import { chooseDiagram } from '../support/workspace.ts';

const site = useSite().withoutMotion();

/** The number of width reads right after layout, and the elements whose width was read at other times. */
interface Reads {
	laidOut: number;
	forced: string[];
}

it.each([
	['deep-dive-updates', ['raft', 'ingress', 'messages', 'replicas']],
	['classic-swarm', ['schedule', 'discovery', 'classic']]
] as const)('the diagrams of %s are only measured when the browser has laid them out', async (lesson, names) => {
	const page = await site.open(`#/lesson/${lesson}`);
	await page.addInitScript(() => {
		const counts: Reads = { laidOut: 0, forced: [] };
		let isLaidOut = false;
		window.ResizeObserver = class extends ResizeObserver {
			constructor(tell: ResizeObserverCallback) {
				super((...told) => {
					isLaidOut = true;
					tell(...told);
					isLaidOut = false;
				});
			}
		};
		const width = Object.getOwnPropertyDescriptor(Element.prototype, 'clientWidth')!;
		Object.defineProperty(Element.prototype, 'clientWidth', {
			get(this: Element): unknown {
				if (this.matches('.focus *')) {
					if (isLaidOut) counts.laidOut++;
					else counts.forced.push(this.className);
				}
				return width.get!.call(this);
			}
		});
		Object.assign(window, { counts });
	});
	await page.reload();
	await waitForPage(page);
	await page.evaluate(() => window.swarmlab.goto(4));
	for (const name of names) {
		await chooseDiagram(page, name);
		await page.waitForSelector('.focus > *');
		await waitForAnimations(page);
	}
	const { laidOut, forced } = await page.evaluate(() => Reflect.get(window, 'counts') as Reads);
	expect(forced).toEqual([]);
	expect(laidOut).toBeGreaterThan(1);
});

it("the sandbox's files are requested before the page's script has arrived", async () => {
	const page = await site.browser.newPage({ locale: 'en-US', reducedMotion: 'no-preference' });
	page.setDefaultTimeout(WAIT_TIMEOUT_MS);
	site.served.requested.length = 0;
	const requested = (): string[] => site.served.requested.filter((path) => path.includes('/Choose-'));
	const { promise: waits, resolve: deliver } = Promise.withResolvers<void>();
	await page.route('**/index-*.js', async (route) => {
		await waits;
		await route.continue();
	});
	await page.goto(`${site.origin}/#/sandbox`, { waitUntil: 'commit' });
	await expect.poll(requested).toHaveLength(2);
	deliver();
	await page.waitForSelector('.go .button');
	expect(requested(), 'its script and its styles, once each').toHaveLength(2);
});

it("the sandbox's form only waits for the files that the page names, and then starts one worker", async () => {
	const page = await site.browser.newPage({ locale: 'en-US', reducedMotion: 'no-preference' });
	page.setDefaultTimeout(WAIT_TIMEOUT_MS);
	await page.addInitScript(() => {
		const hadForm: boolean[] = [];
		window.Worker = class extends Worker {
			constructor(url: string | URL, options?: WorkerOptions) {
				super(url, options);
				hadForm.push(document.querySelector('.go .button') !== null);
			}
		};
		Object.assign(window, { hadForm });
	});
	const workers = (): Promise<boolean[]> => page.evaluate(() => Reflect.get(window, 'hadForm') as boolean[]);
	const html = readFileSync(join(DIST, 'index.html'), 'utf8');
	const { promise: isShown, resolve: release } = Promise.withResolvers<void>();
	await page.route(
		({ pathname }) => /^\/assets\/.*\.(js|css)$/.test(pathname) && !html.includes(pathname.slice(1)),
		(route) => isShown.then(() => route.continue())
	);
	await page.goto(`${site.origin}/#/sandbox`, { waitUntil: 'commit' });
	await page.waitForSelector('.go .button');
	release();
	await expect.poll(workers).toEqual([true]);
	await startSandbox(page, 3, 2);
	expect(await workers()).toEqual([true]);
});

it('hundreds of tasks are rendered in batches, in the diagram and in its text version', async () => {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 3, 2);
	await page.evaluate(() =>
		window.swarmlab.run('docker service create --detach --name web --replicas 300 nginx:alpine')
	);
	await expect.poll(() => page.locator('.focus [data-task][data-state=running]').count()).toBe(300);
	const most = await page.evaluateHandle(() => {
		const added = { cells: 0, rows: 0 };
		const before = { cells: 300, rows: 0 };
		const focus = document.querySelector('.focus')!;
		new MutationObserver(() => {
			const cells = focus.querySelectorAll('[data-task]').length;
			const rows = Math.max(0, ...[...focus.querySelectorAll('tbody')].map((body) => body.rows.length));
			added.cells = Math.max(added.cells, cells - before.cells);
			added.rows = Math.max(added.rows, rows - before.rows);
			Object.assign(before, { cells, rows });
		}).observe(focus, { childList: true, subtree: true });
		return added;
	});
	await page.click('.tools .text');
	const names = page.locator('.focus tbody th', { hasText: /^web\.\d+$/ });
	await expect.poll(() => names.count()).toBe(300);
	expect(new Set(await names.allTextContents()).size).toBe(300);
	await page.click('.tools .text');
	await expect.poll(() => page.locator('.focus [data-task][data-state=running]').count()).toBe(300);
	expect(await most.jsonValue()).toEqual({ cells: 50, rows: 20 });
});

it("a diagram adapts to its pane's new size, even if the animation frame is over budget", async () => {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 3, 2);
	await page.click('[role=tab][data-name=raft]');
	const picture = page.locator('.focus .raft svg').first();
	const width = async (): Promise<number> => Math.round((await picture.boundingBox())!.width);
	await waitForAnimations(page);
	const before = await width();
	await page.evaluate(() => {
		addEventListener('resize', () => {
			for (const end = performance.now() + 30; performance.now() < end;);
		});
	});
	const size = page.viewportSize()!;
	await page.setViewportSize({ ...size, width: size.width + 100 });
	await expect.poll(width).toBe(before + 100);
	await page.setViewportSize(size);
	await expect.poll(width).toBe(before);
});

it('a terminal that opens incrementally has its final size before it accepts input', async () => {
	const page = await site.open('#/lesson/first-swarm');
	const rows = await page.locator('.xterm-rows > div').count();
	const atFocus = await page.evaluateHandle(() => {
		const counts: number[] = [];
		addEventListener('focusin', ({ target }) => {
			const terminal = (target as Element).closest('.xterm');
			if (terminal) counts.push(terminal.querySelectorAll('.xterm-rows > div').length);
		});
		return counts;
	});
	await page.click('[role=tab][data-machine=wrk1]');
	await expect.poll(() => atFocus.jsonValue()).not.toEqual([]);
	expect(await atFocus.jsonValue()).toEqual([rows]);
});
