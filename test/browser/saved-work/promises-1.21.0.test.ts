// Tests that the links, posts and lessons of version 1.21.0 still open with the same meaning.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { swarmlab } from '../../cli/swarmlab.ts';
import { serveStatic } from '../../support/static-site.ts';
import { EXPECTED, fixture, LINKS, readFixture } from '../../stored/fixtures-1.21.0.ts';
import { says } from '../class/room.ts';
import { useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS, waitForPage } from '../support/waits.ts';
import { expectWorld } from './expect-world.ts';

const site = useSite().withoutMotion();
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
let host: Awaited<ReturnType<typeof serveStatic>>;
beforeAll(async () => void (host = await serveStatic(folder)));
afterAll(() => {
	host.close();
	rmSync(folder, { recursive: true });
});

const SCALE_BUTTONS = '[data-control^=scale]';

async function newPage(): Promise<Page> {
	const context = await site.browser.newContext({ locale: 'en-US', reducedMotion: 'reduce', serviceWorkers: 'block' });
	onTestFinished(() => context.close());
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	return context.newPage();
}

async function openPost(name: string): Promise<Page> {
	writeFileSync(join(folder, name), readFixture(`posts/${name}`).replace('https://swarmlab.example', site.origin));
	const page = await newPage();
	await page.goto(`${host.origin}/${name}`);
	return page;
}

it("a session's link keeps its connections, and a lesson's link has its services", async () => {
	const { path, requestsPerReplica } = EXPECTED.connections;
	const counts = `docker service logs web 2>&1 | grep -F 'GET ${path}' | cut -d. -f2 | sort | uniq -c | awk '{print $1}' | sort`;
	await expectWorld(await site.open(LINKS.sandbox), [['mgr1', counts, requestsPerReplica.join('\n')]]);
	const { services } = EXPECTED.lessonLink;
	const page = await site.open(LINKS.lesson);
	await expectWorld(page, [['mgr1', 'docker service ls --format {{.Name}}', services.join('\n')]]);
});

it('an embedded step starts by itself after the earlier ones, and has no Next', async () => {
	const { replicas, managers } = EXPECTED.oneStep;
	const page = await openPost('one-step.html');
	await expectWorld(page, [
		['mgr1', 'docker service inspect web -f {{.Spec.Mode.Replicated.Replicas}}', String(replicas)],
		['mgr1', 'docker node ls -q -f role=manager | wc -l', String(managers)]
	]);
	expect(await page.frameLocator('iframe').getByRole('button', { name: /^Next/ }).count()).toBe(0);
});

it.each([
	['with-commands.html', true],
	['without-commands.html', false]
])('the diagram in %s has its +: %s', async (name, hasButtons) => {
	const page = await openPost(name);
	await expectWorld(page, [['mgr1', 'docker service create -d --name web nginx >/dev/null; echo $?', '0']]);
	const frame = page.frameLocator('iframe');
	await frame.locator('#diagram svg').getByText('web.1').first().waitFor();
	await expect.poll(async () => (await frame.locator(SCALE_BUTTONS).count()) > 0).toBe(hasButtons);
});

it(
	'the lessons keep their invariant, their side trip, their controls and their connections',
	{ tags: 'full' },
	async () => {
		const { always, broken, afterSideTrip, reloads } = EXPECTED.lessons;
		expect(await swarmlab('site', fixture('lessons'), '--out', join(folder, 'course'))).toMatchObject({ code: 0 });
		const page = await newPage();
		const open = async (route: string): Promise<void> => {
			await page.goto('about:blank');
			await page.goto(`${host.origin}/course/index.html#/lesson/${route}`);
			await waitForPage(page);
			await page.evaluate(() => window.swarmlab.speed(25));
		};
		const run = (line: string): Promise<unknown> => page.evaluate((text) => window.swarmlab.run(text), line);
		const next = page.locator('#lesson footer .next.primary');

		await open('stays-true/keep');
		await says(page, '#lesson', always);
		await run('docker service rm web');
		await says(page, '#lesson', broken);

		await open('side-trip/create');
		await run('docker service create --name web nginx');
		await next.click();
		await page.waitForURL(new RegExp(`${afterSideTrip}$`));
		await page.locator(SCALE_BUTTONS).first().waitFor();
		await run('docker service scale web=2');
		await next.click();
		await page.waitForURL(/without-controls$/);
		await expect.poll(() => page.locator(SCALE_BUTTONS).count()).toBe(0);

		for (const [lesson, counts] of Object.entries(reloads)) {
			await open(`${lesson}/reload`);
			// At a higher speed, a kept connection can time out between two loads.
			await page.evaluate(() => window.swarmlab.speed(1));
			await page.getByRole('tab', { name: 'Browser' }).click();
			const address = page.locator('input[inputmode=url]');
			const requests = "docker service logs web 2>&1 | grep -F 'GET /?one' | cut -d. -f2";
			for (let loads = 1; loads <= 4; loads++) {
				await address.fill('mgr1:8080/?one');
				await address.press('Enter');
				await expectWorld(page, [['mgr1', `${requests} | wc -l`, String(loads)]]);
			}
			await expectWorld(page, [['mgr1', `${requests} | sort | uniq -c | awk '{print $1}'`, counts.join('\n')]]);
		}
	}
);
