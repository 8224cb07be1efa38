import { buffer } from 'node:stream/consumers';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { stepFiles as en } from '../../../src/languages/en/step-files.ts';
import { stepFiles as zhCN } from '../../../src/languages/zh-CN/step-files.ts';
import { picture } from '../../../src/languages/zh-CN/picture.ts';
import { axe, useSite } from '../support/site.ts';
import { chooseLanguage } from '../support/workspace.ts';
import { openShortened } from './shortened-lesson.ts';

const site = useSite().withoutMotion();

it('the checklist prints on one page in each language', async () => {
	const page = await openShortened(site, 'live-running', ['checklist']);
	await page.getByRole('button', { name: en.checklist.print }).waitFor();
	expect(await page.getByRole('button', { name: en.checklist.download }).count()).toBe(0);
	expect(await axe(page)).toEqual([]);

	// Stub `print`, because a headless browser would close the print dialog immediately.
	await page.evaluate(() => void (window.print = () => {}));
	for (const [language, { checklist }] of [
		['en', en],
		['zh-CN', zhCN]
	] as const) {
		if (language !== 'en') await chooseLanguage(page, language);
		await page.waitForSelector(`#lesson article[lang=${language}]`);
		await site.picture(page, `checklist/${language}`);
		for (const format of ['A4', 'Letter']) {
			await page.getByRole('button', { name: checklist.print }).click();
			const pdf = await page.pdf({ format, path: `test/output/browser/checklist/${language}.pdf` });
			expect(pdf.toString('latin1').match(/\/Type \/Page\b/g), `${language}, ${format}`).toHaveLength(1);
		}
	}
});

it("a project ends with a folder to download in the learner's language, and with all nine goals in view", async () => {
	const page = await site.open('#/lesson/live-project/checklist', {
		locale: 'zh-CN',
		viewport: { width: 1366, height: 768 }
	});
	const button = page.getByRole('button', { name: zhCN.checklist.folder });
	await button.click();
	const dialog = page.getByRole('dialog', { name: picture.folder.title });
	await dialog.getByText(picture.folder.hidden.some).waitFor();
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'checklist/folder');
	const save = dialog.getByRole('button', { name: picture.save('ZIP') });
	const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
	await page.keyboard.press('Escape');
	const files = unzipSync(await buffer(await download.createReadStream()));
	expect(download.suggestedFilename()).toBe('live-project.zip');
	expect(strFromU8(files['live-project/README.md']!)).toMatch(/需要修改的地方[^]*影院/);
	expect(strFromU8(files['live-project/setup.sh']!)).toContain('--token __MANAGER_TOKEN__');
	expect(strFromU8(files['live-project/files/laptop/stack.yaml']!)).toContain('tickets.__DOMAIN__');
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'checklist/download');

	// The goals are longest in English, and have the least room above a message.
	await chooseLanguage(page, 'en');
	await page.waitForSelector('#lesson article[lang=en]');
	const goals = () =>
		page.locator('#goals').evaluate((box) => ({
			shown: [...box.querySelectorAll('li')].filter((goal) => goal.checkVisibility()).length,
			overflow: box.scrollHeight - box.clientHeight
		}));
	await expect.poll(goals).toEqual({ shown: 9, overflow: 0 });
	await page.evaluate(() => window.swarmlab.run('docker swarm leave --force', { node: 'srv1' }));
	await page.locator('#goals .say').waitFor();
	await expect.poll(goals).toEqual({ shown: 9, overflow: 0 });
});
