import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { page as t } from '../../../src/languages/en/page.ts';
import { COURSE, courseLesson } from '../../course/course.ts';
import { enterTerminal, shows, typeLine, useSite } from '../support/site.ts';
import { openSteps } from '../support/steps.ts';
import { waitForPage } from '../support/waits.ts';

const site = useSite().withoutMotion();

async function run(page: Page, line: string, printed: string): Promise<void> {
	await enterTerminal(page, 'mgr1');
	await typeLine(page, line);
	await shows(page, 'mgr1', printed);
}

it("a project asks before it plays a solution, and keeps its variant and the learner's work in a new tab and when a step restarts", async () => {
	const project = courseLesson(COURSE.files.find(({ id }) => id === 'ship-project')!);
	const folder = variantOf(project, 7).cluster.files![0]!.path.split('/')[2]!;
	const first = await site.open('#/lesson/ship-project/7');
	await first.locator('#lesson').getByText(`~/${folder}`).waitFor();
	await run(first, 'touch early.txt; ls', folder);
	const start = first.url();
	await (await openSteps(first)).nth(1).click();
	await first.getByRole('dialog').getByText(t.step.playText).waitFor();
	await first.getByRole('button', { name: t.step.jumpNo }).click();
	expect(first.url()).toBe(start);

	await first.getByRole('button', { name: t.step.stuck.title }).click();
	await first.getByRole('menuitem', { name: t.step.nextAnyway }).click();
	await first.waitForURL(/password$/);
	await run(first, 'touch late.txt; echo *.txt', 'early.txt late.txt');
	const address = first.url().replace(/\/password$/, '');
	// The browser only gives a page that's being left a moment to save.
	await expect.poll(() => first.evaluate(() => Object.values(localStorage).join())).toContain('touch late.txt');
	await first.goto('about:blank');

	const page = await first.context().newPage();
	await page.goto(address);
	await page.waitForURL(/password$/);
	await waitForPage(page);
	await run(page, 'echo back: *.txt */', `back: early.txt late.txt ${folder}/`);
	await page.getByRole('button', { name: t.step.stuck.title }).click();
	await page.getByRole('menuitem', { name: t.step.again }).click();
	await page.getByText(t.step.kept.title).first().waitFor();
	await run(page, 'echo again: *.txt */', `again: early.txt ${folder}/`);
	expect(await page.locator('#lesson h1').innerText()).toBe('Protect the password');
});
