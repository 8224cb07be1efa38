import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CASE_WAIT_MS } from '../../../src/app/class/projector/poll-clicks.ts';
import { readPlan } from '../../../src/classroom/class-plan.ts';
import { classTexts as en } from '../../../src/languages/en/class.ts';
import { projector } from '../../../src/languages/en/class/projector.ts';
import { watch } from '../../../src/languages/en/watch.ts';
import { classTexts as zhCN } from '../../../src/languages/zh-CN/class.ts';
import { axe, OUTPUT, useSite } from '../support/site.ts';
import { clickUntil } from './room.ts';

const site = useSite().withoutMotion();

it.each([
	['en-US', en],
	['zh-CN', zhCN]
])("each ready plan prints on one page, and can become the teacher's class (%s)", async (locale, t) => {
	const page = await site.open('#/class', { locale });
	const choices = page.getByRole('navigation', { name: t.ready.title }).getByRole('link');
	const linkedLessons = async (place: string): Promise<readonly string[]> =>
		readPlan((await page.locator(`${place} .link input`).inputValue()).split('#/class/')[1]!)!.lessons;
	await expect.poll(() => choices.count()).toBe(4);
	for (const i of [0, 1, 2, 3]) {
		await choices.nth(i).click();
		const lessons = await linkedLessons('.ready-plan');
		expect(lessons.slice(0, 2)).toEqual(['first-swarm', i === 0 ? 'swarm-replicas' : 'ship-stack']);
		await page.evaluate(() => document.fonts.ready.then(() => {}));
		// Use A4's width and Letter's height, so that a plan that fits on this page fits on both.
		const pdf = await page.pdf({ width: '210mm', height: '11in', path: join(OUTPUT, `plan-${i}-${locale}.pdf`) });
		expect(pdf.toString('latin1').match(/\/Type \/Page\b/g), `plan ${i}`).toHaveLength(1);
		if (i === 0) expect(await axe(page)).toEqual([]);
		await page.getByRole('button', { name: t.ready.adopt }).click();
		// Every plan after the first replaces the class's lessons, which needs a confirmation.
		if (i > 0) await page.getByRole('button', { name: t.ready.replace.yes }).click();
		expect(await linkedLessons('.panel')).toEqual(lessons);
	}
});

it('a clicker walks through a plan on the projector, which gives nothing away and stores nothing', async () => {
	const teacher = await site.open('#/class/plan=90-minutes', { viewport: { width: 1280, height: 720 } });
	const opening = teacher.waitForEvent('popup');
	await teacher.getByRole('link', { name: /^wrk2 drops out/ }).click();
	const page = await opening;
	page.on('pageerror', (error) => site.complaints.push(String(error)));
	await teacher.getByRole('button', { name: en.ready.adopt }).click();
	await expect.poll(() => page.url()).not.toContain('plan=');
	const stored = (): Promise<object> => page.evaluate(() => ({ ...localStorage }));
	const before = await stored();
	const click = async (key: string, shown: string): Promise<void> => {
		await page.keyboard.press(key);
		await page.waitForSelector(shown);
	};

	await page.waitForSelector('[data-state=waiting]');
	expect(await page.locator('main').textContent()).not.toMatch(/replaced|running again/);
	await click('PageDown', 'text=All six were running again');
	await click('PageUp', '[data-state=waiting]');
	await page.getByLabel(projector.slide).selectOption({ label: projector.poll(1) });
	await page.waitForSelector('[data-phase=first]:has-text("cut its power") .premise svg text');
	const sizes = (): Promise<number[]> =>
		page
			.locator('.premise svg text')
			.evaluateAll((labels: SVGTextElement[]) =>
				labels
					.map(
						(label) =>
							(parseFloat(getComputedStyle(label).fontSize) * label.getBoundingClientRect().height) /
							label.getBBox().height
					)
					.filter(Boolean)
			);
	const smallest = async (): Promise<number | undefined> => (await sizes()).sort((a, b) => a - b)[0];
	await expect.poll(smallest, { message: 'the smallest label, in px' }).toBeGreaterThan(21);
	await page.locator('main h1').click();
	await clickUntil(page, '[data-phase=second]:not(:has(li.right))');
	await clickUntil(page, '[data-phase=run]');
	await page.waitForSelector('[data-phase=run]:has-text("power off wrk2")');
	await clickUntil(page, 'li.right');
	expect(await axe(page)).toEqual([]);
	await page.reload();
	await page.waitForSelector('li.right');

	await click('ArrowLeft', '[data-phase=first]:not(:has(li.right))');
	await page.getByLabel(projector.slide).selectOption({ label: projector.start });
	await page.getByRole('button', { name: projector.film }).click();
	await page.waitForSelector('[data-watch=film][data-playing=true]');
	await page.getByLabel(projector.slide).selectOption({ label: projector.step(5, 'Cut the power') });
	await page.waitForSelector('[data-watch=question]');
	await click('PageDown', 'text=fault power off wrk2');
	await page.getByRole('button', { name: watch.try }).click();
	await page.waitForSelector('#lesson h1:text("Cut the power")');
	await page.locator('#terminal .xterm-screen').click();
	expect(await page.locator('.xterm-rows').evaluate((rows) => getComputedStyle(rows).fontSize)).toBe('20px');
	await click('PageDown', '[data-watch=question]');
	await click('Home', '.address:has-text("ready=90-minutes")');
	await page.evaluate(
		() => (location.hash = '#/class/projector/plan=how-it-works&part=swarm-mesh&slide=answers.who.predict&click=1')
	);
	await page.waitForSelector('li.right:has-text("web.1")');
	await site.picture(page, 'ready-plans/pointed-answer');
	expect(await stored()).toEqual(before);
});

it("a case that never comes doesn't trap the teacher", async () => {
	const page = await site.open('#/class/projector/plan=how-it-works');
	await page.context().route('**/shoot-lesson-*.js', () => {});
	await page.clock.install();
	await page.reload();
	await clickUntil(page, '.premise');
	await page.keyboard.press('PageDown');
	await page.locator('[data-phase=first]').getByText(projector.coming).waitFor();
	await page.clock.fastForward(CASE_WAIT_MS);
	await page.getByText(projector.overdue).waitFor();
	await clickUntil(page, 'li.right');
});

it('the clicker waits for a figure that is being prepared, but not for ever', async () => {
	const teacher = await site.open('#/class/plan=90-minutes', { viewport: { width: 1280, height: 720 } });
	const { promise: released, resolve: release } = Promise.withResolvers<void>();
	await teacher.context().route('**/figure-worker-*.js', (route) => released.then(() => route.continue()));
	await teacher.clock.install();
	const opening = teacher.waitForEvent('popup');
	await teacher.getByRole('link', { name: /^wrk2 drops out/ }).click();
	const page = await opening;
	const figure = page.locator('.figure');
	await figure.getByText(projector.coming).waitFor();
	const address = page.url();
	for (let i = 0; i < 3; i++) await page.keyboard.press('PageDown');
	await figure.getByText(projector.coming).waitFor();
	await site.picture(page, 'ready-plans/figure-coming');
	expect(page.url()).toBe(address);

	await page.clock.fastForward(CASE_WAIT_MS);
	await figure.getByText(projector.overdue).waitFor();
	await page.keyboard.press('PageDown');
	await expect.poll(() => new URL(page.url()).hash).not.toContain(/slide=[^&]+/.exec(address)![0]);
	release();
	await page.keyboard.press('PageUp');
	await page.waitForSelector('[data-state=waiting]');
	expect(await figure.textContent()).not.toContain(projector.coming);
});

it("in large type, the terminal has 20 px, and a clicker turns the lesson's steps from there", async () => {
	const page = await site.open('?deck#/lesson/first-swarm', { viewport: { width: 1280, height: 900 } });
	await page.locator('#terminal .xterm-screen').click();
	expect(await page.locator('.xterm-rows').evaluate((rows) => getComputedStyle(rows).fontSize)).toBe('20px');
	await page.keyboard.press('PageDown');
	await page.waitForSelector('#lesson h1:focus:text("Add two machines")');
	await page.keyboard.press('PageUp');
	await page.waitForSelector('#lesson h1:text("Create a swarm")');
});
