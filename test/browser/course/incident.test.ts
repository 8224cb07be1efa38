import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { incident as en } from '../../../src/languages/en/incident.ts';
import { page as enPage } from '../../../src/languages/en/page.ts';
import { incident as zh } from '../../../src/languages/zh-CN/incident.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { isChosen } from '../../course/chosen.ts';
import { incidents } from '../../course/incidents/incidents.ts';
import { axe, enterTerminal, prompted, shows, typeLine, useSite } from '../support/site.ts';
import { chooseLanguage } from '../support/workspace.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite().withoutMotion();
/** In this variant, the stack is called acme and allows one replica per node. */
const VARIANT = '#/lesson/incident-old-prices/2';
const FILE = '/srv/acme/compose.yaml';

const isReady = (page: Page): Promise<void> => page.locator('button.fixed.primary').waitFor();
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const progressOf = (page: Page): Promise<string> =>
	page.evaluate(() => Object.entries(localStorage).find(([key]) => key.includes('progress.incident-'))?.[1] as string);

async function run(page: Page, line: string, printed: string): Promise<void> {
	await enterTerminal(page, 'mgr1');
	await typeLine(page, line);
	await shows(page, 'mgr1', printed);
}

describe('an incident', () => {
	it('refuses a tempting fix, accepts a real one after Undo and a reload, and rewinds to the cause', async () => {
		const page = await site.open(VARIANT);
		await isReady(page);
		expect(await axe(page)).toEqual([]);
		expect(await page.getByRole('button', { name: enPage.time.timeline }).isDisabled()).toBe(true);

		await run(page, 'docker stack rm acme', 'Removing service');
		await prompted(page, 'mgr1');
		await press(page, en.fixed);
		await page.getByText("Some visitors don't get a page").waitFor();
		await page.getByText('All 12 requests from mgr1 failed.').waitFor();
		expect(await page.locator('#goals ul > li').last().innerText()).toContain(en.untested);
		await press(page, enPage.timeMachine.undo);
		await page.locator('#goals [data-trial]').waitFor({ state: 'detached' });
		await run(page, `sed -i 's/per_node: 1/per_node: 2/' ${FILE}; docker stack deploy -c ${FILE} acme`, 'Updating');
		await prompted(page, 'mgr1');

		await page.reload();
		await isReady(page);
		await page.getByText(en.variant(2)).waitFor();
		await press(page, en.fixed);
		await page.locator('#diagnosis:focus').waitFor();
		// Check the button first. `axe` turns on reduced motion, and a film that ends meanwhile keeps covering the time bar.
		expect(await page.getByRole('button', { name: enPage.time.timeline }).isDisabled()).toBe(true);
		expect(await axe(page)).toEqual([]);
		await press(page, 'Every node had as many replicas as it was allowed');
		await page.getByText(en.diagnosis.right).waitFor();
		await page.locator('#debrief:focus').waitFor();
		const debrief = await page.locator('#lesson').innerText();
		for (const part of [en.yours(1), 'max_replicas_per_node: 1', en.visitors, 'Update without downtime'])
			expect(debrief).toContain(part);
		await expect
			.poll(async () => JSON.parse(await progressOf(page)) as unknown)
			.toMatchObject({ done: ['incident'], assisted: [] });
		expect(await axe(page)).toEqual([]);

		// The debrief has a wider pane. The tests are folded away, and the timeline waits for a rewind, and then has a key.
		expect((await page.locator('#lesson').boundingBox())!.width).toBeGreaterThan(560);
		expect(await page.locator('.tried:visible, #time .timeline').count()).toBe(0);
		await press(page, en.tests);
		await page.locator('.tried').waitFor();
		await press(page, en.showProblem);
		await page.getByText(en.timeline.shortened).waitFor();
		await page.locator('#diagram svg text').getByText('Pending: no suitable node').waitFor();
		await press(page, en.rewind);
		await page.locator('#explanation').getByText('somebody ran docker stack deploy').waitFor();
		await chooseLanguage(page, 'zh-CN');
		await page.getByText(zh.variant(2)).waitFor();
		await site.picture(page, 'incident/debrief');
	});

	it('says that the cluster is still catching up, tests later fixes, and keeps its remarks after a reload', async () => {
		const page = await site.open('#/lesson/incident-search-keeps-dying/1');
		await isReady(page);
		await page.locator('.visitors [data-menu=visit]').first().waitFor();
		expect(await page.locator('button[data-menu=visit]').count()).toBe(0);
		const stack = "$(docker stack ls --format '{{.Name}}')";
		// Slow down before the fix, so that the learner's cluster can't recover before a busy machine has tested the copy.
		await page.evaluate(() => window.swarmlab.speed(0.1));
		await run(page, `cd /srv/${stack}; sed -i s/768M/64G/ *.yaml; docker stack deploy -c *.yaml ${stack}`, 'Updating');
		await prompted(page, 'mgr1');
		await press(page, en.fixed);
		await page.getByText(en.recovering).waitFor();
		await page.evaluate(() => window.swarmlab.speed(1));
		await page.locator('#goals').getByText(en.remarks(1)).waitFor();
		expect(await page.locator('#lesson').innerText()).not.toContain('protects nothing');
		await press(page, en.diagnosis.skip);
		const remark = page.locator('#goals #remarks', { hasText: 'that limit protects nothing' });
		const noRemarks = page.locator('#remarks', { hasNotText: /\S/ });
		await remark.waitFor();
		await site.picture(page, 'incident/remark');
		await run(
			page,
			`clear; sed -i s/64G/1280M/ *.yaml; docker stack deploy -c *.yaml ${stack}; echo bet""ter`,
			'better'
		);
		await press(page, en.testAgain);
		await noRemarks.waitFor({ state: 'attached' });
		await run(page, `docker stack rm ${stack}; echo wor""se`, 'worse');
		await press(page, en.testAgain);
		await page.getByText(en.stillSolved).waitFor();
		await page.reload();
		await noRemarks.waitFor({ state: 'attached' });
		expect(JSON.parse(await progressOf(page))).toMatchObject({ done: ['incident'], assisted: [] });
		await press(page, en.another);
		await page.getByText(/^Variant \d*[02468]$/).waitFor();
	});

	it("only shows Docker's error and the faulty setting in the diagram during the debrief", async () => {
		const page = await site.open('#/lesson/incident-dark-screens');
		await isReady(page);
		await page.waitForSelector('#diagram [data-mark]');
		const diagram = (): Promise<string> => page.locator('#diagram').innerHTML();
		expect(await diagram()).not.toMatch(/does not exist|<mark/);
		await press(page, enPage.step.stuck.title);
		await page.getByRole('menuitem', { name: en.giveUp }).click();
		await page.locator('#diagnosis').waitFor();
		expect(await diagram()).not.toMatch(/does not exist|<mark/);
		expect(await page.locator('#lesson').innerText()).not.toContain('docker service ps');
		await press(page, 'The workers lacked the image with the web server');
		await page.getByText(en.diagnosis.other('The workers lacked the image with the web server')).waitFor();
		await page.locator('#diagram samp', { hasText: 'bind source path does not exist' }).waitFor();
		await page.locator('#diagram svg', { hasText: '/pages:/usr/share/nginx/html' }).first().waitFor();
		await page.locator('#clues circle').nth(1).waitFor();
		await expect
			.poll(() => page.locator('#clues svg text').allTextContents())
			.toEqual(await page.locator('#clues li i').allTextContents());
		await site.picture(page, 'incident/error');
		await run(page, 'docker service rm $(docker service ls -q); echo do""ne', 'done');
		await expect.poll(diagram).not.toContain('does not exist');
	});

	it('hides its title until the learner gives up, and offers another variant', async () => {
		const page = await site.open('#/contents/on-call');
		await press(page, en.surpriseMe);
		await isReady(page);
		expect(await page.locator('#lesson h1').innerText()).toBe(en.surprise);
		const variant = page.getByText(/^Variant \d+$/);
		const first = await variant.innerText();
		await press(page, enPage.step.stuck.title);
		await page.getByRole('menuitem', { name: en.giveUp }).click();
		await press(page, en.diagnosis.skip);
		await page.locator('#debrief').waitFor();
		await expect
			.poll(async () => JSON.parse(await progressOf(page)) as unknown)
			.toMatchObject({ done: [], assisted: ['incident'] });

		await press(page, en.another);
		await page.getByText(en.veil).waitFor();
		await press(page, en.left.back);
		await page.locator('#debrief').waitFor();
		expect(await variant.innerText()).toBe(first);
	});

	const causes = incidents(isChosen).flatMap(({ id, languages: [written] }) =>
		written!.incident!.causes.map((_, i) => ({ id, lesson: variantOf(written!, i + 1) }))
	);

	it.each(byTier(causes.slice(0, 1), causes))(
		'shows nothing that names the cause of $id, variant $lesson.seed',
		async ({ id, lesson }) => {
			const page = await site.open(`#/lesson/${id}/${lesson.seed}`);
			await isReady(page);
			await page.locator('#diagram [data-mark]').first().waitFor();
			await site.picture(page, `incident/${id}-${lesson.seed}`);
			// Ignore text that only looks like a spoiler: the Raft and Ingress tabs, which every incident has, and ARIA's `[disabled]`.
			const snapshot = await page.locator('body').ariaSnapshot();
			const shown = snapshot.replaceAll(/tab "(Raft|Ingress)"|\[disabled\]/g, '').toLowerCase();
			expect(lesson.incident!.causes[0]!.spoilers.filter((word) => shown.includes(word.toLowerCase()))).toEqual([]);
		}
	);
});
