// Tests that the Replicas diagram always shows standalone containers, and optionally the images on nodes and in registries.
import { expect, test } from 'vitest';
import { labelFaults } from '../support/readable.ts';
import { useSite } from '../support/site.ts';
import { chooseDiagram, openExtra } from '../support/workspace.ts';

const site = useSite().withoutMotion();

test('a pushed image has the same digest on its node and in the registry', async () => {
	const page = await site.open('#/lesson/ship-images/offer');
	await page.evaluate(() => window.swarmlab.goto('offer'));
	await chooseDiagram(page, 'replicas');
	await openExtra(page, 'images');
	const chipIn = (owner: string) =>
		page.locator(`.focus [data-images=${owner}] [aria-label*="shop-web:v1, with digest"]`);
	const digest = /digest ([0-9a-f]{7})\.$/.exec((await chipIn('registry').getAttribute('aria-label')) ?? '')?.[1];
	expect(digest).toBeDefined();
	expect(await chipIn('mgr1').getAttribute('aria-label')).toContain(digest);
	await page.evaluate(() =>
		window.swarmlab.run('docker run -d --name mine 127.0.0.1:5000/shop-web:v1', { node: 'mgr1' })
	);
	expect(await page.locator('.focus [data-mark^=container]').getAttribute('aria-label')).toBe(
		'mine on mgr1, plain container'
	);
	await expect.poll(() => labelFaults(page)).toEqual([]);
});
