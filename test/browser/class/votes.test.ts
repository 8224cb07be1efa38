// Runs the first plan with several learners and a clicker.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { projector } from '../../../src/languages/en/class/projector.ts';
import { byTier } from '../../support/tiers.ts';
import { axe, useSite } from '../support/site.ts';
import { adoptPlan, clickUntil, openRoom, press, says } from './room.ts';

const site = useSite().withoutMotion();
const NAMES = ['Ana', 'Ben', 'Cleo', 'Dan', 'Eve'].slice(0, byTier(2, 5));

it('the room votes twice if it is split, and no vote is lost by a restart, a reload or going back', async () => {
	const room = await openRoom(site);
	const teacher = await adoptPlan(room);
	const [wall] = await Promise.all([teacher.context().waitForEvent('page'), press(teacher, t.projector)]);
	const learners: Page[] = [];
	for (const name of NAMES) {
		const page = await (await room.computer()).newPage();
		await page.goto(room.server.link);
		await page.getByLabel(t.join.name).fill(name);
		await press(page, t.join.start);
		learners.push(page);
	}
	const all = learners.length;
	const click = (shown: string): Promise<void> => clickUntil(wall, shown);
	// The clicker would pass over a case that takes too long to make.
	const waitForCase = (): Promise<void> => wall.locator('[data-case=ready]').waitFor();
	const vote = async (page: Page, round: string, choice: number): Promise<void> => {
		await says(page, '#vote', round);
		await page.locator('#vote button').nth(choice).click();
	};
	const counts = async (): Promise<number[]> => (await wall.locator('.votes .count').allTextContents()).map(Number);
	await says(wall, 'main', projector.joined(all));

	await click('[data-phase=first]');
	await says(learners[0]!, '#vote', 'If you cut its power');
	for (const page of learners) await says(page, '#vote', t.live.vote.first);
	await vote(learners[0]!, t.live.vote.first, 0);
	await says(wall, 'main', projector.answered(1, all));
	await room.server.stop('SIGKILL');
	for (const [i, page] of learners.entries()) if (i > 0) await vote(page, t.live.vote.first, i % 2);
	await site.picture(learners[1]!, 'votes/learner');
	await room.restart();
	await says(wall, 'main', projector.answered(all, all));
	expect(await wall.locator('.votes, li.right').count()).toBe(0);
	await site.picture(wall, 'votes/first');
	await wall.reload();
	await says(wall, 'main', projector.answered(all, all));

	await waitForCase();
	await click('[data-phase=second]');
	for (const page of learners) await vote(page, t.live.vote.second, 1);
	await says(wall, 'main', projector.answered(all, all));
	expect([await wall.locator('.votes').count(), await axe(learners[0]!)]).toEqual([0, []]);
	await click('[data-phase=run]');
	await learners[0]!.locator('#vote').waitFor({ state: 'detached' });
	await click('[data-case=outcome]');
	await click('[data-phase=result] li.right');
	await site.picture(wall, 'votes/result');
	expect((await counts()).slice(0, 4)).toEqual([Math.ceil(all / 2), 0, Math.floor(all / 2), all]);

	await wall.keyboard.press('PageUp');
	await says(wall, '[data-phase=first]', projector.answered(all, all));
	await wall.evaluate(() => (location.hash += '&click=1'));
	await wall.locator('[data-phase=result]').waitFor();

	// Asked anew, the room starts without votes. As long as nobody votes, the result stays.
	for (const name of [projector.start, projector.poll(1)]) await wall.getByLabel(projector.slide).selectOption(name);
	await says(wall, 'main', projector.answered(0, all));
	await says(learners[0]!, '#vote:not(:has([aria-pressed=true]))', t.live.vote.first);
	for (const phase of ['second', 'run', 'result']) await click(`[data-phase=${phase}]`);
	expect((await counts())[0]).toBe(Math.ceil(all / 2));

	// In the other polls, the room agrees, so the clicker goes straight to the simulation.
	const polls = byTier(1, 3);
	for (let poll = 0; poll < polls; poll++) {
		await click('[data-phase=first]');
		const question = (await wall.locator('main h1').textContent())!.replace(/\s+/g, ' ');
		for (const page of learners) await says(page, '#vote', question);
		for (const page of learners) await vote(page, t.live.vote.first, 0);
		await says(wall, 'main', projector.answered(all, all));
		await site.picture(wall, `votes/first-${poll}`);
		await waitForCase();
		await click('[data-phase=run]');
		await click('[data-phase=result]');
		expect((await counts())[0]).toBe(all);
	}

	await click('[data-slide=title]');
	const title = (await wall.locator('main h1').textContent())!;
	await says(learners[0]!, '#live', t.live.activity(title));
	await press(learners[0]!, t.live.openActivity);
	await learners[0]!.waitForURL(`**/lesson/${byTier('first-swarm', 'swarm-replicas')}**`);
	console.log(`${all} learners voted in ${polls + 1} polls`);
});
