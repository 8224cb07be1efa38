// Tests that homework's marks survive what teachers and learners do in a live class.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { incident } from '../../../src/languages/en/incident.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { useSite } from '../support/site.ts';
import { waitForSession } from '../support/waits.ts';
import {
	adoptPlan,
	download,
	goTo,
	openLesson,
	openRoom,
	press,
	runLine,
	says,
	signIn,
	visit,
	waitForSavedTable
} from './room.ts';

const site = useSite().withoutMotion();
const CARD = 'section:has(> div > #assignment)';

async function giveUp(page: Page): Promise<void> {
	await press(page, en.step.stuck.title);
	await page.getByRole('menuitem', { name: incident.giveUp }).click();
}

it('homework reaches a learner who has joined, forgives what came before, and has the same marks everywhere', async () => {
	const room = await openRoom(site);
	const teacher = await adoptPlan(room);
	const ana = await signIn(await visit(await room.computer(), room.server.link), 'Ana');
	await openLesson(ana, 'incident-every-power-cut');
	await giveUp(ana);
	await press(ana, incident.diagnosis.skip);

	await press(teacher, t.homework.title);
	await press(teacher, t.homework.fromPlan);
	await says(ana, '#live', t.live.nowHomework);
	await site.picture(ana, 'homework/now-homework');
	await press(ana, t.live.startHomework);
	await waitForSession(ana);
	await runLine(ana, 'docker service scale $(docker service ls -q)=6');
	await press(ana, incident.fixed);
	await press(ana, incident.diagnosis.skip);
	await says(ana, CARD, t.handIn.total(10, 30));
	// The finished lesson is handed in without a click.
	await says(teacher, 'tbody', '10 of 30');

	// A solution that she opens now does cost points.
	await openLesson(ana, 'incident-fine-on-the-laptop');
	await giveUp(ana);
	await press(ana, t.cost.see.yes);
	await press(ana, incident.diagnosis.skip);

	// The homework gets another title, and ends before she has handed in the first step of a lesson.
	await openLesson(ana, 'ship-changes');
	await runLine(ana, 'docker stack deploy -c compose.yaml shop; docker service scale shop_poll=5');
	await says(teacher, '#homework', t.homework.unsent(['Ana']));
	await goTo(ana, '#/contents');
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
	await waitForSavedTable(teacher);
	await teacher.goto('about:blank');
	await room.restart('--name', 'Networks, week 2');
	await teacher.goto(room.server.teacher);
	// The new name arrives after the page has uploaded her file.
	await says(teacher, 'h1', 'Networks, week 2');
	await says(teacher, 'tbody', '11.43 of 30');
	const csv = (await download(teacher, t.saveCsv)).trim();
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
	expect((await download(second, t.saveCsv)).trim()).toBe(csv);
	const written = join(dirname(room.file), 'marks.csv');
	expect(await swarmlab('grade', room.file, '--csv', written)).toMatchObject({ code: 0 });
	expect(readFileSync(written, 'utf8').trim()).toBe(csv);
});
