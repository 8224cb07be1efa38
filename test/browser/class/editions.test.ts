// Tests a site whose first lesson was rewritten after learners had completed it.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { afterAll, expect, it } from 'vitest';
import type { Attempts } from '../../../src/classroom/progress/progress-file.ts';
import { editionName } from '../../../src/core/grading/edition.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { readLessons } from '../../../src/site/read-lessons.ts';
import { SIMULATION_NAME } from '../../../src/core/grading/simulation-name.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { fixture, LINKS } from '../../stored/fixtures-0.3.0.ts';
import { asAnUpdate, rewriteFirstLesson } from '../../stored/rewritten-lesson.ts';
import { enterTerminal, shows, textOf, typeLine, useSite } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-editions-'));
const [lessons, out] = [join(folder, 'lessons'), join(folder, 'site')];
afterAll(() => rmSync(folder, { recursive: true }));
const site = useSite(async () => {
	rewriteFirstLesson(lessons);
	const written = await asAnUpdate(lessons, () =>
		swarmlab('site', lessons, 'lessons/incident-old-prices', '--out', out)
	);
	expect(written).toMatchObject({ code: 0 });
	return out;
}).withoutMotion();

const FILE = fixture('hand-in/complete.json');
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const goTo = (page: Page, hash: string): Promise<unknown> => page.evaluate((to) => (location.hash = to), hash);
const row = (page: Page) => page.locator('tbody tr', { hasText: 'Ana Lima' }).first();

it(
	'a learner who continues after the update keeps her marks, and the teacher replays the earlier edition',
	{ tags: 'full' },
	async () => {
		const ana = await site.open(LINKS.class);
		await ana.getByLabel(t.join.name).fill('Ana Lima');
		await press(ana, t.join.start);
		await ana.locator('#assignment').waitFor();
		await ana.locator('input[type=file]').first().setInputFiles(FILE);
		await ana.getByText(t.handIn.recorded(1, 1, 0)).waitFor();
		await goTo(ana, '#/lesson/first-swarm/service');
		await ana.locator('#lesson h1').waitFor();
		await waitForPage(ana);
		await enterTerminal(ana, 'mgr1');
		await typeLine(ana, 'docker service create -d --name cache redis');
		await ana.getByRole('button', { name: /^Next: / }).click();
		await ana.waitForFunction(() => JSON.stringify(localStorage).includes('edition'));
		await goTo(ana, '#/contents');
		const [download] = await Promise.all([ana.waitForEvent('download'), press(ana, t.handIn.save)]);
		const text = await textOf(download);
		expect((JSON.parse(text) as { attempts: Attempts }).attempts['first-swarm']!.at(-1)).toMatchObject({
			done: ['service'],
			edition: editionName(readLessons([lessons]).lessons[0]!.lesson),
			simulation: SIMULATION_NAME
		});
		await ana.context().close();

		const teacher = await site.open('#/class');
		await teacher
			.locator('main input[type=file]')
			.first()
			.setInputFiles({ name: 'ana.json', mimeType: 'application/json', buffer: Buffer.from(text) });
		await row(teacher).getByText('20 of 20').waitFor();
		expect(await row(teacher).innerText()).toContain(t.marks.verdicts.verified);
		await row(teacher).getByRole('button').first().click();
		await press(teacher, `${t.marks.watch.nth(1)}: Rewritten`);
		await teacher.getByText(t.marks.watch.title('Ana Lima')).waitFor();
		await shows(teacher, 'wrk2', 'root@wrk2');
		expect(await teacher.evaluate(() => window.swarmlab.snapshot())).toMatchObject({
			services: { web: {} },
			nodes: { wrk2: {} }
		});
		await site.picture(teacher, 'assignment/watch-edition');
	}
);

it("earlier editions aren't cached offline, and work isn't flagged if they fail to load", async () => {
	expect(readFileSync(join(out, 'files.json'), 'utf8')).not.toContain('first-swarm/editions');
	const teacher = await site.open('#/class');
	await teacher.route('**/first-swarm/editions-*', (route) => route.fulfill({ body: 'Please log in to the Wi-Fi' }));
	await teacher.locator('main input[type=file]').first().setInputFiles(FILE);
	await row(teacher).getByText('? of 20').waitFor();
	await teacher.locator('progress').waitFor({ state: 'detached' });
	expect(await row(teacher).innerText()).not.toContain(t.marks.verdicts.mismatch);
	await row(teacher).getByRole('button').first().click();
	await teacher.locator('dialog').getByText(t.marks.findings.offline('Rewritten')).waitFor();
	await teacher.unrouteAll();
	await teacher.reload();
	await row(teacher).getByText('20 of 20').waitFor();
});
