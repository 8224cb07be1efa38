import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { editor as en } from '../../../src/languages/en/editor.ts';
import { editor as zh } from '../../../src/languages/zh-CN/editor.ts';
import { page as zhPage } from '../../../src/languages/zh-CN/page.ts';
import { axe, enterTerminal, shows, textOf, typeLine, useSite } from '../support/site.ts';
import { chooseLanguage, openExtra } from '../support/workspace.ts';
import { waitForFrames } from '../support/waits.ts';
import { trackWorkerCalls } from '../support/worker.ts';

const site = useSite().withoutMotion();
const LESSON = '#/lesson/first-swarm';
const STACK = 'services:\n  site:\n    image: nginx\n    deploy:\n      replicas: 2';

const hasText = (page: Page, text: string): Promise<void> =>
	expect.poll(async () => (await page.locator('#editor .cm-line').allTextContents()).join('\n')).toBe(text);
const printed = (page: Page, command: string): Promise<string> =>
	page.evaluate(async (line) => (await window.swarmlab.run(line, { node: 'mgr1' })).stdout, command);
const inText = (page: Page): Promise<void> => page.locator('#editor .cm-content:focus').waitFor();

describe('the editor', () => {
	it('writes a stack with the keyboard, and its edits are inputs like any other', async () => {
		const page = await site.open(`${LESSON}/scale`);
		const { keyboard } = page;
		const problems = page.getByRole('list', { name: en.problems });
		await page.locator('#lesson h1, #lesson h2').first().click();
		await keyboard.press('Alt+o');
		await page.locator('#editor input:focus').press('Enter');
		await inText(page);

		// The editor indents new lines and completes YAML keys.
		await keyboard.type('services:\nsite:\nimage: nginx\ndepl');
		// The list for an earlier letter stays until the next one is ready, but ignores clicks.
		const completions = page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)');
		await completions.getByRole('option', { name: 'deploy' }).click();
		await keyboard.insertText('replicas: two');
		await expect
			.poll(() => problems.innerText())
			.toBe('Error, line 5: services.site.deploy.replicas must be a integer');
		expect(await page.locator('#editor [role=status]').innerText()).toContain('line 5');
		expect(await axe(page)).toEqual([]);

		// A command that runs right after typing sees the last keystroke.
		for (const key of ['Backspace', 'Backspace', 'Backspace', '2']) await keyboard.press(key);
		expect(await printed(page, 'cat compose.yaml')).toBe(STACK);
		await page.getByText(en.saved('mgr1')).waitFor();

		// Esc then Tab leaves the editor, even if Esc also clears a selection or Tab comes late.
		await keyboard.press('Shift+ArrowLeft');
		await keyboard.press('Escape');
		// Advance the clock past the two seconds after Esc in which CodeMirror normally lets Tab leave the editor.
		await page.evaluate(() => {
			const now = Date.now.bind(Date);
			Date.now = () => now() + 2100;
		});
		await keyboard.press('Tab');
		expect(await page.locator('#editor .cm-content:focus').count()).toBe(0);

		// A change made in the terminal appears in the editor.
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'sed -i s/2/3/ compose.yaml');
		const three = STACK.replace('2', '3');
		await hasText(page, three);

		// Ctrl+Z in the editor undoes typing, while the page's Undo reverts all edits since the last command.
		await page.locator('#editor .cm-line').last().click();
		await keyboard.type('0');
		await keyboard.press('ControlOrMeta+z');
		await hasText(page, three);
		await keyboard.type('00');
		await page.getByRole('button', { name: /^Undo the last/ }).click();
		await page.getByRole('button', { name: /^Redo/ }).waitFor();
		await hasText(page, three);
		expect(await printed(page, 'cat compose.yaml')).toBe(three);

		// After rewinding the timeline, the editor shows the file's earlier state, and typing starts a new branch.
		await openExtra(page, 'timeline');
		await page.locator('#time [role=slider]').press('Home');
		await page.getByText(en.notThereYet).waitFor();
		await page.locator('#editor .cm-content').click();
		await keyboard.type('# past');
		await page.getByText(en.saved('mgr1')).waitFor();
		expect(await printed(page, 'cat compose.yaml; docker service ls -q')).toBe('# past');

		// Edits on a powered-off machine stay pending, even across a reload.
		await page.evaluate(() => window.swarmlab.fault('power off mgr1'));
		await page.getByText(en.off('mgr1')).waitFor();
		await keyboard.type('!');
		await page.reload();
		await hasText(page, '# past!');
		await page.evaluate(() => window.swarmlab.fault('power on mgr1'));
		await page.getByText(en.saved('mgr1')).waitFor();
		const [download] = await Promise.all([
			page.waitForEvent('download'),
			page.getByLabel(en.download('compose.yaml')).click()
		]);
		expect([await textOf(download), await printed(page, 'cat compose.yaml')]).toEqual(['# past!', '# past!']);

		// Text that's pasted from Windows gets Unix line endings.
		await page.locator('#editor .cm-content').press('ControlOrMeta+a');
		await page.locator('#editor .cm-content').evaluate((content) => {
			const clipboardData = new DataTransfer();
			clipboardData.setData('text/plain', '# a\r\n# b\r\n# c');
			content.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
		});
		expect(await printed(page, 'cat compose.yaml')).toBe('# a\n# b\n# c');
	});

	it('can be closed while a file is being checked', async () => {
		const page = await site.open(LESSON);
		const { promise: held, resolve: release } = Promise.withResolvers<void>();
		await page.context().route('**/sim-check-*.js', (route) => held.then(() => route.continue()));
		const checks = await trackWorkerCalls(page, 'checkStack');
		const checker = page.context().waitForEvent('request', (request) => request.url().includes('/sim-check-'));
		await printed(page, `echo '${STACK}' > compose.yaml`);
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'vi compose.yaml');
		await checker;
		await page.getByLabel(en.close).click();
		await chooseLanguage(page, 'zh-CN');
		await page.locator('#lesson article[lang=zh-CN]').waitFor();
		release();
		await checks.settled();
		await waitForFrames(page);
		expect(site.complaints).toEqual([]);
	});

	it("has Vim's keys for `vi`, also through ssh and after a reload", async () => {
		const page = await site.open(LESSON);
		const { keyboard } = page;
		const vim = async (typed: string, command: string): Promise<void> => {
			await inText(page);
			await keyboard.type(typed);
			await keyboard.press('Escape');
			await keyboard.type(command);
		};
		const saved = (): Promise<string> => printed(page, 'ssh wrk1 cat /tmp/compose.yaml');
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'ssh wrk1');
		await shows(page, 'mgr1', 'root@wrk1');
		await typeLine(page, 'cd /tmp; vim compose.yaml && wc -l compose.yaml');
		await vim(`i${STACK}`, ':q\n');
		await page.getByText('E37: No write since last change').waitFor();
		expect(await axe(page)).toEqual([]);
		await page.reload();
		await hasText(page, STACK);
		expect(await saved()).toBe('');
		await vim('', ':wq\n');
		await shows(page, 'mgr1', '5 compose.yaml');

		// The focus is back in the terminal.
		await keyboard.type('vi +3 compose.yaml; wc -l copy\n');
		await vim('ddGdddd', ':w copy\n');
		await page.getByText('"copy" 2L').waitFor();
		await vim('', 'ZQ');
		await shows(page, 'mgr1', '2 copy');
		expect(await saved()).toBe(`${STACK}\n`);
	});

	it('takes a file from Windows on a phone, and says in Chinese what is wrong with it', async () => {
		const page = await site.open(LESSON, {
			viewport: { width: 390, height: 844 },
			hasTouch: true,
			isMobile: true,
			locale: 'zh-CN'
		});
		await page.getByText('终端', { exact: true }).tap();
		await page.locator('#terminal').getByText(zhPage.editor.tab, { exact: true }).tap();
		const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByText(zh.choose.own).tap()]);
		const saved = `\ufeff${STACK.replaceAll('  ', '\u00a0\u00a0').replaceAll('\n', '\r\n')}`;
		await chooser.setFiles([{ name: 'site.yml', mimeType: '', buffer: Buffer.from(saved, 'utf16le') }]);
		await page.getByRole('list', { name: zh.problems }).getByText(zh.causes.space).waitFor();
		await page.getByRole('button', { name: zh.replace }).tap();
		await hasText(page, STACK);
		await page.getByRole('button', { name: zh.phoneKeys.indent }).tap();
		await hasText(page, `  ${STACK}`);
		await page.getByRole('button', { name: zh.phoneKeys.outdent }).tap();
		expect(await page.locator('#editor .cm-content').evaluate((text) => getComputedStyle(text).fontSize)).toBe('16px');
		expect(await printed(page, 'cat site.yml')).toBe(STACK);
		await page.locator('[role=tab][data-machine=mgr1]').tap();
		await shows(page, 'mgr1', 'site.yml');
	});
});
