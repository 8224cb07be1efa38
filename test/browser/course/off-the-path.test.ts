import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { diagnosis } from '../../../src/languages/en/diagnosis.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { axe, startSandbox, useSite } from '../support/site.ts';
import { chooseWhenStuck } from '../support/stuck-menu.ts';
import { lookOutFor } from '../support/waits.ts';

const site = useSite().withoutMotion();

const run = (page: Page, command: string, machine = 'mgr1'): Promise<{ stdout: string }> =>
	page.evaluate(([line, node]) => window.swarmlab.run(line, { node }), [command, machine] as const);

const services = (page: Page): Promise<string[]> =>
	page.evaluate(async () => Object.keys(((await window.swarmlab.snapshot()) as { services: object }).services));

it('a learner who works ahead can continue, and an earlier step shows the cluster as it was', async () => {
	const page = await site.open('#/lesson/first-swarm/init');
	const { stdout } = await run(page, 'docker swarm init');
	for (const worker of ['wrk1', 'wrk2']) await run(page, /docker swarm join --token .*/.exec(stdout)![0], worker);
	const next = page.locator('#lesson footer .next.primary');
	await page.evaluate(() => window.swarmlab.speed(25));
	await expect.poll(async () => (await run(page, 'docker node ls')).stdout.match(/Ready/g)?.length).toBe(3);
	await page.evaluate(() => window.swarmlab.speed(1));
	await next.click();
	await page.getByText(en.step.ahead.all).waitFor();
	await next.click();
	await page.locator('#lesson h1', { hasText: 'Run a web server' }).waitFor();
	await run(page, 'docker service create -d --name web nginx');
	await page.getByRole('button', { name: en.step.back, exact: true }).click();
	await page.getByRole('button', { name: en.step.movedOn.show }).click();
	await page.getByText(en.step.movedOn.shown).waitFor();
	await site.picture(page, 'step-as-it-was');
	await expect.poll(() => page.locator('#diagram').textContent()).not.toContain('nginx');
});

it('a card restores a removed service, and so does going back, after which the learner can return to their work', async () => {
	const page = await site.open('#/lesson/first-swarm/scale');
	await run(page, 'docker service ls -q | xargs docker service rm');
	await run(page, 'touch notes.txt');
	const notice = page.locator('#goals [data-obstacle]');
	const card = notice.locator('[data-repair] button').first();
	await expect.poll(() => card.textContent()).toContain('docker service create');
	expect(await notice.textContent()).toContain(
		'The service web is gone. You removed it with docker service ls -q | xargs docker service rm.'
	);
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'step-needs');
	await chooseWhenStuck(page, en.step.stuck.back);
	await expect.poll(() => services(page)).toEqual(['web']);
	await notice.waitFor({ state: 'detached' });
	await page.getByRole('button', { name: en.step.kept.back }).click();
	await expect.poll(() => services(page)).toEqual([]);
	await card.click();
	await page.keyboard.press('Enter');
	await expect.poll(() => services(page)).toEqual(['web']);
	await notice.waitFor({ state: 'detached' });
});

it("a goal stops telling the learner to wait once waiting can't help, and going back says what else it undoes", async () => {
	const page = await site.open('#/lesson/first-swarm/scale');
	await page.evaluate(() => window.swarmlab.speed(25));
	await run(page, 'docker service update -d --replicas 6 --constraint-add node.labels.ssd==yes web');
	await run(page, 'docker service update -d --label-add mine=yes web');
	const goals = page.locator('#goals');
	await expect.poll(() => goals.textContent()).toContain('no node matches node.labels.ssd==yes');
	await goals.getByRole('button', { name: diagnosis.goBack }).waitFor();
	expect(await goals.textContent()).toContain('This also undoes docker service update -d --label-add mine=yes web.');
	expect(await goals.textContent()).not.toContain('still starting');
	await site.picture(page, 'waiting-in-vain');
});

it('a failed command is quoted, and failing again brings up the comparison', async () => {
	const page = await site.open('#/lesson/first-swarm/scale');
	const goals = page.locator('#goals');
	const compare = goals.getByRole('button', { name: en.goals.compare });
	await page.locator('#lesson .options button').first().click();
	await run(page, 'docker service scale wbe=3');
	await expect.poll(() => goals.textContent()).toContain('service wbe not found');
	expect(await compare.count()).toBe(0);
	await run(page, 'docker service scale wbe=3');
	await compare.click();
	await page.getByText("web's number of replicas").waitFor();
	await site.picture(page, 'repeated-message');
});

it('the sandbox says why a task has no node, points at the cause, and goes back to before it', async () => {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 1, 2);
	await run(page, 'docker node update --availability drain wrk1');
	await run(page, 'docker service create -d --name db --constraint node.hostname==wrk1 redis');
	const why = page.getByRole('button', { name: diagnosis.whyLong });
	const list = page.getByRole('dialog', { name: diagnosis.title });
	await why.click();
	await expect.poll(() => list.textContent()).toContain("A task of db can't be placed, because wrk1 is drained.");
	expect(await axe(page)).toEqual([]);
	const hasPointed = await lookOutFor(page, '#diagram :is(.pointed-ring, [data-pointed])');
	await list.getByRole('button', { name: diagnosis.show }).click();
	await hasPointed();
	await why.click();
	await list.getByRole('button', { name: diagnosis.goBack }).click();
	await why.waitFor({ state: 'detached' });
	await expect.poll(() => services(page)).toEqual([]);
});
