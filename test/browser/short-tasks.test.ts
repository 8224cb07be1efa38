import { expect, it } from 'vitest';
import { useSite } from './site.ts';
import { WAIT_TIMEOUT_MS, waitForAnimations, waitForPage } from './waits.ts';

/** What keeps the page's tasks short, and its start early. How long they take is measured by `npm run bench`. */
const site = useSite();

/** How often a width was read after the browser had laid out the page, and whose were read at other times. */
interface Reads {
	laidOut: number;
	forced: string[];
}

it.each([
	['deep-dive-updates', ['raft', 'ingress', 'messages', 'replicas']],
	['classic-swarm', ['schedule', 'discovery', 'classic']]
])('the diagrams of %s are only measured when the browser has laid them out', async (lesson, names) => {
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
				if (this.matches(':is(.focus, .small-picture) *')) {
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
		await page.click(`[role=tab][data-name=${name}]`);
		await page.waitForSelector('.focus > *');
		await waitForAnimations(page);
	}
	const { laidOut, forced } = await page.evaluate(() => Reflect.get(window, 'counts') as Reads);
	expect(forced).toEqual([]);
	expect(laidOut).toBeGreaterThan(1);
});

it("the sandbox's files are requested before the page's script has arrived", async () => {
	const page = await site.browser.newPage({ locale: 'en-US' });
	page.setDefaultTimeout(WAIT_TIMEOUT_MS);
	site.served.requested.length = 0;
	const requested = (): string[] => site.served.requested.filter((path) => path.includes('/Choose-'));
	let deliver = (): void => {};
	const waits = new Promise<void>((resolve) => (deliver = resolve));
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

it('a terminal that opens in several tasks has its size as soon as it takes keys', async () => {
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
