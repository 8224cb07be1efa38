// Tests an assignment from the learner's side: losing points for using help, and handing in.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { expect, it, onTestFinished } from 'vitest';
import { writePlan, type ClassPlan } from '../../../src/classroom/class-plan.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { incident } from '../../../src/languages/en/incident.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { startClass } from '../../cli/class/running.ts';
import { axe, enterTerminal, typeLine, useSite } from '../support/site.ts';
import { openSteps } from '../support/steps.ts';
import { confirmLearner } from '../support/visit.ts';
import { WAIT_TIMEOUT_MS, waitForSession } from '../support/waits.ts';
import {
	download,
	goTo,
	openLesson,
	press,
	runLine,
	says,
	signIn as enterName,
	waitForSavedTable,
	waitForStep
} from './room.ts';

const site = useSite().withoutMotion();
const PLAN: ClassPlan = {
	name: 'Networks',
	title: 'Week 3',
	lessons: ['first-swarm', 'incident-old-prices'],
	size: 100,
	due: Date.UTC(2099, 0, 8)
};
const CARD = 'section:has(> div > #assignment)';

async function signIn(page: Page, name: string, number = ''): Promise<Page> {
	await enterName(page, name, number);
	await page.locator(CARD).waitFor();
	return page;
}

const learner = async (name: string, number = ''): Promise<Page> =>
	signIn(await site.open(`#/class/${writePlan(PLAN)}`), name, number);

async function doFirstStep(page: Page): Promise<void> {
	await openLesson(page, 'first-swarm');
	await runLine(page, 'docker swarm init');
	await press(page, /^Next: /);
	await waitForStep(page, 'Add two machines');
}

async function stuck(page: Page, name: string): Promise<void> {
	await press(page, en.step.stuck.title);
	await page.getByRole('menuitem', { name }).click();
}

async function answer(page: Page, question: string, button: string): Promise<void> {
	await says(page, 'dialog[open]', question);
	await page.locator('dialog[open]').getByRole('button', { name: button }).click();
}

it("goes from the teacher's link through a lesson and a live hand-in to the CSV", async () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-hand-in-'));
	const argv = ['lessons/first-swarm', '--file', join(folder, 'class.jsonl')];
	let server = await startClass(...argv, '--name', 'Networks');
	onTestFinished(async () => {
		await server.stop();
		rmSync(folder, { recursive: true });
	});
	const open = async (address: string): Promise<Page> => {
		const page = await site.browser.newPage({
			viewport: { width: 1440, height: 900 },
			locale: 'en-US',
			serviceWorkers: 'block'
		});
		page.setDefaultTimeout(WAIT_TIMEOUT_MS);
		page.on('pageerror', (error) => site.complaints.push(String(error)));
		await page.goto(address);
		return page;
	};
	const teacher = await open(server.teacher);
	await says(teacher, 'h1', 'Networks');
	await press(teacher, t.homework.title);
	await teacher.getByRole('checkbox', { name: 'Your first swarm' }).click();
	await teacher.getByLabel(t.homework.name).fill('Week 3');
	await teacher.getByLabel(t.homework.due).fill('2099-01-08T23:59');
	await press(teacher, t.homework.set);
	await expect.poll(async () => (await fetch(`${server.base}news`)).text()).toContain('due=');

	const ana = await signIn(await open(await teacher.getByLabel(t.live.link).inputValue()), 'Ana Müller', 's4711');
	await says(ana, '.only', en.contents.live);
	await doFirstStep(ana);
	await press(teacher, t.lead.title);
	await teacher.locator('.panel select').last().selectOption('back');
	await teacher.locator('.panel').getByRole('button', { name: en.stepLink.bring }).click();
	await press(ana, t.live.go);
	await answer(ana, t.cost.played(4, 6.67), t.cost.play.no);
	await expect.poll(() => ana.url()).toMatch(/\/join$/);
	await press(ana, t.live.go);
	await answer(ana, t.cost.played(4, 6.67), t.cost.play.yes);
	await says(ana, '#lesson h1', 'Use the machine again');
	await waitForSession(ana);
	await enterTerminal(ana, 'mgr1');
	await ana.evaluate(() => window.swarmlab.speed(10));
	await ana.context().route('**/hand-in', (route) => route.abort());
	await typeLine(ana, 'fault power on wrk2; sleep 30; docker service scale web=9');
	for (const text of ['Week 3', t.handIn.due('').slice(0, -1), '2099', t.handIn.total(3.33, 10), t.handIn.unsent(2)])
		await says(ana, CARD, text);
	await ana.evaluate(() => window.swarmlab.pause());

	await press(ana, t.handIn.save);
	await says(ana, CARD, t.handIn.failed);
	await ana.context().unroute('**/hand-in');
	// By Ana's own clock, the due date has passed.
	await ana.evaluate(() => void (Date.now = () => new Date().getTime() + 100 * 365 * 86_400_000));
	await press(ana, t.handIn.save);
	await says(ana, CARD, t.handIn.arrived('').slice(0, -1));
	expect(await ana.locator(`${CARD} [role=status]`).textContent()).toContain(`, ${new Date().getFullYear()}`);
	await says(ana, CARD, t.handIn.due('').slice(0, -1));
	await site.picture(ana, 'hand-in/arrived');
	expect(await axe(ana)).toEqual([]);
	await ana.close();

	await says(teacher, 'tbody', t.marks.verdicts.verified);
	await server.stop('SIGKILL');
	server = await startClass(...argv, '--port', server.port);
	await teacher.reload();
	for (const text of [t.marks.verdicts.verified, '3.33 of 10']) await says(teacher, 'tbody', text);
	expect(await teacher.locator('tbody tr').count()).toBe(1);
	const csv = await download(teacher, t.saveCsv);
	expect(csv).toMatch(/Ana Müller,.*,Verified,.*,3\.33,10,/);
	expect(csv).toContain(',s4711');
	await says(teacher, 'tbody', t.table.skippedSome);

	await teacher.locator('tbody button').click();
	await teacher.getByText(t.marks.edit.title).click();
	await teacher.getByRole('spinbutton').fill('8');
	await teacher.keyboard.press('Enter');
	await waitForSavedTable(teacher);
	await teacher.reload();
	await says(teacher, 'tbody', '8 of 10');
	expect(await download(teacher, t.saveCsv)).toContain(`,8,10,3.33,s4711,${t.marks.changes.points(3.33)}`);

	// On another computer, Ana has no work. She cancels the empty hand-in by keyboard, and then submits it anyway.
	const seat = await signIn(await open(server.link), 'Ana Müller', 's4711');
	let sent = 0;
	seat.on('request', (request) => (sent += Number(request.url().endsWith('/hand-in'))));
	await seat.getByRole('button', { name: t.handIn.save, exact: true }).focus();
	for (const keys of [['Escape'], ['Enter'], ['Tab', 'Enter']]) {
		await seat.keyboard.press('Enter');
		await says(seat, 'dialog[open]', t.handIn.nothing.title);
		expect(sent).toBe(0);
		for (const key of keys) await seat.keyboard.press(key);
		await seat.locator('dialog').waitFor({ state: 'detached' });
	}
	await says(seat, CARD, t.handIn.arrived('').slice(0, -1));
	const empty = teacher.locator('tbody tr', { hasText: /Verified\D*0 of 10/ });
	await empty.getByRole('button').click();
	await teacher.getByText(t.marks.edit.title).click();
	await teacher.getByLabel(t.marks.edit.sameAs).selectOption({ index: 1 });
	await press(teacher, t.marks.edit.merge);
	await expect.poll(() => teacher.locator('tbody tr').count()).toBe(1);
	expect(await download(teacher, t.saveCsv)).toContain(',8,10,3.33,s4711,');

	// Next week's homework starts without hand-ins, and this week's marks stay available.
	await press(teacher, t.homework.title);
	await press(teacher, t.homework.next);
	await teacher.getByRole('checkbox', { name: 'Your first swarm' }).click();
	await says(teacher, '#homework', t.homework.overlap(['Your first swarm']));
	await press(teacher, t.homework.set);
	await says(teacher, 'tbody', t.marks.verdicts.absent);
	await expect.poll(async () => (await fetch(`${server.base}news`)).text()).toContain('title=Homework+2');
	await teacher.reload();
	await teacher.getByLabel(t.homework.marksFor).selectOption('Week 3');
	await says(teacher, 'tbody', '8 of 10');
	await teacher.getByRole('img', { name: t.table.cell(2, 6, 0) }).waitFor();
	await teacher.getByText(t.marks.ready).waitFor();
	expect(await download(teacher, t.saveCsv)).toContain(',8,10,3.33,s4711,');
});

it('warns that a jump, a solution or a debrief costs points, and declining costs nothing', async () => {
	const ana = await learner('Ana');
	await goTo(ana, '#/lesson/first-swarm/service');
	await answer(ana, t.cost.played(2, 3.33), t.cost.play.no);
	await says(ana, '#lesson h1', 'Create a swarm');
	await waitForSession(ana);
	await stuck(ana, en.step.stuck.solution);
	await ana.locator('dialog[open]').waitFor();
	await site.picture(ana, 'hand-in/cost');
	await answer(ana, t.cost.seen(1.67), t.cost.see.no);
	await (await openSteps(ana)).nth(3).click();
	await answer(ana, t.cost.played(3, 5), en.step.jumpNo);
	await doFirstStep(ana);
	await stuck(ana, en.step.nextAnyway);
	await answer(ana, t.cost.played(1, 1.67), t.cost.play.yes);
	await waitForStep(ana, 'Run a web server');
	await (await openSteps(ana)).first().click();
	await stuck(ana, en.step.stuck.solution);
	await answer(ana, t.cost.seenAfter(1.67), t.cost.see.no);

	await goTo(ana, '#/');
	await says(ana, CARD, t.handIn.total(1.67, 20));
	await site.picture(ana, 'hand-in/home');
	expect(await axe(ana)).toEqual([]);
	await press(ana, t.handIn.againIn('Your first swarm'));
	await says(ana, '#lesson h1', 'Create a swarm');
	await waitForSession(ana);
	const now = (): Promise<number> => ana.evaluate(() => window.swarmlab.now);
	await expect.poll(now).toBeGreaterThan((await now()) + 500);

	await openLesson(ana, 'incident-old-prices');
	await stuck(ana, incident.giveUp);
	await answer(ana, t.cost.seen(10), t.cost.see.yes);
	await ana.getByRole('button', { name: incident.diagnosis.skip }).click();
	await ana.locator('#debrief').waitFor();
	await says(ana, CARD, t.handIn.total(1.67, 20));
});

it("reminds learners of work that isn't handed in, and continues under the name in an opened file", async () => {
	const ana = await learner('Ana Müller', '007');
	await doFirstStep(ana);
	await ana.addInitScript(() => {
		navigator.storage.persist = () => Promise.resolve(document.body.toggleAttribute('data-persists'));
	});
	await ana.reload();
	await says(ana, '.note', t.handIn.reminder);
	await ana.locator('[data-persists]').waitFor();
	await goTo(ana, `#/class/${writePlan({ ...PLAN, title: 'Week 4' })}`);
	await confirmLearner(ana, 'Ana Müller');
	await says(ana, 'main', t.join.replaces('Ana Müller'));
	const file = await download(ana, t.handIn.save);
	await says(ana, CARD, t.handIn.saved);
	const { learner: owner, attempts } = JSON.parse(file) as { learner: object; attempts: object };
	expect(owner).toMatchObject({ name: 'Ana Müller', number: '007' });

	// A second learner with the same name on this computer gets separate work, and can correct her student ID.
	await goTo(ana, '#/class/new');
	await says(ana, 'h1', t.join.newLearner);
	await signIn(ana, 'Ana Müller', '00');
	await says(ana, CARD, t.handIn.total(0, 20));
	await press(ana, t.handIn.save);
	await answer(ana, t.handIn.nothing.text, t.handIn.nothing.no);
	expect(await ana.locator(CARD).textContent()).not.toContain(t.handIn.saved);
	await goTo(ana, '#/class/learners');
	await ana.getByLabel(t.join.numberOf('Ana Müller')).fill('008');
	for (const number of ['007', '008']) await says(ana, 'main button', `Ana Müller (${number})`);
	await ana.context().close();

	for (const hasWork of [false, true]) {
		const page = await learner('Ana Mueller');
		if (hasWork) await doFirstStep(page);
		await page
			.locator('input[type=file]')
			.first()
			.setInputFiles({ name: 'ana.json', mimeType: 'application/json', buffer: Buffer.from(file) });
		await answer(page, t.owner.title('Ana Müller'), t.owner.yes('Ana Müller'));
		await page.getByText(en.learner.as('Ana Müller', 'Networks')).waitFor();
		await says(page, CARD, t.handIn.total(1.67, 20));
		const again = await download(page, t.handIn.save);
		expect(JSON.parse(again)).toMatchObject({ learner: owner, attempts });
		expect(again).not.toContain('"from"');
		await goTo(page, '#/class/learners');
		await says(page, 'h1', t.join.who);
		expect(await page.getByText(t.join.goOn('Ana Mueller')).count()).toBe(Number(hasWork));
		await page.context().close();
	}
});
