// Tests turning a blog post into an embedded lab, with the commands and HTML in docs/reference/lesson-from.md.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { checksOf } from '../../../src/core/lesson/lesson-types.ts';
import { serveStatic } from '../../support/static-site.ts';
import { readLessons } from '../../../src/site/read-lessons.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { Learner } from '../lessons/learner.ts';
import { solve } from '../lessons/solve.ts';
import { useSite } from '../support/site.ts';
import { waitForMachines } from '../support/waits.ts';

const MANUAL = readFileSync('docs/reference/lesson-from.md', 'utf8');
const COMMAND = resolve('src/cli/swarmlab.mjs');
const POSTS = 'test/support/data/posts';

const root = mkdtempSync(join(tmpdir(), 'swarmlab-from-post-'));
afterAll(() => rmSync(root, { recursive: true }));

const site = useSite(async () => {
	cpSync(join(POSTS, 'laptop.md'), join(root, 'post.md'));
	const commands = MANUAL.match(/(?<=^\$ ).*/gm)!;
	expect(commands).toHaveLength(3);
	for (const command of commands) {
		const words = command.split(' ').slice(1);
		await promisify(execFile)(process.execPath, [COMMAND, ...words], { cwd: root });
	}
	return join(root, 'public');
}).withoutMotion();

it('embeds the lesson in a page on another origin, without CORS headers', async () => {
	const tag = /^<script.*/m.exec(MANUAL)![0].replace('https://swarmlab.example', site.origin);
	mkdirSync(join(root, 'blog'));
	writeFileSync(join(root, 'blog/index.html'), `<!doctype html><html lang="en"><title>A blog</title>${tag}`);
	const blog = await serveStatic(join(root, 'blog'));
	onTestFinished(() => blog.close());
	expect((await fetch(`${site.origin}/embed.js`)).headers.has('access-control-allow-origin')).toBe(false);
	const page = await site.browser.newPage();
	await page.goto(blog.origin);
	await page.locator('swarm-lab button').click();
	const lab = (await (await page.locator('iframe').elementHandle()).contentFrame())!;
	await waitForMachines(lab);
	await expect.poll(() => lab.locator('.file-card').count()).toBe(2);
	for (const card of await lab.locator('.file-card .head').all()) {
		await card.click();
		await card.locator('.done').waitFor();
	}
	await lab.locator('#lesson .next[aria-disabled=true]').waitFor();
	expect(await lab.evaluate(() => window.swarmlab.run('docker build -t hello:1 .'))).toMatchObject({ code: 0 });
	await lab.locator('#lesson .next[aria-disabled=false]').waitFor();
	await site.picture(page, 'from-post-embedded');
});

it("previews the lesson from the post's folder", async () => {
	const preview = spawn(process.execPath, [COMMAND, 'lesson', 'preview', 'lessons/my-post', '--port', '0'], {
		cwd: root
	});
	onTestFinished(() => void preview.kill());
	const printed = String(await Promise.race([once(preview.stdout, 'data'), once(preview.stderr, 'data')]));
	expect(printed).toMatch(/^http:\/\/127\.0\.0\.1:/);
	const page = await site.browser.newPage({ locale: 'zh-CN' });
	await page.goto(printed.split('\n')[0]!);
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Build');
});

it("shows a Hugo post's picture, and its first step can be solved", async () => {
	const name = 'hugo';
	const out = join(root, name);
	await swarmlab('lesson', 'from', join(POSTS, `${name}.md`), '--out', out, '--seeds', '1');
	await swarmlab('site', out, '--out', join(root, 'public', name));
	const page = await site.open(`${name}/${name}.html`, { locale: 'zh-CN' });
	await expect
		.poll(() =>
			page.locator('#lesson img').evaluateAll((all: HTMLImageElement[]) => all.map((one) => one.naturalWidth))
		)
		.toEqual([32]);
	await site.picture(page, `from-post-${name}`);
	const { lesson } = readLessons([out]).lessons[0]!;
	const learner = new Learner(page, expect);
	await learner.hurry(8, '100×');
	await learner.pause();
	const step = lesson.steps[0]!;
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe(step.title);
	await solve(learner, lesson, step);
	const reached = async (): Promise<unknown[]> => (await learner.goals()).filter((goal) => goal.reached);
	await learner.until(() => expect.poll(reached).toHaveLength(checksOf(step).length));
});
