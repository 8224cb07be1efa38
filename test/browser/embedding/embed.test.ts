// Tests lessons embedded in a blog post with another origin, a strict Content Security Policy, long text and a light serif
// theme. A lab must not disturb the post's layout, scrolling, focus or storage.
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser, Frame, Page } from 'playwright';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { NONCE, serveBlog, serveLab, type Served } from '../blog/blog.ts';
import { startFirefox } from '../engines/firefox.ts';
import type { Visitor } from '../engines/visitor.ts';
import { axe, DIST, isComplaint, OUTPUT, picture } from '../support/site.ts';
import { waitForMachines, throttled } from '../support/waits.ts';
import { browsers } from '../engines/browsers.ts';
import { connectToChromium } from '../support/shared-browser.ts';

const SCRIPT = '<script async src="LAB/embed.js"></script>';
const POSTS = {
	one: `${SCRIPT}<swarm-lab lesson="access-mesh"></swarm-lab>`,
	three: `${SCRIPT}<swarm-lab lesson="access-mesh"></swarm-lab>
		<p>Raft needs a majority, which you can try on this one:</p>
		<swarm-lab lesson="deep-dive-managers" view="diagram" panels="raft" theme="dark"></swarm-lab>
		<p>And here are some machines without a lesson:</p>
		<swarm-lab cluster="1m1w" lang="zh-CN" height="600"></swarm-lab>`,
	code: `${SCRIPT}<pre><code>$ docker node ls<br>ID   HOSTNAME   STATUS<br>root@manager1:~# docker service create --detach \\
    --name web nginx</code></pre><p><swarm-lab cluster="1m1w" for="prev"></swarm-lab></p>
		<p>No code follows.</p><swarm-lab id="lost" for="prev"></swarm-lab>`,
	terminals: `${SCRIPT}<swarm-lab cluster="3m2w" for="prev" nodes="manager2">
			<pre><code class="language-console">$ docker node ls</code></pre>
		</swarm-lab>
		<swarm-lab cluster="1m1w" nodes="wrk1, mgr9"></swarm-lab>`,
	synced: `${SCRIPT}<swarm-lab cluster="1m1w" view="terminal" sync="a"></swarm-lab>
		<swarm-lab cluster="1m1w" view="diagram" sync="a"></swarm-lab>`,
	pinned: `<script async src="LAB/v1/embed.js"></script><swarm-lab lesson="first-swarm"></swarm-lab>`,
	frame: `<iframe src="LAB/embed.html?lesson=first-swarm" title="Lab" width="100%" height="520"></iframe>`,
	sandboxed: `<iframe sandbox="allow-scripts" src="LAB/embed.html?lesson=first-swarm&loading=eager" title="Lab" width="100%" height="520"></iframe>`,
	inline: `<script async nonce="${NONCE}" src="LAB/embed.js"></script><swarm-lab lesson="access-mesh" isolation="inline"></swarm-lab>`,
	progress: `${SCRIPT}<swarm-lab lesson="first-swarm" step="init" progress controls="share"></swarm-lab>`,
	options: `${SCRIPT}<swarm-lab lesson="access-mesh" steps="bridge..publish" view="terminal" controls="reset" readonly></swarm-lab>
		<swarm-lab cluster="2m1w" panels="raft" aspect="2/1" loading="visible"></swarm-lab>`,
	elsewhere: `${SCRIPT}<swarm-lab lesson="LAB/own/en.md"></swarm-lab>`,
	eager: `${SCRIPT}${'<p>Some more text.</p>'.repeat(40)}<swarm-lab lesson="first-swarm" loading="eager"></swarm-lab>
		<swarm-lab cluster="3m9w" loading="eager"></swarm-lab>`,
	puzzle: `${SCRIPT}<swarm-lab lesson="swarm-replicas" step="constraints" loading="eager"></swarm-lab>`,
	storage: '<iframe src="LAB/storage.html" title="Storage"></iframe>'
};

const OWN_LESSON = `---
format: 1
title: A lesson of my own
summary: It's next to the blog.
source: https://example.org/
cluster: { managers: 1, workers: 0 }
---

## Look around {#look}

\`\`\`console
mgr1$ hostname
\`\`\`
`;
/** A page that reports whether a cross-site frame can use storage. */
const STORAGE = `<!doctype html><script>
	let can = true;
	try { localStorage.setItem('a', 'b'); } catch { can = false; }
	parent.postMessage({ type: 'storage', can }, '*');
</script>`;

/** The methods of <swarm-lab> that these tests use. */
interface Lab extends HTMLElement {
	ready: Promise<void>;
	run(command: string, options?: { node?: string }): Promise<{ code: number; stdout: string }>;
	undo(): Promise<boolean>;
	seek(by?: number): Promise<void>;
}

let folder: string;
let lab: Served;
let blog: Served;
let browser: Browser;
let page: Page;
beforeAll(async () => {
	// Serve two copies of the site, like a host that keeps an older version in /v1.
	folder = mkdtempSync(join(tmpdir(), 'swarmlab-embed-'));
	for (const copy of [folder, join(folder, 'v1')])
		cpSync(DIST, copy, { recursive: true, filter: (path) => !path.endsWith('.map') });
	mkdirSync(join(folder, 'own'));
	writeFileSync(join(folder, 'own/en.md'), OWN_LESSON);
	writeFileSync(join(folder, 'storage.html'), STORAGE);
	lab = await serveLab(folder);
	blog = await serveBlog(lab.origin, POSTS);
	browser = throttled(await connectToChromium('reduce'));
});
afterEach(async () => {
	for (const context of browser.contexts()) await context.close();
});
afterAll(async () => {
	await browser.close();
	blog.close();
	lab.close();
	rmSync(folder, { recursive: true });
});

let foreign: string[] = [];
let complaints: string[] = [];

async function openPost(post: keyof typeof POSTS): Promise<Page> {
	const context = await browser.newContext({ viewport: { width: 1024, height: 800 }, locale: 'en-US' });
	foreign = [];
	complaints = [];
	lab.requested.length = 0;
	context.on('request', (request) => {
		const { origin, protocol } = new URL(request.url());
		if (protocol !== 'blob:' && protocol !== 'data:' && ![blog.origin, lab.origin].includes(origin))
			foreign.push(request.url());
	});
	page = await context.newPage();
	page.on('console', (message) => {
		if (isComplaint(message)) complaints.push(message.text());
	});
	await page.addInitScript(() => {
		const shifts: number[] = [];
		Object.assign(window, { shifts });
		new PerformanceObserver((list) => {
			for (const entry of list.getEntries()) shifts.push((entry as unknown as { value: number }).value);
		}).observe({ type: 'layout-shift', buffered: true });
	});
	await page.goto(`${blog.origin}/${post}`);
	return page;
}

/** Waits until the nth running lab's machines are ready, and returns its frame. */
async function frameOf(index = 0): Promise<Frame> {
	const element = await page.locator('iframe').nth(index).elementHandle();
	const frame = (await element.contentFrame())!;
	await waitForMachines(frame);
	return frame;
}

const startButton = (index = 0) => page.locator('swarm-lab').nth(index).locator('button');
const clockOf = (frame: Frame): Promise<number> => frame.evaluate(() => window.swarmlab.now);

it("undoes only the reader's work, and takes it along to the full page, beside the session that's there", async () => {
	const output = async (where: Page | Frame, line: string): Promise<string> =>
		(await where.evaluate((text) => window.swarmlab.run(text), line)).stdout;
	await openPost('puzzle');
	const frame = await frameOf();
	const undo = (): Promise<boolean> => page.evaluate(() => document.querySelector<Lab>('swarm-lab')!.undo());
	expect(await undo()).toBe(false);
	await output(frame, 'touch undone');
	expect([await undo(), await undo()]).toEqual([true, false]);
	expect(await output(frame, 'docker service ls -q')).not.toBe('');

	const own = await page.context().newPage();
	await own.goto(`${lab.origin}/#/lesson/swarm-replicas`);
	await waitForMachines(own);
	await output(own, 'echo own > notes');
	await own.goto('about:blank');
	await output(frame, 'echo lab > notes');
	const opened = page.context().waitForEvent('page');
	await frame.getByRole('link', { name: 'Full page' }).first().click();
	const full = await opened;
	await full.waitForURL(`${lab.origin}/#/lesson/swarm-replicas/constraints`);
	const other = full.getByRole('button', { name: 'Open the other session' });
	await other.waitFor();
	await waitForMachines(full);
	expect(await output(full, 'cat notes')).toBe('lab\n');
	await other.click();
	await full.waitForURL((url) => /replicas\/(?!constraints)/.test(url.hash));
	expect(await output(full, 'cat notes')).toBe('own\n');
	await other.click();
	await full.waitForURL(/constraints/);
	expect(await output(full, 'cat notes')).toBe('lab\n');
	expect(complaints).toEqual([]);
});

describe("a lab that hasn't been started", () => {
	it('is a small preview with a diagram of the lesson, and nothing runs', async () => {
		await openPost('three');
		await startButton(2).waitFor();
		const pictures = page.locator('swarm-lab .picture > svg:visible');
		await expect.poll(() => pictures.count()).toBe(2);
		expect(await pictures.allTextContents()).toEqual([
			expect.stringContaining('curl'),
			expect.stringMatching(/You split the network.*Side A ↑, side B ↓.*Side A: 2/)
		]);
		expect(await page.locator('swarm-lab .nodes .node').count()).toBe(2);
		expect(await page.locator('iframe').count()).toBe(0);
		expect([...lab.requested].sort()).toEqual([
			'/embed.js',
			'/embed/_sandbox.js',
			'/embed/access-mesh.js',
			'/embed/deep-dive-managers.js'
		]);
		expect(readFileSync(join(DIST, 'embed.js')).length).toBeLessThanOrEqual(10_000);
		// A lab inherits the surrounding language and theme, unless its attributes override them.
		expect(await startButton(0).textContent()).toBe('Start the lab');
		expect(await startButton(2).textContent()).toBe('启动实验');
		const themes = await page
			.locator('swarm-lab .box')
			.evaluateAll((boxes) => boxes.map((box) => getComputedStyle(box).colorScheme));
		expect(themes).toEqual(['light', 'dark', 'light']);
		const heights = await page
			.locator('swarm-lab')
			.evaluateAll((labs) => labs.map((lab) => lab.getBoundingClientRect().height));
		expect(heights).toEqual([520, 520, 600]);
		await page.locator('swarm-lab').first().scrollIntoViewIfNeeded();
		await picture(page, 'embed preview');
		expect(complaints).toEqual([]);
	});
});

describe('a running lesson', () => {
	it("doesn't disturb the post's layout, scrolling, focus or storage", async () => {
		await openPost('one');
		const height = await page.evaluate(() => document.documentElement.scrollHeight);
		await startButton().click();
		const frame = await frameOf();
		await frame.waitForSelector('.xterm-rows');

		// Starting the lab causes no layout shift.
		expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(height);
		expect(await page.evaluate(() => (window as unknown as { shifts: number[] }).shifts)).toEqual([]);

		// The step, a diagram and a terminal are there, and nothing is cut off at the sides.
		for (const part of ['#lesson .prose >> nth=0', '#lesson .goals', '#diagram', '#terminal'])
			expect(await frame.locator(part).isVisible(), part).toBe(true);
		expect(await frame.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);

		// The mouse wheel scrolls the blog post, unless the terminal has the focus and can scroll.
		const terminal = (await frame.locator('.xterm-screen').first().boundingBox())!;
		await page.mouse.move(terminal.x + 200, terminal.y + 60);
		const scrolled = (): Promise<number> => page.evaluate(() => scrollY);
		const before = await scrolled();
		await page.mouse.wheel(0, 60);
		await expect.poll(scrolled).toBe(before + 60);
		await frame.locator('.xterm-screen').first().click();
		await page.keyboard.type('echo $((6000 + 543))\n');
		await expect.poll(() => frame.locator('#spoken').textContent()).toContain('6543');
		await page.keyboard.type('seq 200\n');
		await expect.poll(() => frame.evaluate(() => window.swarmlab.screen())).toContain('200\nroot@manager');
		await page.mouse.wheel(0, -120);
		await expect.poll(() => frame.locator('.xterm-rows').first().textContent()).not.toContain('root@manager');
		expect(await scrolled()).toBe(before + 60);

		await picture(page, 'embed running');

		// After pressing Esc twice, Tab moves the focus out of the terminal, and eventually out of the frame.
		await page.keyboard.press('Escape');
		await page.keyboard.press('Escape');
		const isOutside = (): Promise<boolean> => page.evaluate(() => document.activeElement?.id === 'after');
		for (let presses = 0; presses < 20 && !(await isOutside()); presses++) await page.keyboard.press('Tab');
		expect(await isOutside()).toBe(true);

		// The lab stores nothing, and contacts no third party.
		expect(await page.context().cookies()).toEqual([]);
		expect((await page.context().storageState()).origins).toEqual([]);
		expect(foreign).toEqual([]);
		expect(complaints).toEqual([]);
	});

	it.each([
		['wide', 720, '&lang=en&theme=light'],
		['narrow', 390, '&lang=zh-CN&theme=dark&view=lesson']
	])('is accessible, %s', async (name, width, look) => {
		const context = await browser.newContext({ viewport: { width, height: 520 } });
		page = await context.newPage();
		await page.goto(`${lab.origin}/embed-live.html?lesson=deep-dive-scale${look}`);
		await page.waitForFunction(() => 'swarmlab' in window);
		await page.evaluate(() => window.swarmlab.ready);
		await page.waitForSelector(width < 640 ? '.scroll' : '#diagram svg');
		await picture(page, `embed ${name}`);
		expect(await axe(page)).toEqual([]);
		expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
	});

	it("shows the lesson's text, its goals and all of a question's answers at every size", async () => {
		const context = await browser.newContext({ viewport: { width: 720, height: 520 }, locale: 'en-US' });
		page = await context.newPage();
		await page.goto(`${lab.origin}/embed-live.html?lesson=first-swarm`);
		await waitForMachines(page.mainFrame());
		const sizes = [
			{ width: 720, height: 520 },
			{ width: 480, height: 520 },
			{ width: 390, height: 520 },
			{ width: 720, height: 300 }
		];
		/** Returns true if the element is neither covered nor clipped. */
		const isWhole = (selector: string): Promise<boolean> =>
			page
				.locator(selector)
				.first()
				.evaluate((element) => {
					const { left, top, bottom } = element.getBoundingClientRect();
					return [top + 3, bottom - 3].every((y) => element.contains(document.elementFromPoint(left + 12, y)));
				});
		const atEachSize = async (parts: string[], prepare?: () => Promise<void>): Promise<void> => {
			for (const size of sizes) {
				await page.setViewportSize(size);
				for (const part of parts)
					await expect
						.poll(async () => (await prepare?.(), isWhole(part)), {
							message: `${part} at ${size.width} × ${size.height}`
						})
						.toBe(true);
			}
		};
		await atEachSize(['#lesson h1', '#lesson .prose p', '#lesson :is(.goals, .goal-line):visible', '#lesson footer']);

		// A command's output appears in its card, and the diagram stays in view.
		await page.setViewportSize(sizes[2]!);
		await page.locator('#lesson .command .body').first().click();
		await expect.poll(() => page.locator('.command .result').textContent()).toContain('Swarm initialized');
		for (const part of ['#diagram', '#lesson .goal-line']) expect(await isWhole(part), part).toBe(true);

		await page.evaluate(() => window.swarmlab.goto(5));
		await atEachSize(['[data-question] h2', '[data-answers]'], () =>
			page.locator('[data-question]').evaluate((question) => question.scrollIntoView())
		);
		console.log(`${sizes.length} sizes of an embed`);
	});

	it("asks before Reset wipes the lab, and keeps the button's label in a narrow frame", async () => {
		const context = await browser.newContext({ viewport: { width: 390, height: 520 }, locale: 'en-US' });
		page = await context.newPage();
		await page.goto(`${lab.origin}/embed-live.html?cluster=1m1w`);
		await waitForMachines(page.mainFrame());
		const secrets = () => page.evaluate(async () => ((await window.swarmlab.snapshot()) as { secrets: [] }).secrets);
		await page.evaluate(() => window.swarmlab.run('echo x | docker secret create key -'));
		const reset = page.getByRole('button', { name: /^Reset|^Restart/ });
		expect(await reset.innerText()).toBe('Reset');

		await reset.click();
		await page.getByRole('dialog').waitFor();
		expect(await axe(page)).toEqual([]);
		await page.keyboard.press('Enter');
		await page.getByRole('dialog').waitFor({ state: 'detached' });
		expect(await secrets()).toEqual(['key']);
		await reset.click();
		await page.getByRole('dialog').getByRole('button', { name: 'Reset' }).click();
		await expect.poll(() => secrets().catch(() => undefined)).toEqual([]);
	});

	it('downloads about as much as its preview says', async () => {
		await openPost('one');
		const said = Number(/\d+/.exec((await page.locator('swarm-lab .start').textContent())!.split('Loads')[1]!)![0]);
		await startButton().click();
		const frame = await frameOf();
		await frame.waitForSelector('#diagram svg');
		// Run two commands, so that all downloads are counted: the second waits until the worker has finished preloading.
		for (let i = 0; i < 2; i++) await frame.evaluate(() => window.swarmlab.run('docker node ls'));
		const files = new Set(lab.requested.filter((path) => /^\/(assets|lessons)\//.test(path)));
		const sizes = [...files].map((path) => gzipSync(readFileSync(join(DIST, path))).length);
		const loaded = sizes.reduce((sum, size) => sum + size, 0) / 1000;
		expect(said / loaded, `it says ${said} kB and loads ${Math.round(loaded)} kB`).toBeGreaterThan(0.9);
		expect(said / loaded, `it says ${said} kB and loads ${Math.round(loaded)} kB`).toBeLessThan(1.1);
	});

	it('only runs while it can be seen, and never takes the focus by itself', async () => {
		await openPost('three');
		await startButton(0).waitFor();
		await page.locator('#after').focus();
		await page.evaluate(() => {
			for (const lab of document.querySelectorAll<HTMLElement & { start(): void }>('swarm-lab')) lab.start();
		});
		const frames = [await frameOf(0), await frameOf(1), await frameOf(2)];
		expect(await page.evaluate(() => document.activeElement?.id)).toBe('after');
		for (const shown of [0, 2]) {
			await page
				.locator('swarm-lab')
				.nth(shown)
				.evaluate((lab) => lab.scrollIntoView({ block: 'center' }));
			const hidden = frames[2 - shown]!;
			// The simulation has stopped once two readings of its clock are equal.
			await expect
				.poll(async () => {
					const earlier = await clockOf(hidden);
					const running = await clockOf(frames[shown]!);
					await expect.poll(() => clockOf(frames[shown]!)).toBeGreaterThan(running + 500);
					return (await clockOf(hidden)) - earlier;
				})
				.toBe(0);
		}
	});

	it('shows the terminals that the post names, and reports unknown names', async () => {
		await openPost('terminals');
		expect(await page.locator('pre').isVisible()).toBe(true);
		await startButton(0).click();
		const block = await frameOf(0);
		const tabs = async (frame: Frame): Promise<string[]> =>
			(await frame.locator('#terminal [data-machine]').allTextContents()).map((name) => name.trim());
		await expect.poll(() => tabs(block)).toEqual(['mgr2']);
		// The block's commands also run in the named terminal.
		await expect.poll(() => block.evaluate(() => window.swarmlab.screen('mgr2'))).toMatch(/docker node ls\n[^]*mgr3/);
		expect(await tabs(block)).toEqual(['mgr2']);
		const run = (node: string) =>
			page.evaluate((name) => (document.querySelector('swarm-lab') as Lab).run('hostname', { node: name }), node);
		expect(await run('worker2')).toMatchObject({ stdout: 'wrk2\n' });
		await expect(run('manager4')).rejects.toThrow("there's no machine called manager4");

		await startButton(1).click();
		const other = await frameOf(1);
		await expect.poll(() => tabs(other)).toEqual(['wrk1']);
		expect(await other.locator('.note').textContent()).toContain(
			"There's no machine called mgr9. This lab has mgr1, wrk1."
		);
	});

	it("runs a code block's commands, and lets the page's scripts run, undo and show an earlier moment", async () => {
		await openPost('code');
		await startButton().click();
		const frame = await frameOf();
		const services = async (): Promise<string> =>
			(await frame.evaluate(() => window.swarmlab.run('docker service ls'))).stdout;
		await expect.poll(services).toContain('nginx');
		const result = await page.evaluate(() =>
			(document.querySelector('swarm-lab') as Lab).run('hostname', { node: 'wrk1' })
		);
		expect(result).toMatchObject({ code: 0, stdout: 'wrk1\n' });
		expect(await page.locator('swarm-lab button:visible').count()).toBe(0);
		expect(await page.locator('#lost [role=status]').textContent()).toContain('found no code');

		const removed = await page.evaluate(async () => {
			const lab = document.querySelector('swarm-lab') as Lab;
			await lab.run('docker service rm web');
			return lab.run('docker service ls -q');
		});
		expect(removed).toMatchObject({ code: 0, stdout: '' });
		// Undo twice: first `service ls`, and then `service rm`.
		expect(await page.evaluate(() => (document.querySelector('swarm-lab') as Lab).undo())).toBe(true);
		expect(await page.evaluate(() => (document.querySelector('swarm-lab') as Lab).undo())).toBe(true);
		expect(await services()).toContain('nginx');

		const now = await clockOf(frame);
		const seek = (by?: number) => page.evaluate((by) => (document.querySelector('swarm-lab') as Lab).seek(by), by);
		await seek(-3);
		const then = await clockOf(frame);
		expect(then).toBeLessThan(now);
		// The lab keeps showing the past when the reader scrolls away and back.
		for (const selector of ['#after', 'swarm-lab']) {
			await page.locator(selector).first().scrollIntoViewIfNeeded();
			await frame.evaluate(() => window.swarmlab.snapshot());
		}
		expect(await clockOf(frame)).toBe(then);
		await seek();
		expect(await clockOf(frame)).toBeGreaterThanOrEqual(now);
		await expect.poll(() => clockOf(frame)).toBeGreaterThan(now + 500);
	});

	it('can share its cluster with another lab in the post', async () => {
		await openPost('synced');
		await startButton(0).click();
		const terminal = await frameOf(0);
		await terminal.evaluate(() => window.swarmlab.run('docker service create --detach --name early nginx'));
		await startButton(1).click();
		const diagram = await frameOf(1);
		// The second lab shows both earlier and new changes.
		await expect.poll(() => diagram.locator('[data-menu][data-service=early]').count()).toBe(1);
		await terminal.evaluate(() => window.swarmlab.run('docker service create --detach --name late nginx'));
		await expect.poll(() => diagram.locator('[data-menu][data-service=late]').count()).toBe(1);
		const { stdout } = await diagram.evaluate(() => window.swarmlab.run('docker service ls --format "{{.Name}}"'));
		expect(stdout).toBe('early\nlate\n');
	});

	/** Starts the lab, and records its progress events. */
	async function startAndListen(): Promise<{ frame: Frame; news: () => Promise<unknown[]> }> {
		await startButton().waitFor();
		await page.evaluate(() => {
			const news: unknown[] = [];
			Object.assign(window, { news });
			for (const type of ['step', 'check', 'complete'])
				document.querySelector('swarm-lab')!.addEventListener(`swarm:${type}`, (event) => {
					news.push({ type, ...(event as CustomEvent<object>).detail });
				});
		});
		await startButton().click();
		return {
			frame: await frameOf(),
			news: () => page.evaluate(() => (window as unknown as { news: unknown[] }).news)
		};
	}

	it('reports progress to the post and saves it for the next visit, if the author enables that', async () => {
		await openPost('progress');
		const { frame, news } = await startAndListen();
		await frame.evaluate(() => window.swarmlab.run('docker swarm init'));
		const about = { lesson: 'first-swarm', step: 'init' };
		await expect.poll(news).toMatchObject([
			{ type: 'step', ...about },
			{ type: 'check', ...about, passed: true, tries: 1, assisted: false },
			{ type: 'complete', lesson: 'first-swarm' }
		]);
		await page.reload();
		const again = await startAndListen();
		const { stdout } = await again.frame.evaluate(() => window.swarmlab.run('docker node ls -q'));
		expect(stdout).not.toBe('');
	});

	it("shows a warning for as long as the reader's progress doesn't fit into storage", async () => {
		await openPost('progress');
		await page.addInitScript(() => {
			const { setItem } = Storage.prototype as { setItem: (this: Storage, key: string, text: string) => void };
			Storage.prototype.setItem = function (key, text) {
				if (!('hasRoom' in window)) throw new DOMException('no room', 'QuotaExceededError');
				setItem.call(this, key, text);
			};
		});
		await page.reload();
		const { frame } = await startAndListen();
		await frame.evaluate(() => window.swarmlab.run('docker swarm init'));
		await frame.locator('.storage').getByRole('button', { name: 'Save recording' }).waitFor();
		await frame.evaluate(() => void Object.assign(window, { hasRoom: true }));
		await frame.locator('.storage').waitFor({ state: 'detached' });
	});

	it("doesn't report the reader's progress to the post by default", async () => {
		await openPost('one');
		const { frame, news } = await startAndListen();
		await frame.evaluate(() => window.swarmlab.speed(10));
		await frame.evaluate(() =>
			window.swarmlab.run(
				'docker node update --availability drain manager && docker service create --name web-server --replicas=2 httpd',
				{ node: 'manager' }
			)
		);
		await frame.locator('#lesson p.reached').waitFor();
		expect(await news()).toEqual([]);
		// All three machines and their tasks fit into the blog's column.
		const overflow = () => frame.locator('#diagram .focus').evaluate((box) => box.scrollHeight - box.clientHeight);
		await expect.poll(overflow).toBe(0);
	});

	it("offers a link to the reader's session, if the author enables that", async () => {
		await openPost('progress');
		await startButton().click();
		const frame = await frameOf();
		await frame.evaluate(() => window.swarmlab.run('docker swarm init'));
		const link = await page.evaluate(() =>
			(document.querySelector('swarm-lab') as HTMLElement & { share(): Promise<string> }).share()
		);
		expect(link).toMatch(new RegExp(`^${lab.origin}/#/session/`));
		const copied = page.evaluate(
			() =>
				new Promise((resolve) => {
					document.querySelector('swarm-lab')!.addEventListener('swarm:share', (event) => {
						resolve((event as CustomEvent<{ link: string }>).detail.link);
					});
				})
		);
		await frame.getByRole('button', { name: 'Share' }).click();
		await expect.poll(() => frame.locator('.note').textContent()).toMatch(/^ ?Link copied \(0\.\d kB\)/);
		expect(await copied).toMatch(new RegExp(`^${lab.origin}/#/session/`));

		// Another post can start from the shared session.
		const nodesIn = (at: string) =>
			page.evaluate(
				([link, at]) => {
					const lab = document.createElement('swarm-lab') as Lab;
					lab.setAttribute('state', link!.split('#/session/')[1]!);
					lab.setAttribute('at', at!);
					document.querySelector('main')!.prepend(lab);
					return lab.run('docker node ls');
				},
				[link, at]
			);
		expect(await nodesIn('')).toMatchObject({ code: 0 });
		// At the start of the `init` step there's no swarm yet, so listing nodes fails.
		expect(await nodesIn('init')).toMatchObject({ code: 1 });
	});

	it("follows the element's attributes and methods", async () => {
		await openPost('options');
		await page.evaluate(() => {
			const { style } = document.querySelectorAll<HTMLElement>('swarm-lab')[1]!;
			style.setProperty('--swarm-panel', '#fff8e7');
			style.setProperty('--swarm-ink', '#eeeeee');
		});
		await startButton(0).click();
		const lesson = await frameOf(0);
		// The lab has autoplayed the earlier steps, so their service exists.
		const services = (frame: Frame) =>
			frame.evaluate(async () => (await window.swarmlab.run('docker service ls -q', { node: 'manager' })).stdout);
		await expect.poll(() => services(lesson)).not.toBe('');
		const here = () => lesson.locator('header [aria-current=step]').getAttribute('aria-label');
		expect(await here()).toMatch(/^2\. /);
		expect(await lesson.locator('header li').count()).toBe(2);
		expect(await lesson.locator('#diagram, .small-time-bar, [data-files]').count()).toBe(0);
		expect(await lesson.locator('header button', { hasText: 'Reset' }).count()).toBe(1);
		await lesson.locator('.xterm-screen').first().click();
		await page.keyboard.type('exit\n');
		await lesson.evaluate(() => window.swarmlab.run('true'));
		expect(await lesson.evaluate(() => window.swarmlab.screen())).not.toContain('exit');
		type Methods = Lab & Record<'fault' | 'goto' | 'snapshot' | 'reset', (given?: string) => Promise<unknown>>;
		await page.evaluate(() => (document.querySelector('swarm-lab') as Methods).goto('publish'));
		await expect.poll(here).toMatch(/^3\. /);
		// After the last embedded step, Next links to the full site.
		expect(await lesson.locator('#lesson footer .next').getAttribute('href')).toBe('./#/lesson/access-mesh/publish');

		await page.evaluate(() => document.querySelectorAll('swarm-lab')[1]!.scrollIntoView({ block: 'center' }));
		const sandbox = await frameOf(1);
		const { width, height } = (await page.locator('swarm-lab').nth(1).boundingBox())!;
		expect(width / height).toBeCloseTo(2, 1);
		expect(await sandbox.getByRole('tab', { name: 'Raft' }).count()).toBe(1);
		expect(await sandbox.getByRole('tab', { name: 'Replicas' }).count()).toBe(0);
		const colors = await sandbox.evaluate(() =>
			['--panel', '--ink'].map((name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim())
		);
		expect(colors[0]).toBe('#fff8e7');
		expect(colors[1], 'nobody could read this').not.toBe('#eeeeee');
		expect(complaints.join()).toContain('--swarm-ink');
		const snapshot = (): Promise<unknown> =>
			page.evaluate(() => (document.querySelectorAll('swarm-lab')[1] as Methods).snapshot());
		expect(await snapshot()).toMatchObject({ nodes: { wrk1: { state: 'ready' } } });
		await page.evaluate(() => (document.querySelectorAll('swarm-lab')[1] as Methods).fault('stop wrk1'));
		await expect.poll(snapshot).toMatchObject({ nodes: { wrk1: { state: 'down' } } });
		await page.evaluate(() => (document.querySelectorAll('swarm-lab')[1] as Methods).reset());
		expect(await snapshot()).toMatchObject({ nodes: { wrk1: { state: 'ready' } } });
	});

	it('can load a lesson from any URL, and asks before it contacts that site', async () => {
		await openPost('elsewhere');
		await startButton().click();
		const frame = await (await page.locator('iframe').first().elementHandle()).contentFrame();
		await frame!.getByRole('dialog').waitFor();
		expect(lab.requested).not.toContain('/own/en.md');
		await frame!.getByRole('button', { name: 'Load the lesson' }).click();
		await frameOf();
		await expect.poll(() => frame!.locator('header h1').textContent()).toBe('A lesson of my own');
		expect(await frame!.locator('header a').getAttribute('href')).toBe(`./#/from/${lab.origin}/own/en.md#look`);
	});

	it('stays at the version that the post names', async () => {
		// Change the title in the current version, to tell the two versions apart.
		const newer = join(folder, 'embed/first-swarm.js');
		writeFileSync(newer, readFileSync(newer, 'utf8').replace(/"title":"[^"]*"/, '"title":"A new title"'));
		await openPost('pinned');
		await startButton().click();
		await frameOf();
		expect(lab.requested.length).toBeGreaterThan(10);
		expect(lab.requested.filter((path) => !path.startsWith('/v1/'))).toEqual([]);
		expect(await page.locator('iframe').getAttribute('title')).not.toContain('A new title');
	});

	it('starts from a preview in a plain frame, too', async () => {
		await openPost('frame');
		const preview = page.frameLocator('iframe');
		const before = await page.evaluate(() => history.length);
		await preview.locator('button').click();
		const frame = await frameOf();
		await frame.waitForSelector('.xterm-rows');
		// Starting the lab must not add a history entry, or Back would return to the preview instead of leaving the post.
		expect(await page.evaluate(() => history.length)).toBe(before);
		// The script in docs/embedding.md resizes the frame to fit its content.
		const docs = readFileSync('docs/embedding.md', 'utf8');
		await page.evaluate(/<script>\n([^]*?)<\/script>/.exec(docs)![1]!);
		await frame.evaluate(() => window.swarmlab.goto(2));
		await expect.poll(() => page.locator('iframe').evaluate((element) => element.clientHeight)).toBeGreaterThan(560);
	});
});

it('works with the embed code from the Share menu', async () => {
	const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	await context.grantPermissions(['clipboard-read', 'clipboard-write'], { origin: lab.origin });
	page = await context.newPage();
	await page.goto(`${lab.origin}/index.html#/lesson/access-mesh`);
	await page.getByRole('button', { name: 'Share', exact: true }).click();
	expect(await page.getByRole('link', { name: /a blog post/ }).getAttribute('href')).toBe('example-post.en.html');
	await page.getByRole('button', { name: 'Copy embed code' }).click();
	await expect
		.poll(() => page.evaluate(() => navigator.clipboard.readText()))
		.toBe(POSTS.one.replace('LAB', lab.origin));
});

describe.each(browsers('Chromium'))('in %s', (name, start) => {
	let visitor: Visitor;
	beforeAll(async () => {
		visitor = await start();
	});
	afterAll(() => visitor.close());

	/** Polls for the result that a script in the post has stored, because WebDriver times out on long-running scripts. */
	const told = () => expect.poll(() => visitor.ask(() => document.body.dataset['told'] ?? ''));

	it('runs in a post with a strict policy', async () => {
		await visitor.open(`${blog.origin}/one`);
		await expect
			.poll(() => visitor.ask(() => document.querySelector('swarm-lab')?.shadowRoot?.querySelector('button') != null))
			.toBe(true);
		await visitor.ask(() => {
			const lab = document.querySelector('swarm-lab') as Lab;
			// No lesson needs awk, so the worker loads it in the middle of the command.
			void lab
				.run("docker node ls | awk '{ print $2 }'")
				.then(({ stdout }) => (document.body.dataset['told'] = stdout));
		});
		await told().toContain('docker2');
		// A visible lab keeps running without API calls, so the task starts a little later.
		await visitor.ask(() => {
			const lab = document.querySelector('swarm-lab') as Lab;
			lab.scrollIntoView({ block: 'center' });
			lab.addEventListener('swarm:event', (event) => {
				const { detail } = event as CustomEvent<{ event: { type: string; task?: { state: string } } }>;
				if (detail.event.task?.state === 'running') document.body.dataset['told'] = 'it runs';
			});
			void lab.run('docker service create --detach --name web nginx', { node: 'manager' });
		});
		await told().toBe('it runs');
	});

	it('runs in a sandbox that only allows scripts', async () => {
		await visitor.open(`${blog.origin}/sandboxed`);
		// Use the message protocol directly, as a page without embed.js does (docs/embedding.md).
		await visitor.ask(() => {
			const frame = document.querySelector('iframe')!;
			addEventListener('message', ({ source, data }: MessageEvent<{ type: string }>) => {
				if (source !== frame.contentWindow || data.type !== 'swarm-lab:hello') return;
				// The frame's previous document may still send a hello, so each hello gets its own port.
				const { port1, port2 } = new MessageChannel();
				port1.onmessage = ({ data }: MessageEvent<{ type: string; value: { stdout: string } }>) => {
					if (data.type === 'ready') port1.postMessage({ id: 1, type: 'run', command: 'hostname | sed -n p' });
					if (data.type === 'result') document.body.dataset['told'] = data.value.stdout;
				};
				frame.contentWindow!.postMessage({ type: 'swarm-lab:connect', v: 1 }, '*', [port2]);
			});
			// Reload the frame, in case it sent its hello before the listener was added.
			frame.src += '';
		});
		await told().toBe('mgr1\n');
	});

	it('can run inline where cross-site frames are forbidden', async () => {
		await visitor.open(`${blog.origin}/inline`);
		await expect.poll(() => visitor.ask(() => customElements.get('swarm-lab') !== undefined)).toBe(true);
		await visitor.ask(() => {
			const lab = document.querySelector('swarm-lab') as Lab;
			lab.scrollIntoView({ block: 'center' });
			void lab
				.run("docker node ls | awk '{ print $2 }'")
				.then(({ stdout }) => (document.body.dataset['told'] = stdout));
		});
		await told().toContain('docker2');
		// The inline lab loads its files, styles and fonts, and doesn't use the post's storage.
		const inside = () =>
			visitor.ask(() => {
				const { contentDocument, src } = document.querySelector('swarm-lab')!.shadowRoot!.querySelector('iframe')!;
				const row = contentDocument?.querySelector('.xterm-rows > div');
				const hasDiagram = contentDocument?.querySelector('#diagram svg') != null;
				return {
					src,
					hasDiagram,
					height: row ? Math.round(row.getBoundingClientRect().height) : 0,
					kept: localStorage.length
				};
			});
		await expect.poll(inside).toMatchObject({ src: '', hasDiagram: true, kept: 0 });
		await expect.poll(async () => (await inside()).height).toBeGreaterThan(15);
		if (process.env['PICTURES']) {
			mkdirSync(OUTPUT, { recursive: true });
			writeFileSync(join(OUTPUT, `embed inline ${name}.png`), await visitor.picture());
		}
	});
});

// Only Linux has the loopback address 127.0.0.2 by default.
it.runIf(process.platform === 'linux')('works where the browser blocks the storage of other sites', async () => {
	const elsewhere = await serveBlog(lab.origin, POSTS, '127.0.0.2');
	const visitor = await startFirefox();
	try {
		await visitor.blockCookies('of other sites');
		const told = () => expect.poll(() => visitor.ask(() => document.body.dataset['told'] ?? ''));
		await visitor.open(`${elsewhere.origin}/storage`);
		await visitor.ask(() => {
			addEventListener('message', ({ data }: MessageEvent<{ can: boolean }>) => {
				document.body.dataset['told'] = data.can ? 'allowed' : 'blocked';
			});
			document.querySelector('iframe')!.src += '';
		});
		await told().toBe('blocked');
		await visitor.open(`${elsewhere.origin}/progress`);
		await expect.poll(() => visitor.ask(() => customElements.get('swarm-lab') !== undefined)).toBe(true);
		await visitor.ask(() => {
			const lab = document.querySelector('swarm-lab') as Lab;
			void lab.run('hostname').then(({ stdout }) => (document.body.dataset['told'] = stdout));
		});
		await told().toBe('mgr1\n');
	} finally {
		await visitor.close();
		elsewhere.close();
	}
});

it("doesn't scroll the page when labs autostart, and runs commands in off-screen labs", async () => {
	await openPost('eager');
	const scrolled = (): Promise<number> => page.evaluate(() => scrollY);
	await expect.poll(() => page.frames().length).toBe(3);
	for (const frame of page.frames().slice(1)) {
		await waitForMachines(frame);
		expect(await frame.evaluate(() => window.swarmlab.run('docker version'))).toMatchObject({ code: 0 });
	}
	expect(await scrolled()).toBe(0);

	// Switch terminals in the last lab while only its top edge is in view.
	const last = page.locator('iframe').last();
	await last.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - innerHeight + 30));
	const before = await scrolled();
	const frame = (await (await last.elementHandle()).contentFrame())!;
	await frame.evaluate(() => window.swarmlab.type('', { node: 'wrk9' }));
	const beyond = (): Promise<number> =>
		frame
			.locator('[role=tab][data-machine=wrk9]')
			.evaluate((tab) => tab.getBoundingClientRect().right - tab.parentElement!.getBoundingClientRect().right);
	await expect.poll(beyond).toBeLessThanOrEqual(0);
	expect(await scrolled()).toBe(before);
});
