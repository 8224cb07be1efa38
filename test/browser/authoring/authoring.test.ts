// Tests authoring in the page: saving a sandbox session as a lesson, and previewing a lesson while editing it.
import { spawn, type ChildProcess } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import { formatAction } from '../../../src/core/lesson/lesson-types.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { testLesson } from '../../../src/cli/lessons/test.ts';
import { enterTerminal, prompted, shows, startSandbox, textOf, typeLine, useSite } from '../support/site.ts';
import { waitVirtual } from '../support/waits.ts';
import { fromMenu } from '../support/workspace.ts';

const site = useSite().withoutMotion();
const folder = mkdtempSync(join(tmpdir(), 'lessons-'));
let server: ChildProcess | undefined;
afterAll(() => {
	server?.kill('SIGINT');
	rmSync(folder, { recursive: true });
});

describe('an author', () => {
	it('can save a sandbox session as a draft lesson that passes its checks', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 1, 2);
		await page.evaluate(() => window.swarmlab.speed(5));
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'docker service create --detach --name web --replicas 4 nginx');
		await prompted(page, 'mgr1');
		await expect.poll(() => page.locator('.focus [data-task][data-state=running]').count()).toBe(4);
		await typeLine(page, 'docker service scale --detach web=2');
		await expect.poll(() => page.locator('.focus [data-task][data-state=running]').count()).toBe(2);
		await prompted(page, 'mgr1');
		// Let the removed replicas stop. The draft has a wait for this pause.
		await waitVirtual(page, 6000);
		// The last goal describes the cluster at the end, so slow down to pause before the manager has reacted.
		await page.evaluate(() => window.swarmlab.speed(0.1));
		await typeLine(page, 'fault power off wrk2');
		await shows(page, 'mgr1', 'wrk2');
		await expect.poll(() => page.locator('[role=tab][data-machine=wrk2]').getAttribute('aria-label')).not.toBe('wrk2');
		await page.evaluate(() => window.swarmlab.pause());
		const [download] = await Promise.all([page.waitForEvent('download'), fromMenu(page, en.top.asLesson)]);
		expect(download.suggestedFilename()).toBe('en.md');
		const text = await textOf(download);
		mkdirSync(join(folder, 'played'));
		writeFileSync(join(folder, 'played', 'en.md'), text);

		const { files, course } = findLessons([join(folder, 'played')]);
		const lesson = readLesson(files[0]!, course);
		expect(lesson.steps.flatMap(({ solutions }) => solutions[0]!.actions.map(formatAction))).toEqual([
			'mgr1$ docker service create --detach --name web --replicas 4 nginx',
			expect.stringMatching(/^# wait \d+s$/),
			'mgr1$ docker service scale --detach web=2',
			expect.stringMatching(/^# wait \d+s$/),
			'# fault power off wrk2'
		]);
		const report = testLesson(lesson, { seeds: 2 });
		// A draft has no predictions, because the author has to add them.
		expect(report.problems.filter((problem) => !problem.includes('no `predict`'))).toEqual([]);
		expect(report.checks).toBe(3);
		console.log(`recorded: ${report.steps} steps, ${report.commands} commands played, ${report.checks} goals`);
	});

	it('sees saved edits without a reload, and errors with their file and line', async () => {
		cpSync('lessons/glossary.yaml', join(folder, 'glossary.yaml'));
		mkdirSync(join(folder, 'mine'));
		const file = join(folder, 'mine', 'en.md');
		const write = (goal: string): void => writeFileSync(file, LESSON.replace('GOAL', goal));
		write('goal: The first wording');
		const address = await preview(join(folder, 'mine'));
		const context = await site.browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
		const page = await context.newPage();
		await page.goto(address);
		await page.waitForFunction(() => 'swarmlab' in window);
		await page.evaluate(() => window.swarmlab.ready);
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'docker service create --detach --name web nginx');
		await expect.poll(() => page.locator('.goals li').textContent()).toContain('reached');
		// Set a marker on `window` to detect a reload, which would remove it.
		await page.evaluate(() => Object.assign(window, { sameAsBefore: true }));

		write('goal: A better wording');
		await expect.poll(() => page.locator('.goals li').textContent()).toContain('A better wording');
		expect(await page.locator('.goals li').textContent()).not.toContain('reached');

		// Imitate an editor that truncates the file shortly before writing it. The test doesn't depend on the pause's length.
		writeFileSync(file, '');
		await sleep(30);
		write('gaol: A slip');
		const overlay = page.locator('vite-error-overlay');
		await expect
			.poll(() => overlay.locator('.message-body').allTextContents())
			.toEqual([expect.stringMatching(/mine\/en\.md:\d+: unknown key `gaol`\. Did you mean `goal`\?/)]);

		write('goal: The last wording');
		await expect.poll(() => page.locator('.goals li').textContent()).toContain('The last wording');
		expect(await overlay.count()).toBe(0);

		// The preview also picks up a machine's file when it's added or changed.
		mkdirSync(join(folder, 'mine/files/mgr1'), { recursive: true });
		const read = (): Promise<string> =>
			page.evaluate(() => window.swarmlab.run('cat note.txt').then(({ stdout }) => stdout, String));
		for (const text of ['first\n', 'second\n']) {
			writeFileSync(join(folder, 'mine/files/mgr1/note.txt'), text);
			await expect.poll(read, { interval: 500 }).toBe(text);
		}
		expect(await page.evaluate(() => 'sameAsBefore' in window)).toBe(true);
		await prompted(page, 'mgr1');
		await context.close();
	});
});

const LESSON = readFileSync('test/browser/preview-lesson.md', 'utf8');

/** Starts `swarmlab lesson preview`; the first line that it prints is the address. */
async function preview(lesson: string): Promise<string> {
	server = spawn(process.execPath, ['src/cli/swarmlab.mjs', 'lesson', 'preview', lesson, '--port', '5399'], {
		stdio: ['ignore', 'pipe', 'inherit']
	});
	let printed = '';
	server.stdout!.on('data', (data: Buffer) => (printed += data.toString()));
	await expect.poll(() => printed).toContain('Press Ctrl-C to stop');
	return /http:\S+/.exec(printed)![0];
}
