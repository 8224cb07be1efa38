import { expect, it } from 'vitest';
import { page as zh } from '../../../src/languages/zh-CN/page.ts';
import { useSite } from '../support/site.ts';

const site = useSite().withoutMotion();

it("shows Swarmlab's notes in the learner's language, and doesn't load the translations until the first note", async () => {
	const page = await site.open('#/lesson/first-swarm', { locale: 'zh-CN' });
	const screen = (): Promise<string | null> => page.locator('.xterm-rows').first().textContent();
	const isLoaded = (): Promise<boolean> =>
		page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('zh-CN-notes')));
	await page.evaluate(() => window.swarmlab.ready);
	await page.locator('.xterm').first().click();
	await page.keyboard.type('echo Swarmlab has one pager. To read a file, use: less FILE\n');
	await expect.poll(screen).toMatch(/FILE.*FILE/);
	expect(await isLoaded()).toBe(false);
	await page.keyboard.type('more /etc/hosts\n');
	await expect.poll(screen).toContain('只有一个分页程序');
	await page.keyboard.type('sudo -u nobody true\n');
	const shown = /has one pager.*has one pager.*does not simulate.*只有一个分页程序.*sudo -u.*sudo 的选项 -u/;
	await expect.poll(screen).toMatch(shown);
	expect(await isLoaded()).toBe(true);
	await site.picture(page, 'terminal-notes');
	await page.reload();
	await expect.poll(screen).toMatch(shown);
	await page.evaluate(() => window.swarmlab.fault('power off mgr1'));
	await expect.poll(screen).toContain('[mgr1：已断电]');
	await page.locator('#terminal').getByRole('button', { name: zh.fault.powerOn }).click();
	await expect.poll(screen).toMatch(/已断电\].*root@mgr1/);
});
