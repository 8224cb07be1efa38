import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readPlan } from '../../../src/classroom/class-plan.ts';
import { classTexts as en } from '../../../src/languages/en/class.ts';
import { classTexts as zhCN } from '../../../src/languages/zh-CN/class.ts';
import { axe, OUTPUT, useSite } from '../support/site.ts';

const site = useSite().withoutMotion();

it.each([
	['en-US', en],
	['zh-CN', zhCN]
])("each ready plan prints on one page, and can become the teacher's class (%s)", async (locale, t) => {
	const page = await site.open('#/class', { locale });
	const choices = page.getByRole('navigation', { name: t.ready.title }).getByRole('link');
	const linkedLessons = async (place: string): Promise<readonly string[]> =>
		readPlan((await page.locator(`${place} .link input`).inputValue()).split('#/class/')[1]!)!.lessons;
	await expect.poll(() => choices.count()).toBe(3);
	for (const i of [0, 1, 2]) {
		await choices.nth(i).click();
		const lessons = await linkedLessons('.ready-plan');
		expect(lessons.slice(0, 2)).toEqual(['first-swarm', 'ship-stack']);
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
