// Tests the Networks diagram and the quiz in the networking lessons.
import { expect, it } from 'vitest';
import { useSite } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';

const site = useSite().withoutMotion();

it('opens the Networks diagram by shortcut, with arrow key navigation and a text version', async () => {
	const page = await site.open('#/lesson/access-discovery/ping');
	await page.locator('#lesson h1').focus();
	await page.keyboard.press('Alt+5');
	await page.waitForSelector('[role=tab][data-name=networks][aria-selected=true]');
	await expect.poll(() => page.locator('.focus [data-of=web][data-address]').count()).toBe(4);
	const addresses = await page.locator('.focus [data-of=web][data-address] span').allTextContents();
	await page.locator('.focus .networks').focus();
	await page.keyboard.press('ArrowDown');
	expect(await page.evaluate(() => document.activeElement?.getAttribute('data-mark'))).toMatch(/^(service|task) /);
	await page.locator('#lesson h1').focus();
	await page.keyboard.press('Alt+x');
	const text = () => page.locator('.focus .text-view').textContent();
	for (const address of addresses) await expect.poll(text).toContain(address);
	await site.picture(page, 'networks-text');
	await page.keyboard.press('Alt+x');
	await site.picture(page, 'networks');
});

it('explains why a quiz answer is right or wrong, and saves the answer', async () => {
	const page = await site.open('#/lesson/access-discovery/ingress');
	const quiz = page.locator('#lesson section', { has: page.locator('.options') });
	const run = (line: string, node: string) =>
		page.evaluate((given) => window.swarmlab.run(given.line, { node: given.node }), { line, node });
	await page.evaluate(() => window.swarmlab.speed(25));
	await run('docker service create --name stranger -p 8080:80 --constraint node.hostname==docker2 httpd', 'manager');
	await run('docker service update --publish-add 9000:9000 util', 'manager');
	await page.locator('#lesson .pass button').click();
	// The quiz only appears after the step's commands have run.
	expect(await quiz.count()).toBe(0);
	await run('docker exec $(docker ps -q -f name=util) nslookup stranger', 'docker1');
	await page.evaluate(() => window.swarmlab.speed(1));
	await quiz.locator('button', { hasText: 'Every service' }).click();
	await expect.poll(() => quiz.locator('[aria-live]').textContent()).toContain('Not quite.');
	// The answers are shuffled, so look up the right one's number.
	const answers = await quiz.locator('.options button').allTextContents();
	await page.keyboard.press(String(answers.findIndex((text) => text.includes('Only shop')) + 1));
	await expect.poll(() => quiz.locator('[aria-live]').textContent()).toContain("That's right.");
	await page.reload();
	await waitForPage(page);
	await expect.poll(() => quiz.locator('[aria-pressed=true]').textContent()).toContain('Only shop');
	await site.picture(page, 'quiz');
});
