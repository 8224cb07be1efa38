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
import { Release } from '../../stored/releases.ts';
import { asAnUpdate, rewriteFirstLesson } from '../../stored/rewritten-lesson.ts';
import { shows, useSite } from '../support/site.ts';
import { download, goTo, openLesson, press, runLine, signIn, waitForSavedTable } from './room.ts';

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

const RELEASE = new Release('0.3.0');
const row = (page: Page) => page.locator('tbody tr', { hasText: 'Ana Lima' }).first();

it('a learner who continues after the update keeps her marks, and the teacher replays the earlier edition', async () => {
	const ana = await signIn(await site.open(RELEASE.link('class')), 'Ana Lima');
	await ana.locator('#assignment').waitFor();
	await ana.locator('input[type=file]').first().setInputFiles(RELEASE.path('hand-in/complete.json'));
	await ana.getByText(t.handIn.recorded(1, 1, 0)).waitFor();
	await openLesson(ana, 'first-swarm/service');
	await runLine(ana, 'docker service create -d --name cache redis');
	await ana.getByRole('button', { name: /^Next: / }).click();
	await ana.waitForFunction(() => JSON.stringify(localStorage).includes('edition'));
	await goTo(ana, '#/contents');
	const text = await download(ana, t.handIn.save);
	expect((JSON.parse(text) as { attempts: Attempts }).attempts['first-swarm']!.at(-1)).toMatchObject({
		done: ['service'],
		edition: editionName(readLessons([lessons]).lessons[0]!.lesson),
		simulation: SIMULATION_NAME
	});
	await ana.context().close();

	// Earlier editions aren't cached offline, and work isn't flagged if they fail to load.
	expect(readFileSync(join(out, 'files.json'), 'utf8')).not.toContain('first-swarm/editions');
	const teacher = await site.open('#/class');
	await teacher.route('**/first-swarm/editions-*', (route) => route.fulfill({ body: 'Please log in to the Wi-Fi' }));
	await teacher
		.locator('main input[type=file]')
		.first()
		.setInputFiles({ name: 'ana.json', mimeType: 'application/json', buffer: Buffer.from(text) });
	await row(teacher).getByText('? of 20').waitFor();
	await teacher.locator('progress').waitFor({ state: 'detached' });
	expect(await row(teacher).innerText()).not.toContain(t.marks.verdicts.mismatch);
	await row(teacher).getByRole('button').first().click();
	await teacher.locator('dialog').getByText(t.marks.findings.offline('Rewritten')).waitFor();
	await teacher.unrouteAll();
	await waitForSavedTable(teacher);
	await teacher.reload();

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
});
