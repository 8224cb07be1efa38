// Plays a teacher's day, from choosing a plan to the homework's marks.
import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { projector } from '../../../src/languages/en/class/projector.ts';
import { incident } from '../../../src/languages/en/incident.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { timeMachine } from '../../../src/languages/en/page/time-machine.ts';
import { axe, enterTerminal, prompted, screen, shows, typeLine, useSite } from '../support/site.ts';
import { waitForSession } from '../support/waits.ts';
import {
	adoptPlan,
	download,
	openLesson,
	openRoom,
	press,
	PUBLISHED_HOST,
	runLine,
	says,
	signIn,
	visit
} from './room.ts';

const site = useSite().withoutMotion();
const INCIDENT = 'incident-every-power-cut';
const TYPO = 'docker swarm innit';

async function askForHelp(page: Page): Promise<void> {
	await press(page, t.live.ask.button);
	await says(page, 'dialog[open]', t.live.ask.confirm.text);
	await site.picture(page, 'day/ask');
	await press(page, t.live.ask.confirm.yes);
}

it('a plan, a shared seat, requests for help and homework from home end in the right marks', async () => {
	const room = await openRoom(site);
	const { link, secret, base } = room.server;
	const teacher = await adoptPlan(room);
	const [wall] = await Promise.all([teacher.context().waitForEvent('page'), press(teacher, t.projector)]);
	await says(wall, '.address', new URL(link).host);

	// Ana finishes a step, and Ben takes her seat.
	const seat = await room.computer();
	const ana = await signIn(await visit(seat, link), 'Ana Lima');
	expect(await ana.evaluate(() => isSecureContext)).toBe(false);
	await openLesson(ana, 'first-swarm');
	await runLine(ana, 'docker swarm init');
	await says(teacher, '#room', `Ana Lima ${t.legend.done}`);
	await ana.close();
	const ben = await seat.newPage();
	const sent: string[] = [];
	ben.on('request', (request) => sent.push(request.url() + (request.postData() ?? '')));
	await ben.goto(link);
	await says(ben, 'dialog[open]', en.learner.visit.title('Ana Lima'));
	await expect.poll(() => sent.join()).toContain('/news');
	await press(ben, en.learner.visit.no);
	await signIn(ben, 'Ben Okafor');

	// Ben and Cleo get stuck at the same goal.
	const cleo = await signIn(await visit(await room.computer(), link), 'Cleo Wang');
	for (const page of [ben, cleo]) {
		await openLesson(page, 'first-swarm');
		await prompted(page, 'mgr1');
		const lines = ['echo my notes > notes.txt', ...Array<string>(9).fill('ls')];
		await page.evaluate((text) => window.swarmlab.type(text), `${lines.join('\r')}\r`);
		await runLine(page, TYPO);
	}
	for (const text of ['Ben Okafor', 'Cleo Wang', 'Create a swarm on mgr1']) await says(teacher, '#room .stuck', text);
	expect(await teacher.locator('#room .stuck').count()).toBe(1);
	await press(ben, en.step.stuck.title);
	await ben.getByRole('menuitem', { name: t.live.ask.button }).click();
	await press(ben, t.live.ask.confirm.no);
	expect(sent.join()).not.toContain('Ana Lima');
	expect(sent.join() + readFileSync(room.file, 'utf8')).not.toMatch(/innit|notes\.txt|"inputs"/);

	await askForHelp(ben);
	await says(ben, '#live', t.live.ask.state.waiting);
	await site.picture(ben, 'day/waiting');
	await askForHelp(cleo);
	await expect.poll(() => teacher.locator('#requests strong').allTextContents()).toEqual(['Ben Okafor', 'Cleo Wang']);
	await site.picture(teacher, 'day/requests');
	expect(await axe(teacher)).toEqual([]);
	await press(cleo, t.live.ask.withdraw);
	await says(teacher, '#requests', t.live.requests.title(1));
	// A panel that covers the request makes way for it.
	await press(teacher, t.homework.title);
	await press(teacher, t.live.requests.title(1));
	await teacher.locator('section.panel').waitFor({ state: 'detached' });
	await says(teacher, ':focus', t.live.requests.open);

	// The teacher rewinds Ben's cluster, repairs it, and projects it.
	await teacher.getByRole('link', { name: t.live.requests.open }).click();
	await says(teacher, '#live', t.live.copy.title('Ben Okafor'));
	await teacher.reload();
	await waitForSession(teacher);
	await shows(teacher, 'mgr1', TYPO);
	const failed = teacher.getByRole('region', { name: t.live.copy.commands(1) }).locator('li:has(button)');
	expect(await failed.textContent()).toContain(TYPO);
	await site.picture(teacher, 'day/copy');
	const timeline = teacher.getByRole('slider', { name: timeMachine.slider });
	await timeline.press('Home');
	await expect.poll(() => teacher.locator('.xterm-rows:visible').last().textContent()).not.toContain('docker');
	await failed.getByRole('button').click();
	await shows(teacher, 'mgr1', 'unknown command');
	await timeline.press('End');
	await enterTerminal(teacher, 'mgr1');
	await prompted(teacher, 'mgr1');
	await typeLine(teacher, 'tr a-z A-Z < notes.txt; docker swarm init');
	await shows(teacher, 'mgr1', 'MY NOTES');
	await says(teacher, '#goals', en.goals.stepDone);
	expect(await screen(ben, 'mgr1')).not.toContain('Swarm initialized');
	await press(teacher, t.live.copy.project);
	await wall.getByText(projector.cluster).waitFor();
	await says(wall, '.xterm-rows', 'docker swarm');
	await site.picture(wall, 'day/projected');
	for (const text of ['Ana Lima', 'Ben Okafor', 'Cleo Wang', secret])
		expect(wall.url() + (await wall.content())).not.toContain(text);
	await wall.close();
	await cleo.evaluate((to) => (location.hash = to), new URL(teacher.url()).hash);
	await says(cleo, 'main', t.live.copy.failure.refused);
	await press(teacher, t.live.requests.close);
	await ben.getByText(t.live.ask.state.waiting).waitFor({ state: 'detached' });
	await expect.poll(() => readdirSync(`${room.file}.help`)).toEqual([]);
	expect(await teacher.evaluate(() => Object.keys(localStorage).join())).not.toMatch(/world|progress/);
	await runLine(ben, 'docker swarm init');
	await says(teacher, '#room', `Ben Okafor ${t.legend.done}`);
	await ben.close();

	// An unsolved incident hides its timeline from the learner, but not from the teacher.
	await openLesson(cleo, 'incident-old-prices');
	await askForHelp(cleo);
	await teacher.getByRole('link', { name: t.live.requests.open }).click();
	await says(teacher, '#lesson', (await cleo.getByText(/^Variant \d+/).textContent())!.trim());
	await prompted(teacher, 'mgr1');
	await timeline.waitFor();
	await cleo.close();
	await site.picture(teacher, 'day/incident');
	await press(teacher, t.live.requests.close);

	// The teacher sets the plan's homework, and closes the laptop.
	await press(teacher, t.homework.title);
	await press(teacher, t.homework.fromPlan);
	await says(teacher, '.panel', t.homework.notFromHome);
	const published = `http://${PUBLISHED_HOST}:${new URL(site.origin).port}/`;
	await teacher.getByLabel(t.homework.site).fill(published);
	await teacher.keyboard.press('Tab');
	const homework = teacher.getByRole('textbox', { name: t.homework.link });
	await expect.poll(() => homework.inputValue()).toContain(published);
	await expect.poll(async () => (await fetch(`${base}news`)).text()).toContain(PUBLISHED_HOST);
	await room.server.stop();

	const home = await signIn(await visit(await room.computer(), await homework.inputValue()), 'Ana Lima');
	await openLesson(home, INCIDENT);
	await runLine(home, 'docker service scale $(docker service ls -q)=6');
	await press(home, incident.fixed);
	await press(home, incident.diagnosis.skip);
	const buffer = Buffer.from(await download(home, t.handIn.save));
	await home.close();

	await room.restart();
	await teacher.reload();
	await teacher.locator('main input[multiple]').setInputFiles({ name: 'ana.json', mimeType: 'text/plain', buffer });
	await says(teacher, 'tbody tr:has-text("Ana Lima")', '10 of 30');
	// The file is graded even before the server has sent the other learners.
	await says(teacher, 'tbody', 'Cleo Wang');
	await teacher.locator('tbody').scrollIntoViewIfNeeded();
	await site.picture(teacher, 'day/marks');
	const lines = (await download(teacher, t.saveCsv)).trim().split('\r\n');
	const [head, ...rows] = lines.map((line) => line.replace(/"[^"]*"/g, '').split(','));
	const columns = [t.table.learner, t.marks.verdict, t.marks.points, t.csv.of('Your first swarm', 6)];
	const { verified, absent } = t.marks.verdicts;
	expect(rows.map((row) => columns.map((title) => row[head!.indexOf(title)])).sort()).toEqual([
		['Ana Lima', verified, '10', '1'],
		['Ben Okafor', absent, '0', '1'],
		['Cleo Wang', absent, '0', '0']
	]);
});
