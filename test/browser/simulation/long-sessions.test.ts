import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { axe, enterTerminal, shows, typeLine, useSite } from '../support/site.ts';
import { PHONE } from '../support/touch.ts';
import { waitForPage } from '../support/waits.ts';
import { trackWorkerCalls } from '../support/worker.ts';

const site = useSite().withoutMotion();
const LESSON = '#/lesson/first-swarm';

/** Reloads the page with its simulation held back, and returns a function that releases it. */
async function reloadSlowly(page: Page): Promise<() => Promise<unknown>> {
	await page.addInitScript(() => {
		const released = new Promise((resolve) => addEventListener('release', resolve));
		window.Worker = class extends Worker {
			override postMessage(message: unknown, options?: Transferable[] | StructuredSerializeOptions): void {
				void released.then(() => super.postMessage(message, options as Transferable[]));
			}
		};
	});
	await page.reload();
	return () => page.evaluate(() => dispatchEvent(new Event('release')));
}

it('shows the saved work during the replay, and loses no keystroke, even across another reload', async () => {
	const page = await site.open(LESSON);
	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'docker swarm init');
	await shows(page, 'mgr1', 'Swarm initialized');
	await typeLine(page, 'docker node ls');
	await shows(page, 'mgr1', 'Leader');
	const paragraphs = page.locator('#lesson article .prose');
	const before = await paragraphs.allTextContents();
	expect(before.length).toBeGreaterThan(0);

	await reloadSlowly(page);
	await page.locator('#catching-up', { hasText: 'Leader' }).getByRole('progressbar').waitFor();
	await expect.poll(() => paragraphs.allTextContents()).toEqual(before);
	await page.keyboard.type('echo first-$((1+1))\n');
	expect(await page.innerText('#catching-up')).toContain('echo first');
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'catching-up');

	const release = await reloadSlowly(page);
	await page.locator('#catching-up textarea:focus').waitFor();
	await page.keyboard.type('echo ');
	await release();
	let typed = 'x';
	await page.keyboard.type(typed);
	for (let after = 0; after < 3; after += 1 - (await page.locator('#catching-up').count())) {
		typed += typed.length % 10;
		await page.keyboard.type(typed.at(-1)!, { delay: 20 });
	}
	await page.keyboard.type(' > typed; echo saved-$?\n');
	await shows(page, 'mgr1', /first-2[^]*saved-0/);
	expect((await page.evaluate(() => window.swarmlab.run('cat typed'))).stdout).toBe(`${typed}\n`);
});

it("keeps a phone's command until the cluster has caught up", async () => {
	const page = await site.open('#/sandbox', PHONE);
	await page.getByRole('button', { name: /^Start/ }).click();
	const input = page.locator('#terminal .line textarea');
	await input.fill('echo before-$?');
	await input.press('Enter');
	await shows(page, 'mgr1', 'before-0');
	const release = await reloadSlowly(page);
	await page.locator('#catching-up', { hasText: 'before-0' }).waitFor();
	await input.fill('echo after-$?');
	await input.press('Enter');
	await release();
	await shows(page, 'mgr1', 'after-0');
});

it('suspends in a hidden or idle tab, and resumes on a pointer move, a key or an API call', async () => {
	const page = await site.open(LESSON);
	await page.clock.install();
	await page.addInitScript(() => {
		// Read the status from the worker's messages, because calling `window.swarmlab` would wake the idle simulation.
		window.MessageChannel = class extends MessageChannel {
			constructor() {
				super();
				this.port1.addEventListener('message', ({ data }: MessageEvent<{ status?: { resting?: true } } | null>) => {
					if (data?.status) document.body.dataset['resting'] = String(data.status.resting ?? false);
				});
			}
		};
	});
	await page.reload();
	await waitForPage(page);
	const becomes = (isResting: boolean): Promise<void> => page.locator(`[data-resting=${isResting}]`).waitFor();
	const hide = (): Promise<void> =>
		page.evaluate(() => {
			Object.defineProperty(document, 'hidden', { value: true });
			document.dispatchEvent(new Event('visibilitychange'));
		});
	const cases: [minutes: number, wake: () => Promise<unknown>][] = [
		[10, () => page.mouse.move(300, 300)],
		[10, () => page.keyboard.press('Shift').then(hide)],
		[2, () => page.evaluate(() => window.swarmlab.run('docker version'))]
	];
	const changes = await trackWorkerCalls(page, 'setAttended');
	for (const [minutes, wake] of cases) {
		const before = await changes.count();
		await page.clock.fastForward((minutes - 1) * 60_000);
		expect(await changes.count()).toBe(before);
		await becomes(false);
		await page.clock.fastForward(60_000);
		await becomes(true);
		await wake();
		await becomes(false);
	}
});
