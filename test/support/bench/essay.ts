import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, CDPSession, Locator } from 'playwright';
import { median } from './figures.ts';
import { ask, freshPage, until } from './fresh-page.ts';
import { FAST, hostOver, SLOW } from './slow-host.ts';

const PAGE = 'how-swarm-works.html';
/** Time to wait before measuring an idle page, because Chromium keeps collecting garbage for up to 20 seconds. */
const SETTLE_MS = 30_000;
const REST_MS = 5000;

export interface EssayCost {
	/**
	 * Compressed kB downloaded before the first paint on a slow connection. This includes all still images, because the test
	 * server sends each file in one piece.
	 */
	first: number;
	/** Cumulative layout shift, while the page loads and while each figure plays. */
	shift: number;
	figures: number;
	/** Milliseconds from changing a figure's control until the figure shows the first frame of the new run. */
	start: { median: number; most: number };
	/** Memory of the page's process and its worker right after the last figure, in MB. Only available on Linux. */
	memory: number;
	/** Idle CPU use in per cent, and memory in MB, after all figures have played. */
	rest: { cpu: number; memory: number };
}

function watchShifts(): void {
	let shift = 0;
	new PerformanceObserver((list) => {
		for (const { value, sources } of list.getEntries() as unknown as { value: number; sources: { node?: Node }[] }[])
			// Ignore shifts inside diagrams, which are animated on purpose.
			if (sources.some(({ node }) => node?.parentElement?.closest('.stage') === null)) shift += value;
		Object.assign(window, { shift });
	}).observe({ type: 'layout-shift', buffered: true });
}

/** Measures the essay page: loads it, plays every interactive figure to its end, and then changes a control in each. */
export async function essayCost(browser: Browser, dist: string): Promise<EssayCost> {
	const [slow, fast] = await Promise.all([hostOver(dist, SLOW), hostOver(dist, FAST)]);
	try {
		const load = await freshPage(browser, false, watchShifts, async ({ page, own }) => {
			await page.goto(`${slow.origin}/${PAGE}`);
			const painted = await until(own, "performance.getEntriesByName('first-contentful-paint')[0]?.startTime");
			const first = slow.sent(painted + (await ask(own, 'performance.timeOrigin'))) / 1000;
			await page.waitForSelector('[data-figure=""]', { state: 'detached' });
			await slow.rest();
			return { first, shift: await ask(own, 'window.shift') };
		});
		return await freshPage(browser, false, watchShifts, async ({ page, own, system }) => {
			await page.goto(`${fast.origin}/${PAGE}`);
			const figures = await page.locator('.essay-figure figure').all();
			for (const figure of figures) {
				await lookAt(figure);
				await figure.and(page.locator('[data-state=ended]')).waitFor({ timeout: 120_000 });
			}
			const shift = load.shift + (await ask(own, 'window.shift'));
			const { memory } = await usage(system);
			await sleep(SETTLE_MS);
			const before = await usage(system);
			await sleep(REST_MS);
			const cpu = (((await usage(system)).ms - before.ms) / REST_MS) * 100;
			const starts: number[] = [];
			for (const figure of figures) {
				await lookAt(figure);
				starts.push(...(await figure.evaluate(changeControl)));
			}
			const start = { median: median(starts), most: Math.max(...starts) };
			return { first: load.first, shift, figures: figures.length, start, memory, rest: { cpu, memory: before.memory } };
		});
	} finally {
		slow.close();
		fast.close();
	}
}

async function lookAt(figure: Locator): Promise<void> {
	await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }));
	await sleep(1000);
}

/** Runs in the page. Changes a figure's switch or slider and times the response. Returns [] if the figure has neither. */
async function changeControl(figure: HTMLElement): Promise<number[]> {
	const control = figure.querySelector<HTMLElement>('[role=radio][aria-checked=false], input[type=range]');
	if (!control) return [];
	const begun = performance.now();
	if (control instanceof HTMLInputElement) {
		control.value = control.value === control.max ? control.min : control.max;
		for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }));
	} else control.click();
	do await new Promise(requestAnimationFrame);
	while (figure.dataset['state'] === 'starting');
	return [performance.now() - begun];
}

async function usage(system: CDPSession): Promise<{ ms: number; memory: number }> {
	const renderers = (await system.send('SystemInfo.getProcessInfo')).processInfo.filter(
		({ type }) => type === 'renderer'
	);
	const memory = renderers.map(({ id }) => {
		const file = `/proc/${id}/smaps_rollup`;
		return existsSync(file) ? Number(/^Pss:\s*(\d+)/m.exec(readFileSync(file, 'utf8'))?.[1]) / 1000 : NaN;
	});
	return { ms: renderers.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0), memory: Math.max(...memory) };
}
