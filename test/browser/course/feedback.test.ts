import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { SWARMLAB_VERSION } from '../../../src/core/world/recording-version.ts';
import { feedback } from '../../../src/languages/en/feedback.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { page as zh } from '../../../src/languages/zh-CN/page.ts';
import { readLessons } from '../../../src/site/read-lessons.ts';
import { withRepository } from '../../../src/site/repository.ts';
import { writeSite } from '../../../src/site/write-site.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { useSite } from '../support/site.ts';
import { chooseLanguage } from '../support/workspace.ts';

const url = 'https://github.com/ada/lab';
const STEP = '#/lesson/first-swarm/back';
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-feedback-'));
afterAll(() => rmSync(folder, { recursive: true }));

// The site also fails a test if the page sends anything to another origin.
const site = useSite(() => {
	const { lessons, course } = readLessons(['lessons/first-swarm']);
	writeSite(folder, withRepository(lessons, { url, branch: 'main' }), course);
	return folder;
}).withoutMotion();

it("reports a step without the learner's password, saves a recording that replays, and links to the step's line", async () => {
	const page = await site.open(STEP);
	await page.getByRole('button', { name: en.predict.skip, exact: true }).click();
	await page.evaluate(() => window.swarmlab.run('docker service create -d --name db -e PASS=Tr0ub4dor redis'));
	await page.getByRole('button', { name: en.step.stuck.title }).click();
	await page.getByRole('menuitem', { name: en.step.stuck.report }).click();
	const issue = new URL((await page.getByRole('link', { name: feedback.open }).getAttribute('href'))!);
	expect(issue.origin + issue.pathname).toBe(`${url}/issues/new`);
	const body = issue.searchParams.get('body');
	for (const part of [STEP, SWARMLAB_VERSION, 'Turn wrk2 back on']) expect(body).toContain(part);
	expect(body).not.toContain('Tr0ub4dor');

	const download = page.waitForEvent('download');
	await page.getByRole('dialog').getByRole('button', { name: feedback.save }).click();
	const recording = join(folder, 'recording.json');
	await (await download).saveAs(recording);
	expect(readFileSync(recording, 'utf8')).toContain('PASS=xxxxxxxx1');
	const script = join(folder, 'script.txt');
	writeFileSync(script, 'mgr1$ docker service ls\n');
	expect((await swarmlab('exec', '--from', recording, script)).stdout).toMatch(/ db +replicated/);

	// The link leads to the file in the language that's being read.
	await page.keyboard.press('Escape');
	await chooseLanguage(page, 'zh-CN');
	await page.waitForSelector('#lesson article[lang=zh-CN]');
	await page.getByRole('button', { name: zh.step.stuck.title }).click();
	const file = 'lessons/first-swarm/zh-CN.md';
	const line =
		readFileSync(file, 'utf8')
			.split('\n')
			.findIndex((one) => /^## .*\{#back\b/.test(one)) + 1;
	const link = page.getByRole('menuitem', { name: zh.step.stuck.edit });
	expect(await link.getAttribute('href')).toBe(`${url}/edit/main/${file}#L${line}`);
});
