// Tests a post with Run buttons, in a blog on another origin with the Content Security Policy that our docs recommend.
import type { Browser, FrameLocator, Locator, Page } from 'playwright';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { stepEmbedCode } from '../../../src/app/page/share/embed-code.ts';
import { byTier } from '../../support/tiers.ts';
import { NONCE, serveBlog, serveLab, type Served } from '../blog/blog.ts';
import { collisions, textPositions } from '../blog/post-layout.ts';
import { ALL_BROWSERS } from '../engines/browsers.ts';
import { connectToChromium } from '../support/shared-browser.ts';
import { axe, DIST, isComplaint } from '../support/site.ts';
import { throttled } from '../support/waits.ts';

const SCRIPT = '<script async src="LAB/embed.js"></script>';
const SITE_WIDE = '<script src="LAB/embed.js" data-post></script>';
const TAG = '<p><swarm-lab post></swarm-lab></p>';
const code = (text: string, language = 'console'): string =>
	`<pre tabindex="0"><code class="language-${language}">${text}</code></pre>`;
const BLOCKS = `<link rel="stylesheet" href="code.css">
	<div data-swarmlab="setup: echo once >> /tmp/setup"></div>
	${code('root@alpha:~# docker service create -d --name web nginx\nk3v0q8w1x7m2')}
	<p>Save this as <code>compose.yaml</code>:</p>
	<div class="wrapper">${code('services:\n  web:\n    image: nginx', 'yaml')}<button class="copy">Copy</button></div>
	<p>Then scale it:</p>
	<pre class="positioned" id="scale" tabindex="0">root@alpha:~# docker service scale -d web=3</pre>
	<p>There's more to try:</p>
	<ul><li>This machine doesn't have the set-up: ${code('root@worker1:~# wc -l /tmp/setup')}</li></ul>
	<details><summary>More</summary>${code('root@alpha:~# hostname')}</details>`;
const SERIES = `${SCRIPT}<swarm-lab post series="/one"></swarm-lab>`;
const POSTS = {
	one: `${SERIES}<div data-swarmlab="setup: echo once >> notes"></div>${code('root@alpha:~# docker swarm init')}`,
	two:
		SERIES +
		['beta:~# docker swarm join --token SWMTKN-1-abc 10.0.0.1:2377', 'alpha:~# docker node inspect &lt;NODE-ID>']
			.map((line) => code(`root@${line}`))
			.join('<p>Then:</p>'),
	tag: SCRIPT + TAG + BLOCKS,
	close: SCRIPT + TAG + code('docker swarm init') + code('docker node ls') + code('docker info') + '<div>Done.</div>',
	mesh: SCRIPT + TAG + code('root@alpha:~# docker service create --name web -p 80:80 nginx'),
	puzzle:
		SCRIPT +
		TAG +
		code('root@alpha:~# hostname') +
		'<p>More text.</p>'.repeat(40) +
		stepEmbedCode('https://example.org/', 'swarm-managers', 'survive').replace(/^<script.*<\/script>/, ''),
	power:
		SCRIPT +
		TAG +
		code('docker-machine stop worker1\ndocker node ls | grep Down') +
		code('docker-machine start worker1\ndocker node ls | grep -c Ready | grep 3') +
		code('systemctl stop network') +
		'<div data-swarmlab="machines alpha worker1 worker2"></div>',
	everything: `${SITE_WIDE}${SITE_WIDE}<div id="post">${TAG}${BLOCKS}</div>`,
	empty: `${SITE_WIDE}<div id="post">${code('print(1)', 'python')}</div>`,
	app: `${SITE_WIDE}<div id="app">${BLOCKS}</div>`,
	inline: `<script async nonce="${NONCE}" src="LAB/embed.js"></script><swarm-lab post isolation="inline" />${BLOCKS}`
};

interface Lab extends HTMLElement {
	ready: Promise<void>;
	run(command: string): Promise<{ stdout: string }>;
}

let lab: Served;
let blog: Served;
let browser: Browser;
let page: Page;
let complaints: string[];
beforeAll(async () => {
	lab = await serveLab(DIST);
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
});

async function open(post: keyof typeof POSTS, width = 1440, prepare?: () => Promise<unknown>): Promise<void> {
	page = await (await browser.newContext({ viewport: { width, height: 800 }, locale: 'en-US' })).newPage();
	complaints = [];
	lab.requested.length = 0;
	page.on('console', (message) => isComplaint(message) && complaints.push(message.text()));
	page.on('pageerror', ({ message }) => complaints.push(message));
	await prepare?.();
	await page.goto(`${blog.origin}/${post}`, { waitUntil: 'domcontentloaded' });
}

const bars = (): Locator => page.locator('swarm-lab-run');
/** Locates the commands' button bars. Excludes the file's Save bar, because Playwright lists shadow DOM elements out of order. */
const commandBars = (): Locator => bars().filter({ hasNotText: /Save|保存/ });
const button = (index: number): Locator => commandBars().nth(index).locator('.run');
const status = (index: number): Promise<string | null> => commandBars().nth(index).locator('.status').textContent();
const panel = (): FrameLocator => page.frameLocator('swarm-lab-dock iframe');
const boxOf = (element: Locator): Promise<DOMRect> =>
	element.evaluate((one) => one.getBoundingClientRect().toJSON() as DOMRect);
const hasFocus = (element: Locator): Promise<boolean> =>
	element.evaluate((one) => (one.getRootNode() as ShadowRoot).activeElement === one);
const output = (command: string): Promise<string> =>
	page.evaluate(async (text) => (await document.querySelector<Lab>('swarm-lab')!.run(text)).stdout, command);
/** Changes the URL and the content, as a client-side router does. */
const navigate = (path: string, html: string): Promise<void> =>
	page.evaluate(
		(to) => {
			history.pushState(null, '', to.path);
			document.querySelector('#post')!.innerHTML = to.html;
		},
		{ path, html }
	);

it.each([1440, 390])(
	'adds buttons at %i px without moving or covering anything, and loads no simulation',
	async (width) => {
		const { promise: released, resolve: release } = Promise.withResolvers<void>();
		await open('tag', width, () => page.route('**/embed.js', (route) => released.then(() => route.continue())));
		await expect.poll(() => page.evaluate(() => document.styleSheets.length)).toBe(2);
		const read = async (): Promise<unknown> => [
			await page.evaluate(textPositions),
			await page.innerText('main'),
			await page.locator('pre').allInnerTexts()
		];
		const before = await read();
		release();
		await expect.poll(() => bars().count()).toBe(5);
		expect(await read()).toEqual(before);
		expect(lab.requested).toEqual(['/embed.js', '/embed-post.js']);
		expect(await button(3).isVisible()).toBe(false);
		await page.click('summary');
		await button(3).waitFor();
		expect(await bars().evaluateAll(collisions)).toEqual([]);
		await page.locator('.copy').press('Tab');
		expect(await hasFocus(page.getByRole('button', { name: 'Save as compose.yaml' }))).toBe(true);
		await page.locator('#scale').press('Tab');
		expect(await hasFocus(button(1))).toBe(true);
		await page.emulateMedia({ media: 'print' });
		expect(await page.locator('.run:visible').count()).toBe(0);
		expect(complaints).toEqual([]);
	}
);

it.each([
	['tag', 5],
	['close', 3]
] as const)('keeps the buttons off the edges of code blocks before the lab starts (%s)', async (post, count) => {
	await open(post, 700);
	await expect.poll(() => bars().count()).toBe(count);
	const boxes = (selector: string): Promise<DOMRect[]> =>
		page.locator(selector).evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON() as DOMRect));
	const overlaps = async (): Promise<DOMRect[]> => {
		const blocks = await boxes('pre:visible');
		return (await boxes('.run:visible')).filter(({ top, bottom }) =>
			blocks.some((block) => Math.min(bottom, block.bottom) - Math.max(top, block.top) > 1)
		);
	};
	await expect.poll(overlaps).toEqual([]);
	expect(await bars().evaluateAll(collisions)).toEqual([]);
});

it('runs a post on one cluster beside the text, for a reader who starts in the middle with the keyboard', async () => {
	// Redirect the frame's URL to one without its query string, as `docusaurus serve` does.
	await open('everything', 1440, () =>
		page.route(/embed-live\.html\?/, (route) =>
			route.fulfill({ status: 301, headers: { location: 'embed-live.html' } })
		)
	);
	await button(1).press('Enter');
	expect(await page.getByRole('dialog').innerText()).toContain('2 earlier blocks');
	// The "Run those first" prompt and the focus must survive when hydration renders the blocks again.
	await navigate('', TAG + BLOCKS);
	await expect.poll(() => hasFocus(page.getByRole('button', { name: 'Run those first' }))).toBe(true);
	// The new blocks only get room for their buttons a moment later.
	const gap = async (): Promise<number> => (await boxOf(button(1))).top - (await boxOf(page.locator('#scale'))).bottom;
	await expect.poll(async () => Math.abs(await gap())).toBeLessThan(20);
	const before = await boxOf(page.locator('#scale'));
	await page.keyboard.press('Enter');
	await expect.poll(() => status(1)).toBe('Ran on alpha');
	expect(await page.locator('.announcement').textContent()).toBe('Ran on alpha');
	expect(await output('docker service inspect -f "{{.Spec.Mode.Replicated.Replicas}}" web; head -1 compose.yaml')).toBe(
		'3\nservices:\n'
	);
	const dock = await boxOf(page.locator('.dock'));
	const after = await boxOf(page.locator('#scale'));
	expect(Math.abs(after.bottom - before.bottom)).toBeLessThan(1);
	expect(after.right).toBeLessThan(dock.left);
	expect((await boxOf(page.locator('header'))).right).toBe(dock.left);
	expect((await boxOf(page.locator('.outline:visible'))).top).toBeCloseTo(after.top, 0);

	for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
	expect(await hasFocus(page.locator('iframe'))).toBe(true);
	await panel().getByRole('button', { name: 'Hide' }).press('Enter');
	await expect.poll(() => hasFocus(button(1))).toBe(true);
	expect((await boxOf(page.locator('#scale'))).left).toBe(before.left);
	await page.getByRole('button', { name: 'Show the cluster' }).click();

	await button(2).click();
	await expect.poll(() => status(2)).toBe('Failed on worker1');
	await commandBars().nth(2).getByLabel('Choose a machine').selectOption('alpha');
	expect(await button(2).textContent()).toBe('Run on alpha');
	await button(2).click();
	await expect.poll(() => status(2)).toBe('Ran on alpha');
	expect(await button(0).textContent()).toBe('Run again');
	await button(0).click();
	await expect.poll(() => status(0)).toBe('Failed on alpha');
	expect(complaints).toEqual([]);
	expect(await axe(page)).toEqual([]);

	// Imitate a theme switch, which renders the post again, and change the URL's hash. Neither may reset the lab.
	await navigate('#more', TAG + BLOCKS);
	await page.evaluate(() => void Object.assign(document.documentElement, { className: 'dark', lang: 'zh-CN' }));
	await expect.poll(() => status(1)).toBe('已在 alpha 上执行');
	await expect.poll(() => panel().locator('html').getAttribute('lang')).toBe('zh-CN');
	await expect.poll(() => panel().locator('html').getAttribute('data-theme')).toBe('dark');
	expect(await hasFocus(button(0))).toBe(true);
	expect(await page.getByRole('dialog').count()).toBe(0);
	expect(await output('cat /tmp/setup')).toBe('once\n');
	await page.evaluate(() => document.querySelector<Lab>('swarm-lab')!.ready);

	await page.evaluate('document.querySelector("swarm-lab").reset()');
	await expect.poll(() => page.locator('swarm-lab-run[data-state=idle]').count()).toBe(5);

	await navigate('/other', TAG + code('root@omega:~# docker node ls'));
	await expect.poll(() => page.locator('.run').allTextContents()).toEqual(['在 omega 上执行']);
	expect(await page.locator('swarm-lab-dock').count()).toBe(0);
	expect((await boxOf(page.locator('header'))).right).toBe(1440);
	expect(await output('hostname; docker service ls -q')).toBe('omega\n');
});

it('keeps the diagram in view on a phone, follows requests and changes, and says why a task waits', async () => {
	await open('mesh', 390);
	const main = (): Promise<string | null> =>
		panel().locator('[data-name][aria-selected=true]').getAttribute('data-name');
	await button(0).click();
	await expect.poll(() => status(0)).toBe('Ran on alpha');
	await expect.poll(() => panel().locator('#spoken').textContent()).toContain('converged');
	await panel().locator('#diagram [data-mark]').first().waitFor();
	expect(await main()).toBe('replicas');
	await output('curl -s 127.0.0.1');
	await expect.poll(main).toBe('ingress');
	await output('docker service scale -d web=2');
	await expect.poll(main).toBe('replicas');
	expect(await panel().locator('#terminal').isVisible()).toBe(true);
	await panel().getByRole('button', { name: 'Terminal', exact: true }).click();
	await panel().locator('#diagram').waitFor({ state: 'detached' });
	await panel().getByRole('tab', { name: 'Replicas' }).click();

	await output('docker service create -d --name lost --constraint node.labels.a==b nginx');
	for (const [width, layout] of [
		[390, 'narrow'],
		[900, 'beside']
	] as const) {
		await page.setViewportSize({ width, height: 800 });
		await panel().locator(`[data-layout=${layout}] #explanation [aria-haspopup=dialog]`).click();
		await panel().getByRole('dialog').getByText('node.labels.a').first().click();
		await page.keyboard.press('Escape');
	}
});

it('makes way for a puzzle, which opens with its picture, its task and a terminal on a phone', async () => {
	await open('puzzle', 390);
	await button(0).click();
	await expect.poll(() => status(0)).toBe('Ran on alpha');
	await page.locator('swarm-lab[step]').evaluate((puzzle) => puzzle.scrollIntoView());
	await page.locator('swarm-lab-dock:not([data-open])').waitFor({ state: 'attached' });
	const puzzle = page.frameLocator('swarm-lab[step] iframe');
	for (const part of ['#diagram [data-mark]', 'text=survive any one failure', '#terminal .xterm-rows'])
		await puzzle.locator(part).first().waitFor();
});

it("runs a series' first page for a reader who arrives at the second", async () => {
	await open('two', 1440, () => page.route('**/one', (route) => route.abort(), { times: 1 }));
	const runFirst = page.getByRole('button', { name: 'Run the first page for me' });
	await button(0).click();
	await runFirst.click();
	await page.getByRole('dialog', { name: "can't be loaded" }).press('Escape');
	await button(0).click();
	await runFirst.click();
	await expect.poll(() => status(0)).toBe('Ran on beta');
	await page.goto(`${blog.origin}/one`);
	expect(await status(0)).toBe('Ran on alpha');
});

it("keeps the page's last block above the sheet, and offers skipped blocks again", async () => {
	await open('inline', 390);
	await page.click('summary');
	await page.evaluate(() => document.querySelectorAll('details ~ *').forEach((element) => element.remove()));
	await button(3).click();
	await page.getByRole('button', { name: 'Only this one' }).click();
	await expect.poll(() => status(3)).toBe('Ran on alpha');
	await expect
		.poll(async () => (await boxOf(page.locator('.dock'))).top - (await boxOf(button(3))).bottom)
		.toBeGreaterThan(0);
	expect((await boxOf(page.locator('details pre'))).top).toBeGreaterThan(50);
	await button(1).click();
	await page.getByRole('button', { name: 'Run those first' }).waitFor();
	await page.getByRole('button', { name: 'Only this one' }).click();
	await expect.poll(() => status(1)).toBe('Failed on alpha');
	expect(await status(0)).toBe('');
	expect(await output('cat /tmp/setup')).toBe('once\n');
	await page.setViewportSize({ width: 1024, height: 800 });
	await page.locator('swarm-lab-dock[data-mode=side] .dock').waitFor();
	expect(complaints).toEqual([]);
});

it("leaves an app's markup alone until it has hydrated, and survives a late highlighter", async () => {
	await open('app', 1440, () => page.addInitScript('performance.now = () => 0'));
	await page.getByRole('button', { name: 'Save as' }).waitFor();
	expect(await page.innerHTML('#app')).not.toContain('swarm-lab-run');
	await page.evaluate('document.querySelector("#app").__vue_app__ = {}');
	await expect.poll(() => bars().count()).toBe(5);
	await page.evaluate(() => {
		for (const pre of document.querySelectorAll('pre')) {
			pre.innerHTML = pre.innerHTML.replace('docker', '<b>docker</b>');
			pre.className = 'positioned';
		}
	});
	await expect.poll(() => page.locator('.run').count()).toBe(5);
	expect(
		await bars()
			.filter({ has: page.locator('.run') })
			.evaluateAll(collisions)
	).toEqual([]);
});

it("gives a block in a tab its button when the tab is chosen, and doesn't offer the other tabs", async () => {
	await open('empty');
	const tab = (text: string, state: string): string => `<div class="wrapper" ${state}>${code(text)}</div>`;
	await navigate('/tabs', `${BLOCKS}${tab('$ docker ps', '')}${tab('$ docker info', 'hidden')}`);
	const [first, second] = ['docker ps', 'docker info'].map((hasText) => page.locator('.wrapper', { hasText }));
	await first!.locator('.run').waitFor();
	for (const one of [first!, second!]) await one.evaluate((element) => element.toggleAttribute('hidden'));
	await second!.locator('.run').click();
	expect(await page.getByRole('dialog').innerText()).toContain('5 earlier blocks');
	await page.keyboard.press('Escape');
	expect(await hasFocus(second!.locator('.run'))).toBe(true);
	expect(await page.locator('swarm-lab-dock').count()).toBe(0);
});

it('goes on with one cluster across the pages of a series, tabs and reloads', async () => {
	await open('two');
	await button(0).click();
	await page.getByRole('link', { name: 'Go to the first page' }).click();
	await page.waitForURL('**/one');
	await button(0).click();
	await expect.poll(() => status(0)).toBe('Ran on alpha');
	const token = await output('echo typed >> notes; docker swarm join-token -q worker');
	await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain('echo typed');

	const firstTab = page;
	page = await page.context().newPage();
	await page.goto(`${blog.origin}/two`);
	await button(1).click();
	await page.getByRole('button', { name: 'Run that first' }).click();
	await page.getByRole('dialog', { name: 'Which node' }).press('Escape');
	await expect.poll(() => status(1)).toBe('Not run: nothing chosen');
	await button(1).press('Enter');
	await page.getByRole('dialog').getByRole('button', { name: 'beta' }).press('Enter');
	await expect.poll(() => page.locator('.announcement').textContent()).toMatch(/Replaced <NODE-ID> with .*beta/);
	await page.close();

	page = firstTab;
	await expect.poll(() => page.locator('iframe').count()).toBe(0);
	lab.requested.length = 0;
	await page.reload();
	expect(await status(0)).toBe('Ran on alpha');
	expect(lab.requested).toEqual(['/embed.js', '/embed-post.js']);
	await button(0).click();
	await expect.poll(() => status(0)).toBe('Already done');
	expect(await output('cat notes; docker node ls -q | wc -l; docker swarm join-token -q worker')).toBe(
		`once\ntyped\n2\n${token}`
	);

	await page.reload();
	await page.getByRole('button', { name: 'Start over' }).click();
	await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
	expect([await status(0), await page.evaluate(() => localStorage.length)]).toEqual(['', 0]);
	expect(complaints).toEqual([]);
});

it('says that a block was running at a reload, and continues it instead of repeating it', async () => {
	await open('mesh');
	// Keep the first save that has the command, as if the page were reloaded right after it.
	await page.evaluate(() => {
		const { setItem } = localStorage;
		Storage.prototype.setItem = function (key, text) {
			if (Object.values(localStorage).join().includes('80:80 nginx\\r')) return;
			setItem.call(this, key, text);
		};
	});
	await button(0).click();
	await page.waitForFunction(() => Object.values(localStorage).join().includes('80:80 nginx\\r'));
	await page.reload();
	await expect.poll(() => status(0)).toBe('Started on alpha');
	expect(await button(0).textContent()).toBe('Continue');
	await button(0).click();
	await expect.poll(() => status(0)).toBe('Ran on alpha');
	expect(complaints).toEqual([]);
});

it('gives each post in a list its own machines and language', async () => {
	await open('empty');
	await page.evaluate(() => document.documentElement.removeAttribute('lang'));
	const post = (title: string, machine: string): string =>
		`<article><h2>${title}</h2>${TAG}${code(`root@${machine}:~# docker swarm init`)}</article>`;
	await navigate('/home', post('A swarm', 'alpha') + post('搭建 Swarm 集群', 'omega'));
	await expect.poll(() => page.locator('.run').allTextContents()).toEqual(['Run on alpha', '在 omega 上执行']);
	expect(await page.locator('option').allTextContents()).toEqual(['alpha', 'omega']);
});

it('shows failures on the page', async () => {
	await open('empty');
	const alerts = async (): Promise<string> => (await page.getByRole('alert').allInnerTexts()).join();
	await navigate('/tag', TAG);
	await expect.poll(alerts).toContain("can't find any commands");
	await navigate('/quiet', code('print(1)', 'python'));
	await expect.poll(alerts).toBe('');
	await navigate('/selector', `<swarm-lab post=".entry["></swarm-lab>${BLOCKS}`);
	await expect.poll(alerts).toContain('nothing on this page matches ".entry["');
	await navigate(
		'/hint',
		`<div data-swarmlab="skipp"></div>${code('$ docker ps')}${code('$ docker info')}<swarm-lab for="prev"></swarm-lab>`
	);
	await expect.poll(alerts).toContain('skipp');
	expect(await bars().count()).toBe(1);
	await page.getByRole('button', { name: 'Close' }).click();

	await page.clock.install();
	await page.route('**/embed-live.html*', (route) => route.abort());
	await button(0).click();
	await expect.poll(() => page.clock.fastForward(30_000).then(alerts)).toContain("hasn't loaded");
	expect(await status(0)).toBe("Couldn't run");
	await page.evaluate(() =>
		document.head.insertAdjacentHTML(
			'beforeend',
			`<meta http-equiv="Content-Security-Policy" content="frame-src 'none'">`
		)
	);
	await button(0).click();
	await expect.poll(alerts).toContain(`add ${lab.origin} to frame-src`);

	await page.route('**/embed-post.js', (route) => route.abort());
	await page.goto(`${blog.origin}/tag`);
	await expect.poll(alerts).toContain("Can't load this lab.");
});

for (const [name, start] of byTier([], ALL_BROWSERS.slice(1)))
	it(`runs a post in ${name}`, async () => {
		const visitor = await start();
		const states = (): Promise<unknown> =>
			visitor.ask(() => [...document.querySelectorAll('swarm-lab-run')].map((bar) => bar.getAttribute('data-state')));
		try {
			await visitor.open(`${blog.origin}/tag`);
			await expect.poll(states).toHaveLength(4);
			await visitor.ask(() =>
				document.querySelectorAll('swarm-lab-run')[1]!.shadowRoot!.querySelector('button')!.focus()
			);
			await visitor.type('\n\n');
			await expect.poll(states).toEqual(['done', 'done', 'idle', 'idle']);
		} finally {
			await visitor.close();
		}
	});

it("switches a machine off and on, and says what isn't simulated", async () => {
	await open('power');
	for (const [i, expected] of ['Ran on worker1 and alpha', 'Ran on worker1 and alpha', 'Not simulated'].entries()) {
		await button(i).click();
		await expect.poll(() => status(i)).toBe(expected);
	}
	expect(complaints).toEqual([]);
});
