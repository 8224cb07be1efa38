// Tests assignments, from creating the teacher's link to grading.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { readPlan, writePlan, type ClassPlan } from '../../../src/classroom/class-plan.ts';
import { type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { handedIn, Typist } from '../../support/typist.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { incident as incidentWords } from '../../../src/languages/en/incident.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { share as shareWords } from '../../../src/languages/en/share.ts';
import { classTexts as chinese } from '../../../src/languages/zh-CN/class.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { axe, shows, useSite } from '../support/site.ts';
import { waitForPage, waitForSession } from '../support/waits.ts';
import { chooseLanguage, clusterChip } from '../support/workspace.ts';
import {
	download,
	goTo,
	openLesson,
	press,
	runLine,
	signIn,
	waitForGrades,
	waitForSavedTable,
	waitForStep
} from './room.ts';

const site = useSite().withoutMotion();

function lessonNamed(id: string): Lesson {
	const { files, course } = findLessons([`lessons/${id}`]);
	return readLesson(files[0]!, course);
}

const LESSON = lessonNamed('first-swarm');
const INCIDENT = lessonNamed('incident-old-prices');
const PLAN: ClassPlan = {
	name: 'Networks',
	title: 'Week 3',
	lessons: [LESSON.id],
	size: 100,
	due: Date.UTC(2099, 0, 8)
};
const STEPS = LESSON.steps.length;

const atStep = (page: Page, index: number): Promise<void> => waitForStep(page, LESSON.steps[index]!.title);
const row = (page: Page, name: string) =>
	page.locator('tbody tr').filter({ has: page.locator('.name', { hasText: name }) });
const asFile = (name: string, text: string) => ({ name, mimeType: 'application/json', buffer: Buffer.from(text) });

async function join(plan: ClassPlan, name: string): Promise<Page> {
	const page = await signIn(await site.open(`#/class/${writePlan(plan)}`), name);
	await page.locator('#assignment').waitFor();
	return page;
}

async function handIn(page: Page): Promise<string> {
	await goTo(page, '#/contents');
	return download(page, t.handIn.save);
}

async function handInNothing(page: Page): Promise<string> {
	await goTo(page, '#/contents');
	await press(page, t.handIn.save);
	return download(page, t.handIn.nothing.yes);
}

async function grade(page: Page, files: Readonly<Record<string, string>>, rows: number): Promise<void> {
	await page
		.locator('main input[type=file]')
		.first()
		.setInputFiles(Object.entries(files).map(([name, text]) => asFile(name, text)));
	await expect.poll(() => page.locator('tbody tr').count()).toBe(rows);
}

const openFile = (page: Page, text: string): Promise<void> =>
	page.locator('input[type=file]').first().setInputFiles(asFile('file.json', text));

it('a teacher sets an assignment, a learner hands it in, and the class page replays it', async () => {
	const teacher = await site.open('#/class');
	await teacher.locator('main').getByRole('radio', { name: 'English' }).click();
	await press(teacher, t.homework.title);
	await teacher.getByLabel(t.plan.name).fill('Networks');
	await teacher.getByLabel(t.homework.due).fill('2099-01-08T23:59');
	await teacher.getByLabel(t.homework.name).fill('Week 3');
	await teacher.getByText(t.homework.needsLessons).waitFor();
	for (const { title } of [LESSON, INCIDENT]) await teacher.getByRole('checkbox', { name: title }).click();
	await press(teacher, t.homework.set);
	await teacher.getByText(t.homework.notFromHome).waitFor();
	await teacher.getByText(t.homework.language('English')).waitFor();
	const link = await teacher.getByRole('textbox', { name: t.homework.link }).inputValue();
	const plan = readPlan(link.replace(/.*#\/class\//, ''))!;
	expect(plan).toMatchObject({
		title: 'Week 3',
		homework: [LESSON.id, INCIDENT.id],
		due: new Date('2099-01-08T23:59').getTime()
	});
	await site.picture(teacher, 'assignment/set');
	// Chinese has no space between sentences.
	await chooseLanguage(teacher, 'zh-CN');
	await teacher.getByText(chinese.homework.send + chinese.homework.language('英语')).waitFor();
	await chooseLanguage(teacher, 'en');
	await press(teacher, t.homework.title);

	// Ana does the first step, skips the second, restarts the third, and reads the notes of the fourth.
	const ana = await join(plan, 'Ana Lima');
	await openLesson(ana, LESSON.id);
	expect(await clusterChip(ana)).toContain(String(new Typist(LESSON, plan, 'Ana Lima').lesson.seed));
	await runLine(ana, 'docker swarm init');

	// Anybody can open her cluster from her link.
	await ana.context().grantPermissions(['clipboard-read', 'clipboard-write']);
	await press(ana, en.top.share);
	await ana.getByRole('button', { name: shareWords.copy }).click();
	await ana.getByRole('dialog').getByText('Link copied').first().waitFor();
	const helper = await site.open(new URL(await ana.evaluate(() => navigator.clipboard.readText())).hash);
	await ana.keyboard.press('Escape');
	await shows(helper, 'mgr1', 'Swarm initialized');
	expect(await clusterChip(helper)).toBe(await clusterChip(ana));
	await helper.context().close();

	await press(ana, /^Next: /);
	await atStep(ana, 1);
	await press(ana, en.step.stuck.title);
	await ana.getByRole('menuitem', { name: en.step.nextAnyway }).click();
	await press(ana, t.cost.play.yes);
	await atStep(ana, 2);
	await press(ana, en.step.stuck.title);
	await ana.getByRole('menuitem', { name: en.step.again }).first().click();
	await ana.getByText(en.step.kept.title).waitFor();
	await waitForSession(ana);
	await runLine(ana, 'docker service create --name web -p 8080:80 nginx; curl localhost:8080');
	await press(ana, /^Next: /);
	await atStep(ana, 3);
	await goTo(ana, '#/class');
	await press(ana, t.lead.title);
	await ana.locator('select').nth(1).selectOption(LESSON.steps[3]!.id);
	await ana.getByText(t.lead.counts('Ana Lima')).waitFor();
	await press(ana, t.lead.show);
	await press(ana, t.cost.see.yes);
	await ana.locator('.notes pre').first().waitFor();
	await openLesson(ana, LESSON.id);
	await ana.reload();
	await waitForPage(ana);
	await runLine(ana, 'docker service scale web=6');
	await press(ana, /^Next: /);
	await atStep(ana, 4);

	// A seed in the URL can't override the assigned variant.
	const { lesson: variant } = new Typist(INCIDENT, plan, 'Ana Lima');
	await goTo(ana, `#/lesson/${INCIDENT.id}/7`);
	await ana.getByText(incidentWords.variant(variant.seed)).waitFor();
	const anas = await handIn(ana);
	const card = await ana.locator('section:has(#assignment)').innerText();
	for (const text of [t.handIn.recorded(3, STEPS, 1), t.handIn.gaps]) expect(card).toContain(text);
	await ana.locator('#assignment').scrollIntoViewIfNeeded();
	await site.picture(ana, 'assignment/hand-in');
	expect(await axe(ana)).toEqual([]);

	await ana.context().close();

	// Ben can't use her recordings.
	const ben = await join(plan, 'Ben');
	await openFile(ben, anas);
	await press(ben, t.owner.no('Ben'));
	await ben
		.locator('.from')
		.getByText(en.learner.fromOthers(['Ana Lima']))
		.waitFor();
	const bens = await handInNothing(ben);
	await ben.context().close();

	const cleos = handedIn(plan, 'Cleo', [new Typist(INCIDENT, plan, 'Cleo').solve().kept]);
	await grade(
		teacher,
		{
			'ana.json': anas,
			'again.json': anas,
			'ben.json': bens,
			'cleo.json': cleos,
			'dan.json': anas.replace('Ana Lima', 'Dan'),
			'eva.json': handedIn(plan, 'Eva', []).slice(0, -9),
			'old.json': readFileSync('test/stored/0.2.0/progress/chinese.json', 'utf8')
		},
		6
	);
	const { verdicts, findings } = t.marks;
	const points = Math.round(2000 / STEPS) / 100;
	for (const [name, ...texts] of [
		['Ana Lima', verdicts.verified, `${points} of 20`],
		['Ben', verdicts.unverified, '0 of 20', t.table.loaded],
		['Cleo', verdicts.verified, '10 of 20'],
		['Dan', verdicts.copied, '0 of 20'],
		['Eva', verdicts.damaged, '0 of 20']
	])
		for (const text of texts) await expect.poll(() => row(teacher, name!).innerText()).toContain(text);
	expect(await teacher.locator('tbody tr', { hasText: verdicts.unverified }).count()).toBe(2);
	expect(await download(teacher, t.saveCsv)).toMatch(
		new RegExp(`^Ana Lima,.*,Verified,.*,${points},20,[\\d.]+,0,Graded,no\\r$`, 'm')
	);
	await site.picture(teacher, 'assignment/marks');
	expect(await axe(teacher)).toEqual([]);

	await row(teacher, 'Dan').getByRole('button').click();
	expect(await teacher.locator('dialog').innerText()).toContain(findings.owner(LESSON.title, 'Ana Lima'));
	await site.picture(teacher, 'assignment/copied');
	expect(await axe(teacher)).toEqual([]);
	await teacher.keyboard.press('Escape');

	await row(teacher, 'Ana Lima').getByRole('button').click();
	await press(teacher, `${t.marks.watch.one}: ${LESSON.title}`);
	await teacher.getByText(t.marks.watch.title('Ana Lima')).waitFor();
	await shows(teacher, 'mgr1', 'docker service scale web=6');
	await site.picture(teacher, 'assignment/watch');
	await press(teacher, t.marks.watch.play);
	await expect.poll(() => teacher.evaluate(() => window.swarmlab.screen('mgr1'))).not.toContain('scale');
	await teacher.goBack();
	await row(teacher, 'Cleo').getByRole('button').click();
	await press(teacher, `${t.marks.watch.one}: ${INCIDENT.title}`);
	await teacher.locator('#debrief').waitFor();
	await teacher.goBack();
	await row(teacher, 'Ana Lima').waitFor();
	await teacher.getByText(t.marks.watch.title('Cleo')).waitFor({ state: 'detached' });
	const ticks = await teacher.evaluate(() =>
		Object.entries(localStorage).flatMap(([key, text]) =>
			key.includes('progress.') ? (JSON.parse(text as string) as { done: string[] }).done : []
		)
	);
	expect(ticks).toEqual([]);

	await chooseLanguage(teacher, 'zh-CN');
	await teacher.emulateMedia({ colorScheme: 'dark' });
	await row(teacher, 'Dan').getByText(chinese.marks.verdicts.copied).waitFor();
	await site.picture(teacher, 'assignment/marks-zh-dark');
	await teacher.setViewportSize({ width: 390, height: 844 });
	await site.picture(teacher, 'assignment/marks-phone');
	await row(teacher, 'Ben').getByRole('button').click();
	await site.picture(teacher, 'assignment/phone-zh-dark');
	expect(await axe(teacher)).toEqual([]);
	expect(await teacher.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
});

it("an imported recording doesn't count for an assignment, even with the learner's own seed", async () => {
	const ben = await join(PLAN, 'Ben');
	await openFile(ben, JSON.stringify(new Typist(LESSON, PLAN, 'Ben').solve(0, 2).kept.recording));
	await ben.getByText(en.learner.notCounted).waitFor();
	await waitForSession(ben);
	await shows(ben, 'mgr1', 'Swarm initialized');
	await press(ben, shareWords.back);
	await waitForSession(ben);
	expect(await ben.locator('#lesson h1').textContent()).toBe(LESSON.steps[0]!.title);
	const file = JSON.parse(await handInNothing(ben)) as {
		attempts: object;
		lessons: Record<string, { done: string[] }>;
	};
	expect([file.attempts, file.lessons[LESSON.id]?.done ?? []]).toEqual([{}, []]);
});

it('files from another assignment can be graded by their own settings, and the table can be cleared during grading', async () => {
	const teacher = await site.open('#/class');
	await teacher.evaluate(
		(text) => localStorage.setItem('swarmlab.class', JSON.stringify(text)),
		writePlan({ ...PLAN, title: 'Week 4' })
	);
	await teacher.reload();
	const file = asFile('ana.json', handedIn(PLAN, 'Ana', [new Typist(LESSON, PLAN, 'Ana').solve().kept]));
	for (const isCleared of [true, false]) {
		await teacher.locator('main input[type=file]').first().setInputFiles(file);
		await row(teacher, 'Ana').getByText(t.table.other).waitFor();
		await press(teacher, t.marks.gradeOther('Week 3'));
		await teacher.getByText(t.marks.byFiles).waitFor();
		if (isCleared) await press(teacher, t.clear);
	}
	await row(teacher, 'Ana').getByText('10 of 10').waitFor();
	// Disable workers, to prove that the grade comes from storage after a reload and isn't computed again.
	await teacher.addInitScript(() => (Worker.prototype.postMessage = () => {}));
	await waitForSavedTable(teacher);
	await teacher.reload();
	await row(teacher, 'Ana').getByText('10 of 10').waitFor();
});

it('grades each lesson from the file with the best verified work, and points out a claim that no replay confirms', async () => {
	const plan = { ...PLAN, lessons: [LESSON.id, INCIDENT.id] };
	const at = (hour: number, ...work: [Lesson, number][]): string =>
		handedIn(
			plan,
			'Ana Lima',
			work.map(([lesson, steps]) => new Typist(lesson, plan, 'Ana Lima', String(hour)).solve(0, steps).kept),
			{ saved: Date.UTC(2027, 0, 1, hour) }
		);
	const teacher = await site.open('#/class');
	const files = {
		'first.json': at(8, [LESSON, 2], [INCIDENT, 1]),
		'second.json': at(9, [LESSON, 1]),
		'empty.json': at(10),
		'bens.json': handedIn(plan, 'Ana Lima', [new Typist(LESSON, plan, 'Ben').solve(0, 3).kept], {
			saved: Date.UTC(2027, 0, 1, 11)
		})
	};
	await teacher
		.locator('main input[type=file]')
		.first()
		.setInputFiles(Object.entries(files).map(([name, text]) => asFile(name, text)));
	await row(teacher, 'Ana Lima').getByText(t.marks.question).waitFor();
	await waitForSavedTable(teacher);
	await teacher.reload();
	await expect.poll(() => row(teacher, 'Ana Lima').textContent()).toContain(t.marks.outOf(13.33, 20));
	await waitForGrades(teacher);
	expect(await teacher.locator('details li strong').allTextContents()).toEqual([
		'bens.json',
		'empty.json',
		'second.json'
	]);
	await row(teacher, 'Ana Lima').getByRole('button').click();
	expect(await teacher.locator('.findings li').allTextContents()).toEqual([
		expect.stringMatching(/another file claims more steps \(bens\.json/),
		t.marks.losses.undone(LESSON.title, STEPS - 2, 6.67)
	]);
	await press(teacher, `${t.marks.watch.other(0)}: ${LESSON.title}`);
	await teacher.getByText(t.marks.watch.title('Ana Lima')).waitFor();
});
