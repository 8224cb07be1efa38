import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { diagnosis } from '../../../src/languages/en/diagnosis.ts';
import { obstacle } from '../../../src/languages/en/obstacle.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { stepFiles } from '../../../src/languages/en/step-files.ts';
import { useSite } from '../support/site.ts';
import { chooseWhenStuck } from '../support/stuck-menu.ts';
import { waitForPage } from '../support/waits.ts';
import { trackWorkerCalls } from '../support/worker.ts';
import { openShortened } from './shortened-lesson.ts';

const site = useSite().withoutMotion();

it('ticks no goal if a step is restarted while the earlier ones are still being played', async () => {
	const page = await site.open('#/contents');
	const starts = await trackWorkerCalls(page, 'start');
	await page.evaluate(() => (location.hash = '#/lesson/first-swarm/back'));
	await page.getByRole('button', { name: en.step.stuck.title }).click();
	await page.getByRole('menuitem', { name: en.step.again }).click();
	// The restart forgets the step's answers. If the click came too late for a second start, it rewinds and shows a notice.
	const notice = page.getByRole('button', { name: en.step.kept.back });
	await expect.poll(async () => (await starts.count()) > 1 || (await notice.isVisible())).toBe(true);
	await starts.settled();
	await waitForPage(page);
	await page.getByRole('button', { name: en.predict.skip, exact: true }).click();
	// This goal is true in the earlier steps, until the power is cut.
	await page.locator('#goals').getByText('Turn wrk2 back on').first().waitFor();
	expect(await page.locator('[data-ahead-of-step]').count()).toBe(0);
});

const run = async (page: Page, line: string): Promise<string> =>
	(await page.evaluate((text) => window.swarmlab.run(text), line)).stdout;

it("keeps the learner's file when they go back, and a copy of it when they restart the step", async () => {
	const page = await openShortened(site, 'ship-finale', ['images', 'write']);
	const file = 'services: { web: { image: "127.0.0.1:5000/tasting:v1", ports: ["8080:3000"] }, db: { image: redis } }';
	await page.evaluate(() => window.swarmlab.speed(25));
	await run(page, `echo '${file}' > compose.yaml`);
	await run(page, 'docker stack deploy -c compose.yaml tasting');
	await page.getByText('Your edits to compose.yaml stay, so check them').waitFor();
	await page.evaluate(() => window.swarmlab.speed(1));
	await site.picture(page, 'way-back-keeps-files');
	// Whenever a reload might come, the stored session has to have the file.
	const stored = await page.evaluateHandle(() => {
		const texts: string[] = [];
		const { setItem } = localStorage;
		Storage.prototype.setItem = function (key, text) {
			if (key.startsWith('swarmlab.recording.')) texts.push(text);
			setItem.call(this, key, text);
		};
		const { port1, port2 } = new MessageChannel();
		port1.onmessage = () => {
			document.dispatchEvent(new Event('visibilitychange'));
			if (!document.querySelector('.note[role=status] button')) port2.postMessage(0);
		};
		addEventListener('click', () => port2.postMessage(0), { once: true });
		return texts;
	});
	await page.getByRole('button', { name: diagnosis.goBack }).click();
	await page.getByText(obstacle.wentBack).first().waitFor();
	expect(await run(page, 'docker stack ls --format {{.Name}}; cat compose.yaml')).toBe(`${file}\n`);
	expect(
		await stored.evaluate((texts) => [...new Set(texts.map((text) => text.includes('db: { image: redis }')))])
	).toEqual([true]);

	await chooseWhenStuck(page, en.step.again);
	await page
		.getByText(en.step.copied(['compose.yaml.mine']))
		.first()
		.waitFor();
	expect(await run(page, 'cat compose.yaml compose.yaml.mine')).toBe(`${file}\n`);

	const bringBack = page.getByRole('button', { name: stepFiles.bringBack(1) });
	await run(page, 'mv compose.yaml.mine compose.yaml');
	await bringBack.waitFor({ state: 'detached' });
	await chooseWhenStuck(page, en.step.again);
	await bringBack.waitFor();
	// The restart is only saved once the worker has confirmed the copy, and the worker answers in order.
	await page.evaluate(() => window.swarmlab.recording());
	await page.reload();
	await waitForPage(page);
	await bringBack.click();
	await bringBack.waitFor({ state: 'detached' });
	expect(await run(page, 'cat compose.yaml')).toBe(`${file}\n`);
});

it("keeps a copy of the learner's file when our solution replaces it", async () => {
	const page = await site.open('#/lesson/ship-finale/write');
	await run(page, "echo 'services: nonsense' > compose.yaml");
	await chooseWhenStuck(page, en.step.nextAnyway);
	await page
		.getByText(en.step.copied(['compose.yaml.mine']))
		.first()
		.waitFor();
	await site.picture(page, 'skip-keeps-files');
	expect(await run(page, 'cat compose.yaml.mine')).toBe('services: nonsense\n');
});
