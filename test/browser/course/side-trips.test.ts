import { expect, it } from 'vitest';
import { page as words } from '../../../src/languages/en/page.ts';
import { practice } from '../../../src/languages/en/practice.ts';
import { useSite } from '../support/site.ts';

const site = useSite().withoutMotion();

it('Next passes over side trips, which stay one click away', async () => {
	const page = await site.open('#/lesson/ship-database/separate');
	const heading = () => expect.poll(() => page.locator('#lesson h1').textContent());
	await page.getByText(words.step.of(4, 5)).waitFor();
	await page.locator('#lesson .stuck').click();
	await page.getByRole('menuitem', { name: /^Skip/ }).click();
	await heading().toBe('Launch the blog');
	await page.evaluate(async () => {
		window.swarmlab.speed(10);
		await window.swarmlab.run('./install-blog.sh', { node: 'mgr1' });
	});
	await page.locator('#ending').getByText(practice.following('From Compose to a stack', '').trim()).waitFor();
	expect(await page.locator('#ending').textContent()).not.toContain('encrypted');
	await page.getByRole('button', { name: words.step.sideTrip.offer('Rescue the staff handbook') }).click();
	await heading().toBe('Rescue the staff handbook');
});
