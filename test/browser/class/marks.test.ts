// Tests that teachers can override computed grades.
import { csvParse } from 'd3';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import type { ClassPlan } from '../../../src/classroom/class-plan.ts';
import { DAY_MS } from '../../../src/core/world/recording.ts';
import { handedIn, Typist, withPause } from '../../support/typist.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { classTexts as chinese } from '../../../src/languages/zh-CN/class.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { axe, textOf, useSite } from '../support/site.ts';
import { chooseLanguage } from '../support/workspace.ts';
import { waitForGrades, waitForSavedTable } from './room.ts';

const site = useSite().withoutMotion();

const { files, course } = findLessons(['lessons/first-swarm']);
const LESSON = readLesson(files[0]!, course);
const PLAN: ClassPlan = { name: 'Networks', lessons: [LESSON.id], size: 100, due: Date.UTC(2099, 0, 8) };
const STEP = String(Math.round(1000 / LESSON.steps.length) / 100);
const work = (name: string, id: string): Buffer =>
	Buffer.from(handedIn(PLAN, name, [new Typist(LESSON, PLAN, name, id).solve(0, 1).kept], { id }));

it("a teacher's corrections to the marks for a Moodle download survive a reload, and appear in the CSV", async () => {
	const { edit, changes, verdicts } = t.marks;
	const page = await site.open('#/class');
	const jurgens = work('Jürgen Müller', 'a');
	const zip = zipSync({
		'Jürgen Müller_11_assignsubmission_file/p.json': jurgens,
		'Michael Chen_12_assignsubmission_file/p.zip': zipSync({ 'p.json': work('Mike Chen', 'b') }),
		'Dan Smith_13_assignsubmission_file/p.json': jurgens,
		'王小明_14_assignsubmission_file/report.pdf': Buffer.from('%PDF'),
		'by mail.json': work('Xiaoming', 'c'),
		'trial.json': work('Trial', 'd')
	});
	const rows = page.locator('tbody tr');
	const row = (name: string) => rows.filter({ hasText: name });
	const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
	const change = async (name: string, title = edit.title): Promise<void> => {
		await row(name).getByRole('button').click();
		await page.getByText(title).click();
	};
	const hasRows = (count: number): Promise<void> => expect.poll(() => rows.count()).toBe(count);
	await page.getByRole('checkbox').first().waitFor();
	await site.picture(page, 'marks/lessons');
	await page
		.locator('main input[type=file]')
		.first()
		.setInputFiles({ name: 'all.zip', mimeType: 'application/zip', buffer: Buffer.from(zip) });
	await hasRows(6);
	await waitForGrades(page);
	await row('Michael').getByText(t.marks.question).waitFor();
	await row('Dan').getByText(verdicts.copied).waitFor();
	const looks = (count: number): Promise<void> =>
		page.locator('#statuses li', { hasText: `${t.marks.statuses.look} ${count}` }).waitFor();
	await looks(3);
	await site.picture(page, 'marks/table');

	await change('Michael');
	await site.picture(page, 'marks/question');
	expect(await axe(page)).toEqual([]);
	await press(edit.save);
	await looks(2);

	await change('Dan');
	await page.locator('dialog form select').selectOption('verified');
	expect(await page.getByRole('spinbutton').inputValue()).toBe(STEP);
	await page.getByRole('spinbutton').fill('1');
	await page.getByLabel(edit.note).fill('They worked together.');
	await page.keyboard.press('Enter');

	for (const [name, label] of [
		['王小明', 'Xiaoming · by mail.json'],
		['Jürgen', 'Trial · trial.json']
	] as const) {
		await change(name);
		await page.getByLabel(edit.sameAs).selectOption({ label });
		await press(edit.merge);
	}
	await hasRows(4);
	await change('Jürgen');
	await press(edit.split);
	for (const isPutBack of [true, false]) {
		await change('Trial');
		await press(edit.remove);
		await hasRows(4);
		if (isPutBack) await press(edit.restore);
	}

	await waitForSavedTable(page);
	await page.reload();
	await hasRows(4);
	const [download] = await Promise.all([page.waitForEvent('download'), press(t.saveCsv)]);
	const columns = [t.marks.csv.id, 'Verdict', 'Points', t.marks.csv.changes];
	expect(
		csvParse(await textOf(download))
			.map((one) => columns.map((column) => one[column]))
			.sort()
	).toEqual([
		['11', 'Verified', STEP, changes.split],
		['12', 'Verified', STEP, changes.confirmed],
		['13', 'Verified', '1', `${changes.verdict('Copied')} ${changes.points(0)} They worked together.`],
		['14', 'Verified', STEP, changes.merged]
	]);

	await chooseLanguage(page, 'zh-CN');
	await page.emulateMedia({ colorScheme: 'dark' });
	await page.setViewportSize({ width: 1024, height: 768 });
	await site.picture(page, 'marks/table-zh-dark');
	await page.setViewportSize({ width: 390, height: 844 });
	await change('Dan', chinese.marks.edit.title);
	await site.picture(page, 'marks/phone');
	expect(await page.locator('dialog[open]').evaluate((one) => one.scrollWidth <= one.clientWidth)).toBe(true);
});

it('a refused or stopped replay earns no points until it finishes, or the teacher awards some', async () => {
	const page = await site.open('#/class');
	const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
	const row = (name: string) => page.locator('tbody tr', { hasText: name });
	const add = (name: string, days: number): Promise<void> => {
		const attempt = withPause(new Typist(LESSON, PLAN, name).solve(0, 3).kept, days * DAY_MS);
		const buffer = Buffer.from(handedIn(PLAN, name, [attempt], { id: name }));
		return page
			.locator('main input[type=file]')
			.first()
			.setInputFiles({ name: `${name}.json`, mimeType: 'application/json', buffer });
	};
	const marks = async (): Promise<string[]> => {
		const [download] = await Promise.all([page.waitForEvent('download'), press(t.saveCsv)]);
		return csvParse(await textOf(download)).map((one) => `${one['Verdict']}: ${one['Points']}`);
	};
	await add('Ana', 30);
	await row('Ana').getByText(t.marks.verdicts.ungraded).last().waitFor();
	await waitForGrades(page);
	// Keep the simulation's code from Ben's worker, so that his replay can't finish before it's stopped.
	await page.context().route(/assets\/sim-base/, () => {});
	await add('Ben', 0);
	await press(t.marks.stop);
	await page.context().unrouteAll();
	await page.getByText(t.marks.ungraded(2)).waitFor();
	expect(await marks()).toEqual(['Not graded yet: ', 'Not graded yet: ']);
	await site.picture(page, 'marks/ungraded');

	// Saving Ben's row unchanged must not prevent it from being graded.
	for (const [name, points] of [
		['Ana', '7'],
		['Ben', '']
	] as const) {
		await row(name).getByRole('button').click();
		await page.getByText(t.marks.edit.title).click();
		await page.getByRole('spinbutton').fill(points);
		await press(t.marks.edit.save);
	}
	await press(t.marks.again);
	expect(await marks()).toEqual(['Partly verified: 7', `Verified: ${Math.round(3000 / LESSON.steps.length) / 100}`]);
});
