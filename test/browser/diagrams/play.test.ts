// Tests playing in the picture: its controls, a prediction by pointing, a drawn goal, and the start page's live swarm.
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { unpackSession } from '../../../src/app/work/links/link-data.ts';
import { readLink } from '../../../src/app/work/links/link.ts';
import { World } from '../../../src/common/eager-world.ts';
import { demo } from '../../../src/languages/en/demo.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { share } from '../../../src/languages/en/share.ts';
import { web } from '../../../src/languages/en/web.ts';
import { axe, prompted, shows, startSandbox, useSite } from '../support/site.ts';
import { centre, PHONE, slowTap, TABLET } from '../support/touch.ts';
import { lookOutFor, pauseClock, waitForLayout, waitForMachines } from '../support/waits.ts';

const site = useSite().withoutMotion();
const control = (page: Page, key: string): Locator => page.locator(`[data-control="${key}"]`);
const run = (page: Page, command: string) =>
	page.evaluate((line) => window.swarmlab.run(line, { node: 'mgr1' }), command);
const faster = (page: Page) => page.evaluate(() => window.swarmlab.speed(20));

it('types what the controls show, and the link replays to the same trace', async () => {
	const page = await site.open('#/sandbox', { permissions: ['clipboard-read', 'clipboard-write'] });
	await startSandbox(page, 3, 1);
	await faster(page);
	await run(page, 'docker service create --name web --replicas 2 -p 8080:80 nginx');
	const press = async (key: string, machine: string, command: string): Promise<void> => {
		await control(page, key).hover();
		await expect.poll(() => page.locator('[role=tooltip] code').textContent()).toBe(`${machine}$ ${command}`);
		await control(page, key).click();
		await shows(page, machine, command);
		await prompted(page, machine);
	};
	await press('scale web 1', 'mgr1', 'docker service scale -d web=3');
	await page.locator('[role=tab][data-name=ingress]').click();
	await page.locator('.stop.tasks').nth(2).waitFor();
	await page.evaluate(() => window.swarmlab.speed(1));
	await waitForLayout(page);
	const before = await control(page, 'port wrk1 8080').getAttribute('transform');
	await press('port wrk1 8080', 'mgr1', 'curl -m 3 wrk1:8080');
	await page.locator('[data-next]').waitFor({ state: 'attached' });
	expect(await control(page, 'port wrk1 8080').getAttribute('transform')).toEqual(before);
	await page.getByRole('slider', { name: 'Visitors to port 8080' }).fill('1');
	await shows(page, 'mgr1', 'visitors 8080 --every 1s');
	await prompted(page, 'mgr1');
	await page.locator('[role=tab][data-name=raft]').click();
	await press('power mgr1', 'mgr2', 'fault power off mgr1');
	await page.locator('.node[data-machine=wrk1]').hover();
	await press('gap 2', 'mgr2', 'fault partition wrk1');

	await page.getByRole('tab', { name: 'Browser' }).click();
	await page.getByRole('combobox', { name: web.address }).fill('mgr2:9');
	await page.keyboard.press('Enter');
	await page.getByText(web.noPage).waitFor();
	await pauseClock(page);
	await page.getByRole('button', { name: en.top.share }).click();
	await page.getByRole('button', { name: share.copy }).click();
	await page.getByText('Link copied').waitFor();
	const [link, hash] = await page.evaluate(() => Promise.all([navigator.clipboard.readText(), window.swarmlab.hash()]));
	expect(link).toContain('#/session/6/');
	const { recording } = await unpackSession(await readLink(link.split('#/session/')[1]!), () =>
		Promise.resolve(undefined)
	);
	const copy = new World(recording);
	copy.sim.runUntil(recording.end);
	expect(copy.sim.trace.hash()).toBe(hash);
});

it('on a phone, takes a prediction in the rows, and shows a command before a second tap runs it', async () => {
	const page = await site.open('#/lesson/first-swarm/scale', PHONE);
	await page.locator('[data-mark="choice mgr1"]').tap();
	await page.locator('[data-guess]').waitFor();
	await control(page, 'scale web 1').tap();
	expect(await page.getByRole('tooltip').textContent()).toMatch(/Tap again.*scale -d web=2/s);
	expect(await page.locator('[data-slot]').count()).toBe(1);
	// Each of the three machines gets a reason, which soon makes way for the goal.
	const hasReasons = await lookOutFor(page, '[data-mark^=reason] ~ [data-mark^=reason] ~ [data-mark^=reason]');
	await control(page, 'scale web 1').tap();
	await hasReasons();
	await expect.poll(() => page.locator('#lesson .kept').textContent()).toContain('each of them counts as right');
	expect(await axe(page)).toEqual([]);
});

it("a touch doesn't press the control that it has revealed", async () => {
	const page = await site.open('#/sandbox', TABLET);
	await startSandbox(page, 1, 2);
	for (const key of ['power wrk2', 'gap 0']) {
		await page
			.locator('header')
			.first()
			.tap({ position: { x: 1, y: 1 } });
		const { x, y } = await centre(control(page, key));
		await slowTap(page, key === 'gap 0' ? { x: x - 8, y: y - 9 } : { x: x + 9, y });
		await page.locator(`[data-control="${key}"].shown`).waitFor();
	}
	// Inputs run in order, so a fault would have happened by the end of this command.
	await run(page, 'true');
	expect(await page.locator('[data-control].repair').count()).toBe(0);
});

it("the start page's rows stay in place when the swarm goes live, and when its tasks move", async () => {
	const page = await site.open('', { ...PHONE, viewport: { width: 390, height: 664 } });
	await page.locator('.demo[data-shot]').waitFor();
	const sheets = page.locator('.demo .node[data-machine] .sheet:visible');
	const tops = () => sheets.evaluateAll((all) => all.map((one) => Math.round(one.getBoundingClientRect().top)));
	await page.locator('.demo .still').first().waitFor({ state: 'detached' });
	await expect.poll(tops).toHaveLength(4);
	const before = await tops();
	const hasSaid = await lookOutFor(page, '.toy', 'is off');
	await slowTap(page, await centre(sheets.last()));
	await page.getByRole('button', { name: /^Turn \w+ back on/ }).waitFor();
	expect(await tops()).toEqual(before);
	await hasSaid();
	// The swarm takes about 15 seconds to replace the tasks, and has no control for its speed.
	await Promise.all(
		page.workers().map((worker) =>
			worker.evaluate(() => {
				const [now, start] = [performance.now.bind(performance), performance.now()];
				performance.now = () => start + 5 * (now() - start);
			})
		)
	);
	await page.getByText(/Eight copies are running/).waitFor();
	expect(await tops()).toEqual(before);
});

it('in a challenge, draws the goal and offers no Docker command', async () => {
	const page = await site.open('#/lesson/first-swarm/back');
	await page.getByRole('button', { name: en.predict.skip, exact: true }).click();
	await faster(page);
	await control(page, 'power wrk2').focus();
	await page.keyboard.press('Enter');
	await page.locator('[data-filled=false]').waitFor();
	expect(await page.locator('[data-control^=scale]').count()).toBe(0);
	await run(page, 'docker service scale web=7');
	await page.locator('[data-filled=true]').waitFor();
});

it.each([
	['&controls=commands', ['scale']],
	['&controls=faults', ['gap', 'power']],
	['&readonly', []]
])('an embed with the options "%s" has only its own controls', async (options, kinds) => {
	const page = await site.open(`embed.html?lesson=first-swarm&step=lose&loading=eager${options}`);
	await waitForMachines(page);
	await page.locator('[data-menu][data-service=web]').waitFor();
	const keys = (): Promise<string[]> =>
		page.locator('[data-control]').evaluateAll((all) => all.map((one) => one.getAttribute('data-control')!));
	await expect.poll(async () => [...new Set((await keys()).map((key) => key.split(' ')[0]))].sort()).toEqual(kinds);
});

it('the start page only starts a swarm when a machine is touched, and lets the visitor pull plugs by mouse and keyboard', async () => {
	const page = await site.open('');
	const row = page.locator('.demo .node[data-machine=mgr2]:visible');
	await page.locator('.demo[data-shot]').waitFor();
	const isToyLoaded = () =>
		page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('/Toy-')));
	expect(await isToyLoaded()).toBe(false);
	const { x, y } = (await row.boundingBox())!;
	const hasSaid = await lookOutFor(page, '.demo', demo.toy.unnoticed('mgr2'));
	await page.mouse.click(x + 60, y + 10);
	await hasSaid();
	expect(await isToyLoaded()).toBe(true);
	await page.getByRole('button', { name: 'Turn mgr2 back on' }).click();
	await page.getByRole('button', { name: 'Cut the power to mgr2' }).waitFor();
	await page.getByRole('button', { name: demo.toy.back }).click();
	await page.getByText(demo.captions.start).waitFor();

	await page.getByRole('button', { name: demo.toy.invite }).press('Enter');
	await page.locator('.toy [data-mark]:focus').waitFor();
	await page.keyboard.press('ArrowLeft');
	await page.keyboard.press('Enter');
	await page.getByRole('button', { name: /^Turn \w+ back on/ }).waitFor();
});
