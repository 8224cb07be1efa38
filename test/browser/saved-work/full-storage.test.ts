// Tests that the page warns when the browser can't store work or may delete it, and offers a download that restores the work.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { axe, enterTerminal, shows, startSandbox, textOf, typeLine, useSite } from '../support/site.ts';
import { waitForSession } from '../support/waits.ts';
import { fromMenu, skipStep } from '../support/workspace.ts';

const site = useSite().withoutMotion();
const PROJECT = '#/lesson/ship-project/7';

function fillStorage(page: Page): Promise<void> {
	return page.evaluate(() => {
		let filler = '';
		for (let size = 2 ** 23; size >= 1; size /= 2) {
			try {
				localStorage.setItem('filler', filler + 'x'.repeat(size));
				filler += 'x'.repeat(size);
			} catch {
				// The quota is exceeded, so retry with half the size.
			}
		}
	});
}

async function run(page: Page, line: string, printed: string | RegExp): Promise<void> {
	await waitForSession(page);
	await enterTerminal(page, 'mgr1');
	await typeLine(page, line);
	await shows(page, 'mgr1', printed);
}

/** Downloads the work with a button in the storage warning, and opens the file in the page of another browser profile. */
async function openElsewhere(page: Page, button: string, other: Page): Promise<void> {
	const [download] = await Promise.all([
		page.waitForEvent('download'),
		page.locator('.storage').getByRole('button', { name: button }).click()
	]);
	const buffer = Buffer.from(await textOf(download));
	await other.setInputFiles('input[type=file]', { name: 'saved.json', mimeType: 'application/json', buffer });
}

it("a project's failed autosave is reported, its files open again, and the warning ends when there's room", async () => {
	const page = await site.open(PROJECT);
	await fillStorage(page);
	await run(page, 'touch after.txt; echo *.txt', /^after.txt$/m);
	await expect.poll(() => page.locator('.storage [role=alert]').textContent()).toContain(en.storage.full);
	expect(await axe(page)).toEqual([]);
	await skipStep(page);
	await page.waitForURL(/ship-project\/password$/);
	const other = await site.open('#/contents');
	await openElsewhere(page, en.contents.saveProgress, other);
	await other.getByText(en.contents.progressRead(1)).waitFor();
	await openElsewhere(page, en.top.save, other);
	await other.waitForURL(/ship-project\/password$/);
	await run(other, 'echo back: *.txt', 'back: after.txt');
	await other.context().close();

	await page.evaluate(() => localStorage.removeItem('filler'));
	await page.locator('.storage').waitFor({ state: 'detached' });
	await page.reload();
	await run(page, 'echo kept: *.txt', 'kept: after.txt');
});

it('a sandbox that has outgrown storage opens again, also after it was closed', async () => {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 1, 0);
	for (const name of ['a', 'b']) {
		const file = { name, mimeType: 'text/plain', buffer: Buffer.from(`${name.repeat(99)}\n`.repeat(30_000)) };
		await page.locator('#terminal').getByRole('button', { name: en.terminal.menu }).click();
		const [chooser] = await Promise.all([
			page.waitForEvent('filechooser'),
			page.getByText(en.terminal.addFiles).click()
		]);
		await chooser.setFiles(file);
		await expect
			.poll(() => page.evaluate(() => window.swarmlab.run('ls')))
			.toMatchObject({ stdout: expect.stringContaining(name) as string });
	}
	await page.locator('.storage').waitFor();
	await fromMenu(page, en.sandbox.anew);
	await fillStorage(page);
	await startSandbox(page, 1, 1);
	await expect.poll(() => page.locator('.storage button').count()).toBe(3);
	await page.evaluate(() => localStorage.removeItem('filler'));
	await expect.poll(() => page.locator('.storage button').count()).toBe(2);
	const other = await site.open('#/contents');
	await openElsewhere(page, en.top.save, other);
	await run(other, 'cat a b | wc -l', /^60000$/m);
});

it("the fire drill's stack file can be saved when storage is full", async () => {
	const page = await site.open('#/drill');
	await fillStorage(page);
	await page.locator('.cm-content').fill('services: {}');
	const [download] = await Promise.all([
		page.waitForEvent('download'),
		page.getByRole('button', { name: en.storage.saveStack }).click()
	]);
	expect([download.suggestedFilename(), await textOf(download)]).toEqual(['compose.yaml', 'services: {}']);
});

it("starting a project requests persistent storage, and warns once about Safari's seven-day limit", async () => {
	const page = await site.open('#/contents', { userAgent: 'AppleWebKit/605.1.15 Version/18.5 Safari/605.1.15' });
	await page.evaluate((hash) => {
		navigator.storage.persist = () => Promise.resolve(document.body.toggleAttribute('data-persists'));
		location.hash = hash;
	}, PROJECT);
	await page.locator('body[data-persists]').waitFor();
	await expect.poll(() => page.locator('.storage').textContent()).toContain(en.storage.sevenDays);
	await page.locator('.storage').getByRole('button', { name: en.recording.dismiss }).click();
	await page.reload();
	await shows(page, 'mgr1', 'root@mgr1');
	expect(await page.locator('.storage').count()).toBe(0);
});
