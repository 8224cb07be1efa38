// Tests that the labs in blog posts for earlier versions still work. The blog has another origin, and the site sends no CORS
// headers.
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright';
import { expect, it, onTestFinished } from 'vitest';
import { filesIn } from '../../../src/site/file-list.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { expectNoOtherKeys } from '../../stored/expectations.ts';
import { casesOf, Release } from '../../stored/releases.ts';
import { summaryOf, type Probe, type Summary } from '../../stored/summary.ts';
import { serveStatic } from '../../support/static-site.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { useSite } from '../support/site.ts';
import { expectWorld } from './expect-world.ts';
import { withStorage } from './stored-storage.ts';

const site = useSite().withoutMotion();

/** Serves a post at every path of a blog, and returns the blog's origin. */
async function publish(html: string, lab = site.origin): Promise<string> {
	const post = html.replace('https://swarmlab.example', lab);
	const blog = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(post));
	onTestFinished(() => void blog.close());
	await once(blog.listen(0, '127.0.0.1'), 'listening');
	return `http://127.0.0.1:${(blog.address() as AddressInfo).port}`;
}

async function visit(address: string, options: BrowserContextOptions = {}): Promise<Page> {
	const page = await site.browser.newPage({ locale: 'en-US', ...options });
	page.on('pageerror', (error) => site.complaints.push(`thrown: ${String(error)}`));
	await page.goto(address);
	await page.waitForFunction(() => customElements.get('swarm-lab'));
	return page;
}

/** A post, and what happens in it, in the order of these fields. */
interface Embed {
	/** The post's file, or its markup. */
	page?: string;
	html?: string;
	/** Its address on the blog, and the dump of the blog's localStorage. */
	address?: string;
	storage?: string;
	/** If set, the lab comes from `swarmlab site --posts`, which has to write these files, and less than `maxBytes` in all. */
	smallCopy?: { files: string[]; maxBytes: number };
	/** A selector for something that the post shows. */
	inPost?: string;
	/** The post's Run buttons from top to bottom. `status` is part of the text beside one that doesn't succeed. */
	buttons?: { status?: string; probes?: Probe[] }[];
	probes?: Probe[];
	/** Selectors for something that the lab shows, and for something that it then lacks. */
	inLab?: string;
	notInLab?: string;
}

/** Serves the small copy for posts from a subfolder, and returns its address. */
async function serveSmallCopy({ files, maxBytes }: NonNullable<Embed['smallCopy']>): Promise<string> {
	const folder = temporaryFolder();
	const copy = join(folder, 'lab');
	expect(await swarmlab('site', '--posts', '--out', copy)).toMatchObject({ code: 0 });
	expect(filesIn(copy)).toEqual(expect.arrayContaining(files));
	expect(filesIn(copy).reduce((sum, name) => sum + statSync(join(copy, name)).size, 0)).toBeLessThan(maxBytes);
	const host = await serveStatic(folder);
	onTestFinished(() => host.close());
	return `http://localhost:${new URL(host.origin).port}/lab`;
}

async function pressButtons(page: Page, buttons: NonNullable<Embed['buttons']>): Promise<void> {
	const bars = page.locator('swarm-lab-run');
	await expect.poll(() => bars.count()).toBe(buttons.length);
	// Sort the button bars by their position on the page, because Playwright lists elements in shadow roots last.
	const tops = await bars.evaluateAll((all) => all.map((bar) => bar.getBoundingClientRect().top));
	const order = [...tops.keys()].sort((a, b) => tops[a]! - tops[b]!);
	for (const [i, { status = /^(Ran|Saved)/, probes }] of buttons.entries()) {
		const bar = bars.nth(order[i]!);
		await bar.locator('.run').click();
		await expect.poll(() => bar.locator('.status').textContent()).toMatch(status);
		await expectWorld(page, probes);
	}
}

it.each(casesOf<Embed>('embeds'))('%s', async (_, { release, expected }) => {
	const {
		page: file,
		html,
		address = '/',
		storage,
		smallCopy,
		inPost,
		buttons,
		probes,
		inLab,
		notInLab,
		...rest
	} = expected;
	expectNoOtherKeys(rest);
	const blog = await publish(html ?? release.read(file!), smallCopy && (await serveSmallCopy(smallCopy)));
	const page = await visit(blog + address, storage ? withStorage(blog, release, storage) : {});
	if (inPost) await page.locator(inPost).first().waitFor();
	if (buttons) await pressButtons(page, buttons);
	await expectWorld(page, probes);
	const lab = page.frameLocator('iframe');
	if (inLab) await lab.locator(inLab).first().waitFor({ state: 'attached' });
	if (notInLab) expect(await lab.locator(notInLab).count()).toBe(0);
});

it("a post's figures play, and send the same events", async () => {
	const post = new Release('0.3.0-9d972808').read('posts/post.html');
	const page = await visit(await publish(post), { viewport: { width: 1024, height: 2400 } });
	await page.evaluate("document.querySelector('#quorum').ready");
	await page.locator('#quorum iframe').contentFrame().getByRole('slider').first().press('End');
	await expect
		.poll(() => page.evaluate('Object.keys(heard.quorum ?? {}).sort()'))
		.toEqual(['ready', 'resize', 'result']);
	await expect.poll(() => page.evaluate('heard.mistake?.error?.message')).toContain('view');

	const own = page.locator('#own iframe').contentFrame();
	const result = (): Promise<unknown> => page.evaluate('heard.own?.result');
	await expect.poll(result).toMatchObject({ result: '2 of 2 httpd, 2 nodes, 0 cut', isReached: false });
	await own.getByRole('slider', { name: 'Workers' }).press('End');
	await expect.poll(result).toMatchObject({ result: '2 of 2 httpd, 3 nodes, 0 cut', isReached: false });
	await own.getByRole('button', { name: 'Cut the power' }).click();
	await expect.poll(result).toMatchObject({ result: '2 of 2 httpd, 3 nodes, 1 cut', isReached: true });
});

it("a post's labs keep their attributes, methods and events", async () => {
	const release = new Release('0.2.0');
	const post = release
		.read('posts/host.html')
		.replaceAll('%SITE%', `${site.origin}/`)
		.replace('%SESSION%', release.link('session').replace('#/session/', ''))
		.replace('%LESSON_SESSION%', release.link('lessonSession').replace('#/session/', ''));
	const page = await visit(await publish(post), { viewport: { width: 1440, height: 900 } });
	const call = async (lab: string, method: string, ...given: unknown[]): Promise<unknown> => {
		await page.locator(`#${lab}`).scrollIntoViewIfNeeded();
		return page.evaluate(
			([id, name, args]) => {
				const element = document.getElementById(id)!;
				return (Reflect.get(element, name) as (...args: unknown[]) => unknown).apply(element, args);
			},
			[lab, method, given] as const
		);
	};
	const cluster = async (lab: string): Promise<Summary> => summaryOf(await call(lab, 'snapshot'));
	const heard = (lab: string, name: string): Promise<unknown[]> =>
		page.evaluate(
			([id, event]) =>
				(Reflect.get(window, 'heard') as { lab: string; name: string; detail: unknown }[])
					.filter((one) => one.lab === id && one.name === event)
					.map(({ detail }) => detail),
			[lab, name]
		);

	await expect.poll(() => heard('frame', 'hello')).toContainEqual({ type: 'swarm-lab:hello', v: 1 });
	await expect.poll(() => heard('lesson', 'ready')).toMatchObject([{ lesson: 'first-swarm', steps: ['init', 'join'] }]);
	expect(await call('lesson', 'run', 'docker swarm init')).toMatchObject({ code: 0 });
	await expect.poll(() => heard('lesson', 'check')).toMatchObject([{ step: 'init', passed: true }]);
	await call('lesson', 'goto', 'join');
	await expect.poll(() => heard('lesson', 'step')).toContainEqual({ lesson: 'first-swarm', step: 'join' });
	const { stdout } = (await call('lesson', 'run', 'docker swarm join-token worker | grep -o "docker swarm.*"')) as {
		stdout: string;
	};
	for (const node of ['wrk1', 'wrk2']) await call('lesson', 'run', stdout.trim(), { node });
	await expect.poll(() => heard('lesson', 'complete')).toEqual([{ lesson: 'first-swarm' }]);
	expect(await heard('lesson', 'event')).not.toEqual([]);
	expect(await call('lesson', 'share')).toContain(`${site.origin}/#/session/1/`);
	await call('lesson', 'reset');
	expect((await cluster('lesson')).nodes).toEqual({});

	await call('cluster', 'run', 'echo s | docker secret create synced -', { node: 'manager1' });
	await expect.poll(async () => (await cluster('twin')).secrets).toEqual(['synced']);

	await expect
		.poll(() => cluster('state'))
		.toMatchObject({ services: { api: 'httpd 2/2', web: 'nginx 3/3 :8080' }, secrets: ['pw'] });
	expect(Object.keys((await cluster('earlier')).nodes).sort()).toEqual(['mgr1', 'wrk1', 'wrk2']);

	await expect.poll(async () => (await cluster('block')).secrets).toEqual(['from-block']);
	const isUp = async (): Promise<unknown> =>
		((await call('block', 'snapshot')) as { machines: Record<string, { up: boolean }> }).machines['mgr1']!.up;
	await call('block', 'fault', 'power off mgr1');
	await expect.poll(isUp).toBe(false);
	await call('block', 'seek', -1);
	await call('block', 'seek');
	await call('block', 'undo');
	await expect.poll(isUp).toBe(true);
});
