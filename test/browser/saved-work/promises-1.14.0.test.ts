// Tests that the class, the post and the incident of version 1.14.0 still open with the same meaning.
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { expect, it, onTestFinished } from 'vitest';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { startClass } from '../../cli/class/running.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { serveStatic } from '../../support/static-site.ts';
import { EXPECTED, fixture, readFixture } from '../../stored/fixtures-1.14.0.ts';
import { copyClass, grade, marksIn } from '../../stored/stored-class.ts';
import { press, says } from '../class/room.ts';
import { textOf, useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS } from '../support/waits.ts';
import { expectWorld } from './expect-world.ts';
import { incident as en } from '../../../src/languages/en/incident.ts';
import { page as enPage } from '../../../src/languages/en/page.ts';

const site = useSite().withoutMotion();

async function newPage(): Promise<Page> {
	const context = await site.browser.newContext({ locale: 'en-US', reducedMotion: 'reduce', serviceWorkers: 'block' });
	onTestFinished(() => context.close());
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	return context.newPage();
}

async function restoreDatabase(page: Page): Promise<void> {
	const { indexedDB: stored } = JSON.parse(readFixture('storage/class-database.json')) as {
		indexedDB: Record<string, { version: number; stores: Record<string, { keyPath: string; rows: unknown[] }> }>;
	};
	await page.evaluate(async (databases) => {
		for (const [name, { version, stores }] of Object.entries(databases)) {
			const request = indexedDB.open(name, version);
			request.onupgradeneeded = () => {
				for (const [id, { keyPath, rows }] of Object.entries(stores)) {
					const store = request.result.createObjectStore(id, { keyPath });
					for (const row of rows) store.put(row);
				}
			};
			await new Promise((resolve) => (request.onsuccess = resolve));
			request.result.close();
		}
	}, stored);
}

it("a renamed class has its table, and gets the mark from the teacher's browser, which another class doesn't", async () => {
	const { ended, marks, note, onlyOnRoster, withDatabase } = EXPECTED.class5;
	const path = copyClass(fixture('class-5'));
	const { secret } = JSON.parse(readFileSync(path, 'utf8').split('\n')[0]!) as { secret: string };
	const page = await newPage();

	const otherPath = join(path, '../other.jsonl');
	const other = await startClass('--file', otherPath);
	onTestFinished(() => other.stop());
	await page.goto(other.link);
	await restoreDatabase(page);
	await page.goto('about:blank');
	await page.goto(other.teacher);
	await press(page, t.names.title);
	await page.getByLabel(t.names.inFile).fill('Learner Z');
	await expect.poll(() => readFileSync(otherPath, 'utf8')).toContain('Learner Z');
	expect(readFileSync(otherPath, 'utf8')).not.toContain('decision');
	await page.goto('about:blank');
	await other.stop();

	const server = await startClass('--file', path, '--port', other.port, '--name', 'Class C');
	onTestFinished(() => server.stop());
	expect(server.secret).toBe(secret);
	await page.goto(server.teacher);
	await page.getByLabel(t.homework.marksFor).selectOption({ label: ended });
	await says(page, '#statuses', `${t.marks.statuses.graded} 3`);
	await says(page, '#attendance', onlyOnRoster);
	const [download] = await Promise.all([page.waitForEvent('download'), press(page, t.saveCsv)]);
	const onPage = marksIn(await textOf(download));
	expect(onPage).toMatchObject({ ...marks, ...withDatabase });
	expect(onPage['Learner A']!['changes']).toContain(note);
	await expect.poll(() => readFileSync(path, 'utf8')).toContain('"points":11,');
	expect((await grade(path, '--assignment', ended)).marks).toEqual(onPage);
});

it("a post goes on with the reader's cluster, also behind a tracker, and another post at its path starts anew", async () => {
	const blog = createServer(({ url = '' }, response) => {
		const post = readFixture(url.includes('slug=b') ? 'posts/b.html' : 'posts/a.html');
		response.writeHead(200, { 'content-type': 'text/html' }).end(post.replace('https://swarmlab.example', site.origin));
	}).listen(0, '127.0.0.1');
	onTestFinished(() => void blog.close());
	await once(blog, 'listening');
	const origin = `http://127.0.0.1:${(blog.address() as AddressInfo).port}`;
	const stored = JSON.parse(readFixture('storage/post.json')) as { localStorage: Record<string, string> };
	const page = await newPage();
	const visits = [
		['slug=a&utm_source=newsletter', EXPECTED.post.own],
		['slug=b', EXPECTED.post.other]
	] as const;
	for (const [query, probes] of visits) {
		await page.goto(`${origin}/`);
		await page.evaluate((entries) => void Object.assign(localStorage, entries), stored.localStorage);
		await page.goto(`${origin}/posts/view?${query}`);
		await page.locator('swarm-lab-run .run').first().waitFor();
		await expectWorld(page, probes);
	}
});

it("the debrief doesn't show the commands of a `staged` cause", async () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	expect(await swarmlab('site', fixture('lessons'), '--out', folder)).toMatchObject({ code: 0 });
	const host = await serveStatic(folder);
	onTestFinished(() => host.close());
	const page = await newPage();
	await page.goto(`${host.origin}/#/lesson/${EXPECTED.course.incident}`);
	await press(page, enPage.step.stuck.title);
	await page.getByRole('menuitem', { name: en.giveUp }).click();
	await says(page, '#lesson', EXPECTED.incident.debrief);
	expect(await page.locator('#lesson').textContent()).not.toContain(EXPECTED.incident.staged);
});
