import { buffer } from 'node:stream/consumers';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { stepFiles as en } from '../../../src/languages/en/step-files.ts';
import { stepFiles as zhCN } from '../../../src/languages/zh-CN/step-files.ts';
import { picture } from '../../../src/languages/zh-CN/picture.ts';
import { axe, useSite } from '../support/site.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite().withoutMotion();

const LOOKS = [
	['en-US', 1440, 'light', en.checklist],
	['zh-CN', 390, 'dark', zhCN.checklist]
] as const;

it.each(LOOKS.slice(0, byTier(1, 2)))(
	'the checklist prints on one page (%s)',
	{ tags: 'full' },
	async (locale, width, colorScheme, t) => {
		const page = await site.open('#/lesson/live-running/checklist', {
			locale,
			colorScheme,
			viewport: { width, height: 900 }
		});
		await page.getByRole('button', { name: t.print }).waitFor();
		expect(await page.getByRole('button', { name: t.download }).count()).toBe(0);
		expect(await axe(page)).toEqual([]);
		await site.picture(page, `checklist/${locale}`);

		// Stub `print`, because a headless browser would close the print dialog immediately.
		await page.evaluate(() => void (window.print = () => {}));
		for (const format of ['A4', 'Letter']) {
			await page.getByRole('button', { name: t.print }).click();
			const pdf = await page.pdf({ format, path: `test/output/browser/checklist/${locale}.pdf` });
			expect(pdf.toString('latin1').match(/\/Type \/Page\b/g), format).toHaveLength(1);
		}
	}
);

it("a project's download is one folder, with a README in the learner's language", async () => {
	const page = await site.open('#/lesson/live-project/checklist', { locale: 'zh-CN' });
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
});
