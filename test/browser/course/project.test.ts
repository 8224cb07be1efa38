import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { page as t } from '../../../src/languages/en/page.ts';
import { COURSE, courseLesson } from '../../course/course.ts';
import { enterTerminal, inTerminal, shows, typeLine, useSite } from '../support/site.ts';
import { openSteps } from '../support/steps.ts';

const site = useSite().withoutMotion();

async function run(page: Page, line: string, printed: string): Promise<void> {
	await enterTerminal(page, 'mgr1');
	await typeLine(page, line);
	await shows(page, 'mgr1', printed);
}

it(
	'characters from a German Mac keyboard reach the terminal, and no shortcut or click plays a solution without asking',
	{ tags: 'full' },
	async () => {
		const page = await site.open('#/lesson/ship-project/7');
		await page.evaluate(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
		const lesson = page.locator('#lesson');
		const title = await lesson.locator('h1').innerText();
		const withOption = (key: string, code: string) => lesson.dispatchEvent('keydown', { key, code, altKey: true });
		await withOption(']', 'Digit6');
		await withOption('|', 'Digit7');
		await withOption('@', 'KeyL');
		await withOption('å', 'KeyA');
		await shows(page, 'mgr1', /\$ \]\|@å$/);
		await lesson.focus();
		await withOption('Dead', 'BracketRight');
		await inTerminal(page);
		expect(await lesson.locator('.why').count()).toBe(0);

		await withOption('‘', 'BracketRight');
		await expect.poll(() => lesson.locator('.why').textContent()).toBe(t.step.notOver);
		await (await openSteps(page)).nth(1).click();
		await page.getByRole('dialog').getByText(t.step.playText).waitFor();
		await page.getByRole('button', { name: t.step.jumpNo }).click();
		expect(await lesson.locator('h1').innerText()).toBe(title);
	}
);

it("a project keeps its variant and the learner's work, in a new tab and when a step restarts", async () => {
	const project = courseLesson(COURSE.files.find(({ id }) => id === 'ship-project')!);
	const folder = variantOf(project, 7).cluster.files![0]!.path.split('/')[2]!;
	const first = await site.open('#/lesson/ship-project/7');
	await first.locator('#lesson').getByText(`~/${folder}`).waitFor();
	await run(first, 'touch early.txt; ls', folder);
	await first.getByRole('button', { name: t.step.stuck.title }).click();
	await first.getByRole('menuitem', { name: t.step.nextAnyway }).click();
	await first.waitForURL(/password$/);
	await run(first, 'touch late.txt; echo *.txt', 'early.txt late.txt');
	const address = first.url().replace(/\/password$/, '');
	await first.goto('about:blank');

	const page = await first.context().newPage();
	await page.goto(address);
	await page.waitForURL(/password$/);
	await run(page, 'echo back: *.txt */', `back: early.txt late.txt ${folder}/`);
	await page.getByRole('button', { name: t.step.stuck.title }).click();
	await page.getByRole('menuitem', { name: t.step.again }).click();
	await page.getByText(t.step.kept.title).first().waitFor();
	await run(page, 'echo again: *.txt */', `again: early.txt ${folder}/`);
	expect(await page.locator('#lesson h1').innerText()).toBe('Protect the password');
});
