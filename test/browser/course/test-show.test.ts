import { expect, it } from 'vitest';
import { testing } from '../../../src/languages/en/testing.ts';
import { axe, useSite } from '../support/site.ts';
import { lookOutFor } from '../support/waits.ts';

const site = useSite();

const BOTH = '--constraint-add node.hostname==wrk1 --constraint-add node.hostname==wrk2';

it("plays a test's first failure and its success on a copy, without holding the learner up", async () => {
	const page = await site.open('#/lesson/swarm-replicas/constraints');
	const run = (line: string): Promise<unknown> =>
		page.evaluate((text) => window.swarmlab.run(text, { node: 'mgr1' }), line);
	const inputs = (): Promise<unknown> => page.evaluate(async () => (await window.swarmlab.recording()).inputs);
	const [show, goals] = [page.locator('#test-show'), page.locator('#goals')];
	const button = (name: string) => page.getByRole('button', { name, exact: true });
	await page.getByText('Nowhere', { exact: true }).click();
	const hasScaled = await lookOutFor(page, '#test-show', 'web is scaled to 6 replicas');
	const hasMarkedTrial = await lookOutFor(page, '#goals [data-trial=now]');
	await page.evaluate(() => window.swarmlab.speed(10));
	await run(`docker service update -d --replicas 2 ${BOTH} web; sleep 5`);
	// The replicas start on the workers, but nothing keeps further ones off the manager.
	await run(
		`docker node update --availability pause mgr1; docker service update -d ${BOTH.replaceAll('-add', '-rm')} web; ` +
			'sleep 1; docker node update --availability active mgr1'
	);
	await hasScaled();
	await page.evaluate(() => window.swarmlab.speed(1));
	await hasMarkedTrial();
	await goals.getByText('web had 2 replicas on mgr1').waitFor();
	// At no width does a line of the list begin with the punctuation that follows a name.
	const stranded = await goals.locator('ol:has([data-trial])').evaluate((list: HTMLElement) => {
		const widths = Array.from({ length: 300 }, (_, i) => 150 + i).filter((width) => {
			list.style.width = `${width}px`;
			const texts = document.createTreeWalker(list, NodeFilter.SHOW_TEXT);
			return [...list.querySelectorAll('code')].some((code) => {
				texts.currentNode = code.lastChild!;
				let next = texts.nextNode();
				while (next?.textContent === '') next = texts.nextNode();
				if (!next || !/^[.,]/.test(next.textContent!)) return false;
				const mark = new Range();
				mark.setStart(next, 0);
				mark.setEnd(next, 1);
				return mark.getBoundingClientRect().left < code.getBoundingClientRect().right - 1;
			});
		});
		list.style.width = '';
		return widths;
	});
	expect(stranded).toEqual([]);
	const before = await inputs();
	while (!(await show.getByText(testing.show.failure).isVisible())) await button(testing.show.later).press('Enter');
	await button(testing.show.earlier).click();
	await show.getByText('4 new tasks started on mgr1, wrk1 and wrk2.').waitFor();
	expect(await axe(page)).toEqual([]);
	await button(testing.show.close).click();
	await button(testing.watch).click();
	await show.waitFor();
	expect(await inputs()).toEqual(before);

	// Typing returns to the learner's swarm, and the second failure goes straight to the list.
	await page.evaluate(() => window.swarmlab.type('true', { node: 'mgr1' }));
	await show.waitFor({ state: 'detached' });
	await page.evaluate(() => window.swarmlab.type('\r', { node: 'mgr1' }));
	await expect
		.poll(async () => JSON.stringify(await inputs()).split('test:begun').length)
		.toBeGreaterThan(JSON.stringify(before).split('test:begun').length);
	await goals.locator('[data-trial=failed]').waitFor();
	expect(await show.count()).toBe(0);

	// The film of a success closes by itself.
	const hasShown = await lookOutFor(page, '#test-show');
	await page.evaluate(() => window.swarmlab.speed(10));
	await run('docker service update -d --constraint-add node.role==worker web');
	await hasShown();
	await page.locator('.next:not([aria-disabled=true])').click();
	await page.waitForURL(/\/memory/);
	await show.waitFor({ state: 'detached' });
});
