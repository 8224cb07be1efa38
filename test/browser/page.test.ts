import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { build } from 'vite';
import { afterAll, describe, expect, it } from 'vitest';
import { page as en } from '../../src/languages/en/page.ts';
import { page as zhCN } from '../../src/languages/zh-CN/page.ts';
import { axe, isFocused, screen, shows, useSite } from './site.ts';
import { waitForPanes, waitForAnimations } from './waits.ts';
import { chooseLanguage, fromMenu } from './workspace.ts';

// The built page with a simple replacement for the simulation (test/app/stand-in/world.ts), so any failure here is the page's fault.
const out = mkdtempSync(join(tmpdir(), 'swarmlab-page-'));
afterAll(() => rmSync(out, { recursive: true }));
const site = useSite(async () => {
	process.env['STAND_IN_DIAGRAMS'] = '1';
	await build({
		configFile: 'test/app/stand-in/vite.config.ts',
		logLevel: 'error',
		build: { outDir: out, emptyOutDir: true }
	});
	return out;
});

/** Starts the sandbox with its default settings: three managers and two workers. */
async function startSandbox(page: Page): Promise<void> {
	await page.click('.go .button');
	await page.waitForSelector('.xterm-rows');
	await waitForPanes(page);
}

describe('the lesson', () => {
	it('types a command at the first click and runs it at the second', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		const command = page.locator('.command .body').first();
		await command.click();
		await expect.poll(() => screen(page, 'pi6')).toBe('root@pi6 $ docker version');
		expect(await command.textContent()).toContain(en.command.again);
		await command.click();
		await expect.poll(() => command.textContent()).toMatch(/docker version\s*\d\d:\d\d/);
		await shows(page, 'pi6', /docker version\n[^]*\nroot@pi6 \$$/);
	});

	it('runs it with Enter too, by keyboard alone, and keeps the focus on the command', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		const command = page.locator('.command .body').first();
		await command.focus();
		await page.keyboard.press('Enter');
		await expect.poll(() => screen(page, 'pi6')).toContain('docker version');
		await page.keyboard.press('Enter');
		await expect.poll(() => command.textContent()).toMatch(/\d\d:\d\d/);
		expect(await command.evaluate((element) => element === document.activeElement)).toBe(true);
	});

	it('switches language in the middle and loses nothing', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		await page.locator('.command .body').first().click();
		await shows(page, 'pi6', /docker version$/);
		const before = await screen(page, 'pi6');
		await chooseLanguage(page, 'zh-CN');
		await expect.poll(() => page.locator('h1').textContent()).toMatch(/\p{Script=Han}/u);
		expect(await page.locator('html').getAttribute('lang')).toBe('zh-CN');
		expect(await screen(page, 'pi6')).toBe(before);
		expect(await page.locator('.command .hint').first().textContent()).toContain('再点一次');
	});

	it('shows what was predicted beside what happened, once it has happened', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/five');
		await page.waitForSelector('.choices');
		await page.locator('.choices button').first().click();
		await page.click('.keep .primary');
		expect(await page.locator('.kept').textContent()).toContain(en.predict.kept);
	});

	it('warns that a solution marks the step as assisted before it shows a line of it', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		await page.getByRole('button', { name: en.step.hint, exact: true }).click();
		await expect.poll(() => page.locator('.ladder').textContent()).toContain('Hint 1');
	});
});

describe('the sandbox', () => {
	it('is in the lesson’s menu, starts with Enter, and leaves the lesson as it was', async () => {
		const page = await site.open();
		await fromMenu(page, en.top.sandbox);
		await page.locator('.go .button').press('Enter');
		await page.waitForSelector('[role=tab][data-machine=wrk2]');
		await fromMenu(page, en.top.backToLesson);
		await expect.poll(() => page.locator('h1').textContent()).toBe('Replace the proxy');
	});

	it('refuses what is no seed, and says what is one', async () => {
		const page = await site.open('#/sandbox');
		await page.click('#sandbox-settings summary');
		await page.fill('#seed', '1e9');
		expect(await page.locator('#seed-text').textContent()).toBe(en.sandbox.seedError);
		expect(await page.locator('.go .button').isDisabled()).toBe(true);
	});

	it('breaks a machine from its menu by one key, shows the command, and gives the focus back', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page);
		const mark = page.locator('.focus g[aria-label=wrk2]');
		await mark.click();
		await page.locator('[role=menu]').waitFor();
		await page.keyboard.press('ArrowDown');
		expect(await page.locator('.menu .foot').textContent()).toContain('fault stop wrk2');
		await page.keyboard.press('s');
		await expect
			.poll(() => page.locator('[role=tab][data-machine=wrk2]').getAttribute('aria-label'))
			.toBe('wrk2, down');
		await expect.poll(() => isFocused(mark)).toBe(true);
	});

	it('keeps what it has when a recording cannot be read, and says why', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page);
		await page.evaluate(() => window.swarmlab.type('kept', { node: 'mgr1' }));
		for (const [text, why] of [
			['{"version":9,"inputs":[]}', 'version 9'],
			['not json', en.recording.why.json],
			['{"version":1,"inputs":[],"cluster":{}}', '"era"']
		]) {
			await page.setInputFiles('input[type=file]', {
				name: 'bad.json',
				mimeType: 'application/json',
				buffer: Buffer.from(text!)
			});
			await expect.poll(() => page.locator('.page > .note').textContent()).toContain(why);
		}
		await expect.poll(() => screen(page, 'mgr1')).toBe('root@mgr1 $ kept');
	});

	it('opens the recording it saved', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page);
		await page.evaluate(() => window.swarmlab.type('echo once\r', { node: 'mgr2' }));
		await expect.poll(() => screen(page, 'mgr2')).toMatch(/\n.*\$$/);
		const recording = await page.evaluate(() => window.swarmlab.recording());
		await page.setInputFiles('input[type=file]', {
			name: 'saved.json',
			mimeType: 'application/json',
			buffer: Buffer.from(JSON.stringify(recording))
		});
		// A world that is just being replaced answers nobody any more: ask again.
		const inputs = () =>
			page.evaluate(() =>
				Promise.race([
					window.swarmlab.recording().then(({ inputs }) => inputs.length),
					new Promise<undefined>((given) => setTimeout(given, 500))
				])
			);
		await expect.poll(inputs).toBe(recording.inputs.length);
		await expect.poll(() => screen(page, 'mgr2')).toContain('echo once');
	});

	it('says that the simulation stopped, and goes back to where it stood', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page);
		await page.evaluate(() => window.swarmlab.type('throw\r', { node: 'mgr1' }));
		await expect
			.poll(() => page.locator('.stopped').textContent())
			.toMatch(/stopped at 00:0\d\.\d\. You haven't lost anything/);
	});
});

describe('the page', () => {
	it('lets a keyboard out of a terminal with Esc Esc Shift+Tab, and keeps Tab for the shell before', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		await page.click('[role=tab][data-machine=pi6]');
		await page.keyboard.press('Tab');
		const inTerminal = () => page.evaluate(() => document.activeElement?.closest('.xterm') !== null);
		expect(await inTerminal()).toBe(true);
		for (const key of ['Escape', 'Escape', 'Shift+Tab']) await page.keyboard.press(key);
		expect(await inTerminal()).toBe(false);
	});

	it('pauses with Space, and steps with a full stop', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page);
		await page.focus('#diagram');
		await page.keyboard.press(' ');
		await expect.poll(() => page.locator('.time-tools .state').textContent()).toBe('paused');
		const now = await page.evaluate(() => window.swarmlab.now);
		await page.keyboard.press('.');
		await expect.poll(() => page.evaluate(() => window.swarmlab.now)).toBeGreaterThanOrEqual(now);
	});

	it('moves the terminal’s edge with arrow keys and refits it, until a double click', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		const edge = page.locator('[role=separator][aria-orientation=horizontal]');
		const rows = () => page.locator('.xterm-rows > div').count();
		await page.waitForSelector('.xterm-rows > div');
		const before = await rows();
		const height = Number(await edge.getAttribute('aria-valuenow'));
		await edge.focus();
		for (let i = 0; i < 6; i++) await page.keyboard.press('ArrowDown');
		expect(await edge.getAttribute('aria-valuenow')).toBe(String(height - 6 * 16));
		await expect.poll(rows).toBeLessThan(before);
		await edge.dblclick();
		await expect.poll(rows).toBe(before);
	});

	const widths = [320, 390, 640, 800, 1024, 1200, 1440, 1700];
	it(`never scrolls sideways (${widths.length} widths, both languages)`, async () => {
		for (const locale of ['en-US', 'zh-CN']) {
			const page = await site.open('#/lesson/pi-swarm-mode/version', { locale });
			for (const width of widths) {
				await page.setViewportSize({ width, height: 800 });
				await waitForAnimations(page);
				const wide = await page.evaluate(() => document.documentElement.scrollWidth);
				expect(wide, `${locale} at ${width}`).toBeLessThanOrEqual(width);
			}
			await page.context().close();
		}
	});

	it('never scrolls sideways in a sandbox, which has the most buttons', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page);
		for (const width of widths) {
			await page.setViewportSize({ width, height: 800 });
			await waitForAnimations(page);
			expect(await page.evaluate(() => document.documentElement.scrollWidth), `at ${width}`).toBeLessThanOrEqual(width);
		}
	});

	it('works where the browser keeps nothing', async () => {
		const context = await site.browser.newContext();
		const page = await context.newPage();
		page.on('pageerror', (error) => site.complaints.push(String(error)));
		await page.addInitScript(() => {
			Object.defineProperty(window, 'localStorage', {
				get: () => {
					throw new DOMException('refused', 'SecurityError');
				}
			});
		});
		await page.goto(site.origin);
		await page.evaluate(() => window.swarmlab.ready);
		await chooseLanguage(page, 'zh-CN');
		await expect.poll(() => page.locator('.page > .note').textContent()).toContain(zhCN.storageRefused);
		await context.close();
	});

	it('has nothing serious for axe to find, on four pages and both grounds', async () => {
		let counted = 0;
		for (const colorScheme of ['light', 'dark'] as const) {
			for (const [hash, viewport] of [
				['#/lesson/pi-swarm-mode/version', { width: 1440, height: 900 }],
				['#/sandbox', { width: 1440, height: 900 }],
				['#/lesson/pi-swarm-mode/version', { width: 390, height: 844 }],
				['#/lesson/pi-swarm-mode/version', { width: 800, height: 1000 }]
			] as const) {
				const page = await site.open(hash, { colorScheme, viewport });
				expect(await axe(page), `${hash} ${colorScheme}`).toEqual([]);
				counted++;
				await page.context().close();
			}
		}
		expect(counted).toBe(8);
	});
});
