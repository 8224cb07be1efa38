// Tests loading languages: English is bundled with the page, and Chinese is loaded on demand.
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { page as zhCN } from '../../../src/languages/zh-CN/page.ts';
import { useSite } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';
import { chooseLanguage } from '../support/workspace.ts';

const site = useSite().withoutMotion();

it('loads the Chinese texts only when they are chosen, and says so if they cannot be loaded', async () => {
	const page = await site.open();
	const requested: string[] = [];
	page.on('request', (request) => requested.push(new URL(request.url()).pathname));
	await page.reload();
	await waitForPage(page);
	const chinese = (): string[] => requested.filter((path) => path.includes('/texts-zh-CN-'));
	expect(requested.length).toBeGreaterThan(3);
	expect(chinese()).toEqual([]);

	await page.route('**/texts-zh-CN-*', (route) => route.fulfill({ contentType: 'text/javascript', body: 'throw 1' }));
	await chooseLanguage(page, 'zh-CN');
	await expect.poll(() => page.locator('.page > .note').textContent()).toContain(en.languageMissing.text);
	expect(await page.locator('html').getAttribute('lang')).toBe('en');
	expect(chinese().length).toBeGreaterThan(0);
});

it('opens in Chinese for a Chinese browser, with window.swarmlab available immediately', async () => {
	const page = await site.open('#/lesson/pi-swarm-mode/version', { locale: 'zh-CN' });
	expect(await page.locator('html').getAttribute('lang')).toBe('zh-CN');
	await expect.poll(() => page.locator('#lesson footer .next').textContent()).toContain(zhCN.step.onward);
	await page.addInitScript(() =>
		addEventListener('load', () => (document.documentElement.dataset['api'] = String('swarmlab' in window)))
	);
	await page.reload();
	await waitForPage(page);
	expect(await page.locator('html').getAttribute('data-api')).toBe('true');
	expect(await page.locator('[role=tab][data-name=replicas]').textContent()).toContain('副本');
});
