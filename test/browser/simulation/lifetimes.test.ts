// Tests leaving a session while asynchronous work is pending. `useSite` fails a test on any uncaught error.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { share } from '../../../src/languages/en/share.ts';
import { downloadPicture } from '../support/picture-dialog.ts';
import { startSandbox, textOf, useSite } from '../support/site.ts';
import { waitForPanes } from '../support/waits.ts';

const site = useSite().withoutMotion();

async function sandbox(): Promise<Page> {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 1, 1);
	return page;
}

const go = (page: Page, hash: string): Promise<unknown> => page.evaluate((to) => (location.hash = to), hash);

describe('pending work', () => {
	it('stays with its session, for a file dropped on the editor and for the Share menu', async () => {
		const page = await sandbox();
		const { promise: released, resolve: release } = Promise.withResolvers<void>();
		await page.route('**/import-files-*.js', (route) => released.then(() => route.continue()));
		await page.getByRole('button', { name: en.top.share }).focus();
		await page.keyboard.press('Alt+o');
		await page.locator('#editor').evaluate((editor) => {
			const dataTransfer = new DataTransfer();
			dataTransfer.items.add(new File(['hello'], 'note.txt'));
			editor.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
		});
		await page.getByRole('button', { name: en.top.share }).click();
		const saveAs = page.getByRole('button', { name: share.saveAs.saveAs });
		await saveAs.waitFor();

		await go(page, '#/lesson/first-swarm');
		await page.waitForSelector('#lesson h1');
		await waitForPanes(page);
		expect(await saveAs.count()).toBe(0);
		const note = async (): Promise<string> => (await page.evaluate(() => window.swarmlab.run('cat note.txt'))).stdout;
		const loaded = page.waitForResponse('**/import-files-*.js');
		release();
		await loaded;
		await go(page, '#/sandbox/run');
		await expect.poll(note).toBe('hello');
	});

	it('finishes saving a picture after its menu has closed', async () => {
		const page = await sandbox();
		await page.getByRole('button', { name: en.top.share }).click();
		await page.getByRole('button', { name: share.saveAs.saveAs }).click();
		await page.getByRole('button', { name: share.saveAs.diagram }).click();
		const svg = await textOf(await downloadPicture(page, 'svg'));
		expect(svg).toContain('wrk1');
		expect(svg).not.toContain('NaN');
	});

	it("is saved if the page closes as soon as a script's command has ended", async () => {
		const page = await site.open('#/sandbox');
		// Hold back the worker's stream of messages, which can arrive later than its response to a call.
		await page.evaluate(() => {
			window.MessageChannel = class extends MessageChannel {
				constructor() {
					super();
					this.port1.addEventListener('message', (event: MessageEvent<{ type?: string } | null>) => {
						if (event.data?.type === 'recorded' && 'isLate' in window) event.stopImmediatePropagation();
					});
				}
			};
		});
		await startSandbox(page, 1, 1);
		const saved = await page.evaluate(async () => {
			Object.assign(window, { isLate: true });
			await window.swarmlab.run('echo mine > notes');
			dispatchEvent(new Event('pagehide'));
			return JSON.stringify(localStorage);
		});
		expect(saved).toContain('echo mine > notes');
	});

	it('waits for the cluster if a script runs a command right after a recording was opened', async () => {
		const page = await sandbox();
		await page.evaluate(() => window.swarmlab.run('echo saved > note.txt', { node: 'wrk1' }));
		const recording = await page.evaluate(() => window.swarmlab.recording());
		const result = page.evaluate(async (before) => {
			while (location.href === before) await new Promise((resolve) => setTimeout(resolve));
			return window.swarmlab.run('cat note.txt', { node: 'wrk1' });
		}, page.url());
		const buffer = Buffer.from(JSON.stringify(recording));
		await page.setInputFiles('header input[type=file]', { name: 'saved.json', mimeType: 'application/json', buffer });
		expect((await result).stdout).toBe('saved\n');
	});
});

it('a lesson opens in the language that was chosen while it was loading', async () => {
	const page = await site.open('#/lesson/first-swarm', { locale: 'zh-CN' });
	const { promise: held, resolve: release } = Promise.withResolvers<void>();
	await page.route(/incident-no-leader/, (route) => held.then(() => route.continue()));
	await page.evaluate(() => (location.hash = '#/lesson/incident-no-leader'));
	await page.getByRole('button', { name: 'English' }).click();
	await page.locator('html[lang=en]').waitFor();
	release();
	// Only an incident has this button.
	await page.locator('button.fixed').first().waitFor();
	expect(await page.locator('#lesson article').getAttribute('lang')).toBe('en');
});
