import { buffer } from 'node:stream/consumers';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { stepFiles as en } from '../../src/languages/en/page/step-files.ts';
import { stepFiles as zhCN } from '../../src/languages/zh-CN/page/step-files.ts';
import { axe, prompted, useSite } from './site.ts';

const site = useSite().withoutMotion();

it.each([
	['en-US', 1440, 'light', en.checklist],
	['zh-CN', 390, 'dark', zhCN.checklist]
] as const)(
	"the checklist prints on one page, and the chapter's files can be downloaded (%s)",
	async (locale, width, colorScheme, t) => {
		const page = await site.open('#/lesson/live-servers', { locale, colorScheme, viewport: { width, height: 900 } });
		await prompted(page, 'srv1');
		await page.evaluate(() => window.swarmlab.run('echo mine > notes.txt'));
		await page.evaluate(() => (location.hash = '#/lesson/live-running/checklist'));
		const button = page.getByRole('button', { name: t.download });
		const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
		const files = unzipSync(await buffer(await download.createReadStream()));
		expect(strFromU8(files['live-servers/srv1/root/notes.txt']!)).toBe('mine\n');
		expect(strFromU8(files['live-running/srv1/root/proxy/compose.yaml']!)).toContain('order: start-first');
		expect(await axe(page)).toEqual([]);
		await site.picture(page, `checklist/${locale}`);

		// Without a window, the dialog would close at once.
		await page.evaluate(() => void (window.print = () => {}));
		for (const format of ['A4', 'Letter']) {
			await page.getByRole('button', { name: t.print }).click();
			const pdf = await page.pdf({ format, path: `test/output/browser/checklist/${locale}.pdf` });
			expect(pdf.toString('latin1').match(/\/Type \/Page\b/g), format).toHaveLength(1);
		}
	}
);
