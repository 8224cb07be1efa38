import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { IMMUTABLE_FILE } from '../../../src/common/site-files.ts';
import { signedFile } from '../../../src/classroom/progress/checksum.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { playClass } from '../../cli/class/play-class.ts';
import { byTier } from '../../support/tiers.ts';
import { axe, enterTerminal, prompted, shows, typeLine, useSite } from '../support/site.ts';
import { waitForSession } from '../support/waits.ts';
import { openLesson, openRoom, press, says, waitForSavedTable } from './room.ts';

const site = useSite().withoutMotion();
const LEARNERS = byTier(40, 200);
const votes = (page: Page) => expect.poll(() => page.locator('#answers b').allTextContents());

it('a teacher follows two learners over plain http, and no work or request for help is lost in a crash', async () => {
	const room = await openRoom(site, 'lessons/first-swarm');
	const { server, file } = room;
	const open = async (address: string, loaded?: Set<string>): Promise<Page> => {
		const page = await (await room.computer({ preloads: loaded !== undefined })).newPage();
		page.on('requestfinished', (request) => loaded?.add(new URL(request.url()).pathname.slice(1)));
		await page.goto(address);
		return page;
	};

	const teacher = await open(server.teacher);
	expect(await teacher.getByLabel(t.live.link).inputValue()).toBe(server.link);
	expect(teacher.url()).not.toContain(server.secret);
	const loaded = new Set<string>();
	const ana = await open(server.link, loaded);
	const ben = await open(server.link);
	expect(await ana.evaluate(() => isSecureContext)).toBe(false);
	await says(ana, 'main', t.live.sent);
	expect([...loaded].filter((path) => path.endsWith('/work'))).toEqual([]);
	for (const [page, name] of [
		[ana, 'Ana'],
		[ben, '<b>Ben</b>']
	] as const) {
		await page.getByLabel(t.join.name).fill(name);
		await press(page, t.join.start);
		await says(teacher, '#room', name);
	}
	await press(teacher, t.plan.title);
	await teacher.getByLabel(t.plan.name).pressSequentially('Friday ');
	await says(ben, '#live', t.live.inside('Friday Networks'));

	// Wait until the site's files have been loaded, and then kill the server before Ana opens her first lesson.
	const files = Object.keys((await (await fetch(new URL('/files.json', server.base))).json()) as object);
	await expect.poll(() => files.filter((name) => IMMUTABLE_FILE.test(name) && !loaded.has(name))).toEqual([]);
	await server.stop('SIGKILL');
	await openLesson(ana, 'first-swarm');
	await enterTerminal(ana, 'mgr1');
	await prompted(ana, 'mgr1');
	await typeLine(ana, 'docker swarm init # private');
	await shows(ana, 'mgr1', 'Swarm initialized');
	await says(ana, '#live', t.live.trouble.lost);
	await says(teacher, '#room', t.live.stopped);
	await press(ana, en.step.stuck.title);
	await ana.getByRole('menuitem', { name: t.live.ask.button }).click();
	await press(ana, t.live.ask.confirm.yes);
	await says(ana, '#live', t.live.ask.state.sending);
	await room.restart();
	await says(teacher, '#requests', 'Ana');
	await press(ana, t.live.ask.withdraw);
	await says(teacher, '.group:has-text("Create a swarm")', `Ana ${t.legend.done}`);
	await teacher.reload();
	await says(teacher, 'h1', 'Friday Networks');

	await press(teacher, t.lead.title);
	await teacher.locator('.panel select').first().selectOption('first-swarm');
	await teacher.locator('.panel select').last().selectOption('lose');
	await press(teacher, en.stepLink.bring);
	for (const page of [ana, ben]) await says(page, '#live', t.live.offer('Your first swarm', 'Cut the power'));
	await site.picture(ana, 'live/offer');
	await press(ana, t.live.go);
	await says(teacher, '.group:has-text("Cut the power")', 'Ana');
	await waitForSession(ana);
	await ana.locator('.ask [data-answers] button').nth(1).click();
	await votes(teacher).toEqual(['0', '1', '0']);
	expect(await ana.locator('#live .note').count()).toBe(0);
	expect(readFileSync(file, 'utf8')).not.toContain('private');
	expect(await axe(teacher)).toEqual([]);

	await ben.evaluate(() => (location.hash = '#/class/teacher=guess'));
	await says(ben, 'main', t.live.needsSecret);
	expect(await ben.locator('main').textContent()).not.toContain('Ana');
	await ben.evaluate(() => (location.hash = '#/class/learners'));
	await press(ben, t.join.leave('Friday Networks'));
	await says(ben, '#live', t.live.outside('Friday Networks'));
});

it(`${LEARNERS} learners lose nothing when 30 ask for help and the server is killed, and can't access each other's data`, async () => {
	const outcome = await playClass(await site.browser.newPage(), LEARNERS, 2);
	console.log(outcome);
	expect(outcome).toMatchObject({
		lost: 0,
		unseen: 0,
		requests: 30,
		attempts: LEARNERS * 4 + (LEARNERS / 10) * 2,
		breaches: 0
	});
	expect(outcome.changes).toBeGreaterThan(LEARNERS);
});

it('without a server, the class page keeps its table, answers and roster, and loads nothing for live classes', async () => {
	const page = await site.open('#/class');
	const requests: string[] = [];
	page.on('request', (request) => requests.push(request.url()));
	const give = (name: string, buffer: Buffer): Promise<void> =>
		page.locator('main input[multiple]').setInputFiles({ name, mimeType: 'text/plain', buffer });
	const progress = {
		step: 'lose',
		done: ['lose'],
		assisted: [],
		answers: { 'lose/predict': { choice: 2, sure: 'guess' as const } }
	};
	await give(
		'a.json',
		Buffer.from(
			signedFile({ 'first-swarm': progress }, { learner: { id: '1', name: 'Jose Lima' }, open: 'first-swarm' })
		)
	);
	await says(page, 'tbody', 'Jose Lima');
	// Clearing the site's data closes the database. The next file has to open it again, and save the first one too.
	const devTools = await page.context().newCDPSession(page);
	await devTools.send('Storage.clearDataForOrigin', { origin: new URL(page.url()).origin, storageTypes: 'indexeddb' });
	await give('b.json', Buffer.from('{}'));
	await give('roster.csv', Buffer.from('Matrikel;Rufname;Familie\r\n0042;José;Lima\r\n0107;Ben;Müller\r\n', 'latin1'));
	await page.getByText(t.names.problems.encoding).waitFor();
	await page.getByLabel(t.names.encodings.macintosh).check();
	await says(page, '#roster-read', 'JosÈ');
	await page.getByLabel(t.names.encodings['windows-1252']).check();
	await says(page, '#attendance', 'Ben Müller');
	await says(page, '#roster-read', '0107');
	expect(await axe(page)).toEqual([]);
	await waitForSavedTable(page);
	await page.reload();
	await says(page, 'tbody', t.table.where('Your first swarm', 5));
	await says(page, '#attendance', `${t.names.missing(1, 2)} Ben Müller`);
	await says(page, 'tbody', 'Jose Lima (0042)');
	// The choices are shuffled: the learner voted for the lesson file's third choice, which is displayed first.
	await votes(page).toEqual(['1', '0', '0']);
	expect(await page.locator('#answers article li').first().textContent()).toContain('None');
	expect(await page.locator('#answers article').textContent()).not.toMatch(/Expected|Jose/);
	for (const label of [t.answers.showRight, t.answers.showNames]) await page.getByLabel(label).check();
	for (const text of [t.answers.right, 'Jose Lima']) await says(page, '#answers article', text);
	await press(page, t.clear);
	await waitForSavedTable(page);
	await page.reload();
	await says(page, '#attendance', t.names.missing(2, 2));
	expect(requests.filter((url) => /\/live(\/|-(?!screens))/.test(url))).toEqual([]);
});
