// Tests "Compare with a solution" in homework, where its values cost points. ../../core/lesson/compare.long.test.ts has the rules.
import { expect, it } from 'vitest';
import { writePlan, type ClassPlan } from '../../../src/classroom/class-plan.ts';
import { classTexts } from '../../../src/languages/en/class.ts';
import { compare as t } from '../../../src/languages/en/compare.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { openLesson, press, runLine, says, signIn } from '../class/room.ts';
import { axe, useSite } from '../support/site.ts';
import { waitForSession } from '../support/waits.ts';

const site = useSite().withoutMotion();
const LIST = '#lesson .comparison';

it('lists the places for free, follows the next attempt, and asks before it shows the values', async () => {
	const plan: ClassPlan = {
		name: 'Networks',
		title: 'Week 3',
		lessons: ['swarm-replicas'],
		size: 100,
		due: Date.UTC(2099, 0, 8)
	};
	const page = await signIn(await site.open(`#/class/${writePlan(plan)}`), 'Ana');
	await openLesson(page, 'swarm-replicas');
	await press(page, en.step.stuck.title);
	await page.getByRole('menuitem', { name: en.goals.compare }).press('Enter');
	await says(page, LIST, 'The service web is missing');

	await runLine(page, 'docker service create -d --name web --replicas 2 -p 8081:80 nginx');
	await says(page, LIST, "web's published ports");
	// The solution's last line, which scales `web` to zero, is still hidden in the step.
	await says(page, LIST, "web's number of replicas");
	expect(await page.locator(LIST).innerHTML()).not.toContain('8080');

	await press(page, t.showValues);
	await page.locator('dialog[open]').waitFor();
	await page.keyboard.press('Escape');
	expect(await page.locator(`${LIST} dd`).count()).toBe(0);
	await press(page, t.showValues);
	await press(page, classTexts.cost.see.yes);
	const values = ['2', '3', '8080:80/tcp (ingress)', '8081:80/tcp (ingress)'];
	const shown = async (): Promise<string[]> => (await page.locator(`${LIST} dd`).allTextContents()).toSorted();
	await expect.poll(shown).toEqual(values);
	expect(await axe(page)).toEqual([]);

	await page.reload();
	await waitForSession(page);
	await expect.poll(shown).toEqual(values);
	await says(page, LIST, en.hint.assisted);
	expect(await page.locator('#lesson .solution').count()).toBe(0);
});
