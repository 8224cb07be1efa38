// Tests that homework's marks survive what teachers and learners do in a live class.
import { cpSync, readFileSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { BrowserContext, Page } from 'playwright';
import { expect, it } from 'vitest';
import { reportKey } from '../../../src/classroom/uploads/report-keys.ts';
import { handInReports } from '../../../src/classroom/uploads/seat-report.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { incident } from '../../../src/languages/en/incident.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { spawnSwarmlab } from '../../cli/swarmlab.ts';
import { EXPECTED, fixture, LINKS, readFixture } from '../../stored/fixtures-1.7.0.ts';
import { axe, enterTerminal, prompted, shows, textOf, typeLine, useSite } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';
import { openRoom, press, says } from './room.ts';

const site = useSite().withoutMotion();
const CARD = 'section:has(> div > #assignment)';

async function visit(computer: BrowserContext, address: string): Promise<Page> {
	const page = await computer.newPage();
	await page.goto(address);
	return page;
}

async function download(page: Page, button: string): Promise<string> {
	const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
	return (await textOf(file)).trim();
}

async function openLesson(page: Page, id: string): Promise<void> {
	await page.evaluate((to) => (location.hash = to), `#/lesson/${id}`);
	await page.locator('#lesson').waitFor();
	await waitForPage(page);
}

async function giveUp(page: Page): Promise<void> {
	await press(page, en.step.stuck.title);
	await page.getByRole('menuitem', { name: incident.giveUp }).click();
}

it('homework reaches a learner who has joined, forgives what came before, and has the same marks everywhere', async () => {
	const room = await openRoom(site);
	const teacher = await visit(await room.computer(), room.server.teacher);
	await teacher.getByRole('link', { name: 'Swarm in 90 minutes' }).click();
	await press(teacher, t.ready.adopt);
	const ana = await visit(await room.computer(), room.server.link);
	await ana.getByLabel(t.join.name).fill('Ana');
	await press(ana, t.join.start);
	await ana.locator('#learner', { hasText: 'Ana' }).waitFor();
	await openLesson(ana, 'incident-every-power-cut');
	await giveUp(ana);
	await press(ana, incident.diagnosis.skip);

	await press(teacher, t.homework.title);
	await press(teacher, t.homework.fromPlan);
	await says(ana, '#live', t.live.nowHomework);
	await site.picture(ana, 'homework/now-homework');
	await press(ana, t.live.startHomework);
	await ana.getByRole('button', { name: incident.fixed }).waitFor();
	await waitForPage(ana);
	await ana.evaluate(() => window.swarmlab.speed(10));
	await enterTerminal(ana, 'mgr1');
	await prompted(ana, 'mgr1');
	await typeLine(ana, 'docker service scale $(docker service ls -q)=6');
	await shows(ana, 'mgr1', 'converged');
	await press(ana, incident.fixed);
	await press(ana, incident.diagnosis.skip);
	await says(ana, CARD, t.handIn.total(10, 30));
	// The finished lesson is handed in without a click.
	await says(teacher, 'tbody', '10 of 30');

	// A solution that she opens now does cost points.
	await ana.evaluate(() => (location.hash = '#/'));
	await ana.locator('#lesson').waitFor({ state: 'hidden' });
	await openLesson(ana, 'incident-fine-on-the-laptop');
	await giveUp(ana);
	await press(ana, t.cost.see.yes);
	await press(ana, incident.diagnosis.skip);

	// The homework gets another title, and ends before she has handed in the first step of a lesson.
	await ana.evaluate(() => (location.hash = '#/'));
	await ana.locator('#lesson').waitFor({ state: 'hidden' });
	await openLesson(ana, 'ship-changes');
	await ana.evaluate(() => window.swarmlab.speed(10));
	await enterTerminal(ana, 'mgr1');
	await prompted(ana, 'mgr1');
	await typeLine(ana, 'docker stack deploy -c compose.yaml shop; docker service scale shop_poll=5');
	await says(teacher, '#homework', t.homework.unsent(['Ana']));
	await ana.evaluate(() => (location.hash = '#/'));
	await press(teacher, t.homework.change);
	await teacher.getByLabel(t.homework.name).fill('Outages');
	await press(teacher, t.homework.save);
	await says(ana, CARD, 'Outages');
	await press(teacher, t.homework.end);
	await says(teacher, 'dialog[open]', t.homework.unsent(['Ana']));
	await press(teacher, t.homework.ending.yes);
	await says(ana, '#live', t.live.unsent('Outages'));
	await site.picture(ana, 'homework/unsent');
	const buffer = Buffer.from(await download(ana, t.live.saveFile));
	await ana.close();

	// The teacher drops her file while the class is stopped, and restarts it under another name.
	await room.server.stop();
	await teacher.locator('main input[multiple]').setInputFiles({ name: 'ana.json', mimeType: 'text/plain', buffer });
	await says(teacher, 'main', t.notInFile);
	await teacher.goto('about:blank');
	await room.restart('--name', 'Networks, week 2');
	await teacher.goto(room.server.teacher);
	await says(teacher, 'tbody', '11.43 of 30');
	const csv = await download(teacher, t.saveCsv);
	expect(csv).toContain('Ana,"Networks, week 2"');
	expect(csv.split(t.marks.losses.assisted('', 1, 10).slice(2))).toHaveLength(2);
	await teacher.close();

	const computer = await room.computer();
	const { promise: held, resolve: release } = Promise.withResolvers<void>();
	await computer.route('**/incident-every-power-cut/*', (route) => held.then(() => route.continue()));
	const second = await visit(computer, room.server.teacher);
	await says(second, 'tbody', t.marks.beingGraded);
	await second.locator('tbody').scrollIntoViewIfNeeded();
	await site.picture(second, 'homework/being-graded');
	release();
	expect(await download(second, t.saveCsv)).toBe(csv);
	const written = join(dirname(room.file), 'marks.csv');
	expect(spawnSwarmlab(['grade', room.file, '--csv', written]).status).toBe(0);
	expect(readFileSync(written, 'utf8').trim()).toBe(csv);
});

it("classes of 1.7.0 keep their marks, the browser's table, a request for help and the projector", async () => {
	const room = await openRoom(site);
	const computer = await room.computer();
	const folder = dirname(room.file);
	const restartWith = async (name: string): Promise<void> => {
		await room.server.stop();
		cpSync(fixture(name), join(folder, name), { recursive: true });
		await room.restart('--file', join(folder, name, 'swarmlab-class.jsonl'), '--name', 'Renamed');
		expect(readFixture(`${name}/swarmlab-class.jsonl`)).toContain(room.server.secret);
	};
	await restartWith('class-3');
	const first = await visit(computer, room.server.teacher);
	await says(first, 'tbody', t.marks.outOf(EXPECTED.class3.marks['Learner A'].points, 20));
	const handIns = 'swarmlab-class.jsonl.hand-ins';
	renameSync(join(folder, 'class-3', handIns), join(folder, 'moved'));
	await first.reload();
	await says(first, '.assignment', t.marks.findings.lost(handIns));
	await says(first, 'tbody', '? of 20');
	await first.locator('tbody').scrollIntoViewIfNeeded();
	await site.picture(first, 'homework/lost');
	expect(await axe(first)).toEqual([]);

	// Store a dropped file as 1.7.0 did, in the database that all classes shared.
	const report = handInReports(readFixture('hand-in/from-home.json'))[0]!;
	await first.evaluate(
		(entry) =>
			new Promise((resolve) => {
				const request = indexedDB.open('swarmlab.class', 1);
				request.onsuccess = () => {
					const transaction = request.result.transaction('table', 'readwrite');
					transaction.objectStore('table').put(JSON.parse(entry));
					transaction.oncomplete = () => resolve(true);
				};
			}),
		JSON.stringify({ key: reportKey(report), report })
	);
	await first.close();
	await restartWith('class-4');
	const { help, site: published, withFilesFromHome } = EXPECTED.class4;
	const teacher = await visit(computer, room.server.teacher);
	for (const name of ['Learner A', '学员乙'] as const)
		await says(teacher, `tbody tr:has-text("${name}")`, t.marks.outOf(withFilesFromHome[name].points, 30));
	await expect
		.poll(() => readFileSync(join(folder, 'class-4/swarmlab-class.jsonl'), 'utf8'))
		.toContain(report.checksum);

	await teacher.getByRole('link', { name: t.live.requests.open }).click();
	await says(teacher, '#live', t.live.copy.title(help.learner));
	await enterTerminal(teacher, 'mgr1');
	const typed = ['mgr1', `history | grep -v history | grep -o '${help.typed}'`, help.typed];
	for (const [machine = '', command, output] of [...help.probes, typed]) {
		await prompted(teacher, machine);
		await typeLine(teacher, `echo "<$(${command})>"`);
		await shows(teacher, machine, `<${output}>`);
	}
	await teacher.close();

	const wall = await visit(computer, new URL(LINKS.projector, room.server.teacher).href);
	await says(wall, '.address', new URL(room.server.link).host);
	await wall.keyboard.press('End');
	await says(wall, '.address', published);
	for (const text of [...Object.keys(withFilesFromHome), room.server.secret])
		expect(await wall.content()).not.toContain(text);
});
