// Tests that the links, posts and storage of version 1.7.0 still open with the same meaning.
import { existsSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { filesIn } from '../../../src/site/file-list.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { serveStatic } from '../../support/static-site.ts';
import { EXPECTED, LINKS, readFixture } from '../../stored/fixtures-1.7.0.ts';
import { useSite } from '../support/site.ts';
import { expectWorld } from './expect-world.ts';

const site = useSite().withoutMotion();
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
let host: Awaited<ReturnType<typeof serveStatic>>;
beforeAll(async () => void (host = await serveStatic(folder)));
afterAll(() => {
	host.close();
	rmSync(folder, { recursive: true });
});

/** Puts a page of the fixtures on the blog, and returns its address. */
function publish(path: string, swarmlabAddress: string): string {
	mkdirSync(join(folder, path, '..'), { recursive: true });
	writeFileSync(join(folder, path), readFixture(path).replace('https://swarmlab.example', swarmlabAddress));
	return `${host.origin}/${path}`;
}

it("a post's link has its machines, service and file", async () => {
	await expectWorld(await site.open(LINKS.session), EXPECTED.session.probes);
});

it("a series goes on with the reader's stored cluster, on the small copy for posts", async () => {
	const copy = join(folder, 'lab');
	expect(await swarmlab('site', '--posts', '--out', copy)).toMatchObject({ code: 0 });
	expect(EXPECTED.posts.files.filter((name) => !existsSync(join(copy, name)))).toEqual([]);
	expect(filesIn(copy).reduce((sum, name) => sum + statSync(join(copy, name)).size, 0)).toBeLessThan(
		EXPECTED.posts.maxBytes
	);

	const page = await site.browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
	await page.goto(publish('series/part-2.html', `http://localhost:${new URL(host.origin).port}/lab`));
	await page.locator(`a[href="${EXPECTED.series.first}"]`).first().waitFor();
	const stored = JSON.parse(readFixture('storage/series.json')) as { localStorage: Record<string, string> };
	await page.evaluate((entries) => void Object.assign(localStorage, entries), stored.localStorage);
	await page.reload();
	for (const [i, probes] of EXPECTED.series.buttons['part-2.html'].entries()) {
		const bar = page.locator('swarm-lab-run').nth(i);
		await bar.locator('.run').click();
		await expect.poll(() => bar.locator('.status').textContent()).toMatch(/^Ran/);
		await expectWorld(page, probes);
	}
	await expectWorld(page, EXPECTED.series.stored);
});

it.each(['watch', 'watchStep'] as const)('the address %s runs commands without a click', async (name) => {
	const page = await site.open(LINKS[name]);
	await page.evaluate(() => window.swarmlab.speed(10));
	await expect.poll(() => page.evaluate(() => window.swarmlab.snapshot())).toMatchObject(EXPECTED.watch[name]);
});

it('<swarm-lab watch> plays its lesson', async () => {
	const page = await site.browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
	await page.goto(publish('host/watch.html', site.origin));
	await page.frameLocator('iframe').locator('[data-watch]').waitFor();
});
