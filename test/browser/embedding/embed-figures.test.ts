// Tests figures embedded in a blog with a strict Content Security Policy. By default, their host sends no CORS headers.
import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { chromium, type Browser, type BrowserContextOptions, type FrameLocator, type Page } from 'playwright';
import { afterAll, afterEach, beforeAll, expect, inject, it, onTestFinished } from 'vitest';
import { figure as en } from '../../../src/languages/en/figure.ts';
import { figureFrame } from '../../../src/languages/en/figure-frame.ts';
import { figure as zh } from '../../../src/languages/zh-CN/figure.ts';
import { serveStatic } from '../../support/static-site.ts';
import { NONCE, serveBlog, serveLab, type Served } from '../blog/blog.ts';
import { downloadPicture } from '../support/picture-dialog.ts';
import { DIST, isComplaint, textOf, picture } from '../support/site.ts';
import { WAIT_TIMEOUT_MS, throttled } from '../support/waits.ts';

const SCRIPT = `<script async src="LAB/embed.js" nonce="${NONCE}"></script>`;
const QUORUM = '<swarm-lab figure="quorum"></swarm-lab>';
const [OWN] = /<swarm-lab figure>[^]*?<\/swarm-lab>/.exec(readFileSync('docs/embedding.md', 'utf8'))!;
let lab: Served;
let browser: Browser;
let heard: Record<'error' | 'result', string[]>;
let complaints: string[];

beforeAll(async () => {
	lab = await serveStatic(DIST);
	browser = throttled(await chromium.connect(inject('chromium')));
});
afterEach(async () => {
	for (const context of browser.contexts()) await context.close();
});
afterAll(async () => {
	await browser.close();
	lab.close();
});

async function openPost(post: string, options: BrowserContextOptions = {}, origin = lab.origin): Promise<Page> {
	const blog = await serveBlog(origin, { post });
	onTestFinished(() => blog.close());
	const context = await browser.newContext({
		viewport: { width: 1024, height: 1400 },
		locale: 'en-US',
		reducedMotion: 'reduce',
		...options
	});
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const page = await context.newPage();
	heard = { error: [], result: [] };
	complaints = [];
	page.on('console', (message) => isComplaint(message) && complaints.push(message.text()));
	page.on('pageerror', (error) => complaints.push(String(error)));
	await page.exposeFunction('hear', (type: keyof typeof heard, text: string) => heard[type].push(text));
	await page.addInitScript(`
		addEventListener('swarm:error', ({ detail }) => hear('error', detail.message));
		addEventListener('swarm:result', ({ detail }) => hear('result', detail.result));`);
	await page.goto(`${blog.origin}/post`);
	return page;
}

const frameIn = (page: Page, n = 0): FrameLocator => page.locator('iframe').nth(n).contentFrame();
const ready = (page: Page): Promise<unknown> => page.evaluate(`document.querySelector('swarm-lab').ready`);

/** Waits until a frame's height matches its content. */
async function fitted(frame: FrameLocator): Promise<number> {
	const app = frame.locator('#app');
	await expect
		.poll(() => app.evaluate(({ clientHeight }) => Math.abs(clientHeight - innerHeight)))
		.toBeLessThanOrEqual(1);
	return app.evaluate(() => innerHeight);
}

async function choose(frame: FrameLocator, menu: string, row: string): Promise<void> {
	await frame.getByRole('button', { name: menu }).click();
	await frame.getByRole('menuitem', { name: row }).click();
}

it("a figure takes its own height, and follows the page's width, theme and language", async () => {
	const page = await openPost(SCRIPT + QUORUM);
	const frame = frameIn(page);
	await ready(page);
	const height = await fitted(frame);
	// The frame must not add history entries, so there are only two: the blank tab and the post.
	expect(await page.evaluate(() => history.length)).toBe(2);
	await picture(page, 'embedded figure');
	await frame.getByText(en.asText).click();
	await expect.poll(() => fitted(frame)).toBeGreaterThan(height);
	await frame.getByText(en.asText).click();
	await expect.poll(() => fitted(frame)).toBe(height);

	await page.setViewportSize({ width: 390, height: 800 });
	await page.locator('swarm-lab').evaluate((element) => element.setAttribute('lang', 'zh-CN'));
	await frame.locator('[data-figure=awake]').getByText(zh.asText).waitFor();
	await page.locator('swarm-lab').evaluate((element) => element.setAttribute('theme', 'dark'));
	await frame.locator('html[data-theme=dark]').waitFor();
	await fitted(frame);
	await expect(page.evaluate(`document.querySelector('swarm-lab').run('ls')`)).rejects.toThrow('this is a figure');
	expect(complaints).toEqual([]);
});

it("the static picture has the right height if the figure's scripts fail to load, and shows a notice", async () => {
	const page = await openPost(SCRIPT);
	await page.route('**/assets/*.js', (route) => route.abort());
	await page.evaluate((html) => document.body.insertAdjacentHTML('afterbegin', html), QUORUM);
	await frameIn(page).getByText(figureFrame.notLoaded).waitFor();
	expect(await frameIn(page).locator('[data-still]:visible').textContent()).toContain('mgr1');
	await fitted(frameIn(page));
});

it("a figure's embed codes work, and the plain one even without JavaScript", async () => {
	const page = await openPost('<iframe src="LAB/embed.html?figure=quorum" width="700" height="800"></iframe>');
	const frame = frameIn(page);
	await frame.locator('[data-figure=awake]').waitFor();
	await choose(frame, en.share, en.embed.element);
	const element = await frame.getByRole('textbox').inputValue();
	await choose(frame, en.share, en.embed.frame);
	await expect.poll(() => frame.getByRole('textbox').inputValue()).toContain('<iframe');
	const plain = await frame.getByRole('textbox').inputValue();

	await ready(await openPost(element));
	const still = frameIn(await openPost(plain, { javaScriptEnabled: false })).locator('[data-still]:visible');
	expect(await still.textContent()).toContain('mgr1');
});

it("the manual's own figure plays, is saved as SVG and PNG, and opens with a terminal", async () => {
	const page = await openPost(SCRIPT + OWN);
	const frame = frameIn(page);
	await expect.poll(() => heard).toEqual({ error: [], result: ['Running: 4'] });
	await frame.getByRole('slider').press('End');
	await expect.poll(() => heard.result.at(-1)).toBe('Running: 9');
	await fitted(frame);

	const saved = async (format: 'png' | 'svg'): Promise<Buffer> => {
		await choose(frame, en.saveOnly, en.save);
		return buffer(await (await downloadPicture(page, format, frame)).createReadStream());
	};
	const svg = String(await saved('svg'));
	for (const text of ['wrk2', 'Replicas: 9', 'Running: 9']) expect(svg).toContain(`>${text}</text>`);
	const png = await saved('png');
	expect(svg).toMatch(new RegExp(`viewBox="\\S+ \\S+ ${png.readUInt32BE(16) / 2} ${png.readUInt32BE(20) / 2}"`));

	const [tab] = await Promise.all([page.waitForEvent('popup'), frame.getByRole('button', { name: en.open }).click()]);
	await tab.locator('.xterm').first().waitFor();
	await expect.poll(() => tab.evaluate(() => window.swarmlab.screen('mgr1'))).toContain('--replicas 9');
	expect(complaints).toEqual([]);
});

it('figures in a code block and as bare text share one worker', async () => {
	const text = OWN.replace(/<[^>]*>/g, '');
	const page = await openPost(
		`${SCRIPT}<swarm-lab figure><pre><code>${text}</code></pre></swarm-lab><swarm-lab figure>${text.replace('start: 4', 'start: 2')}</swarm-lab>`
	);
	await expect.poll(() => heard.result.toSorted()).toEqual(['Running: 2', 'Running: 4']);
	expect(page.workers()).toEqual([]);
	const { targetInfos } = await (await browser.newBrowserCDPSession()).send('Target.getTargets');
	expect(targetInfos.filter(({ type, url }) => type === 'shared_worker' && url.startsWith(lab.origin))).toHaveLength(1);
});

it('an error names its line, and a misspelled name gets a suggestion', async () => {
	const page = await openPost(
		SCRIPT + OWN.replace('view: replicas', 'view: <b>rafts</b>') + QUORUM.replace('quorum', 'qourum')
	);
	await expect(ready(page)).rejects.toThrow('Line 3: ');
	expect(await frameIn(page).locator('pre').textContent()).toBe('view: <b>rafts</b>');
	await frameIn(page, 1).getByText(figureFrame.nearest('quorum')).waitFor();
	await expect.poll(() => heard.error).toHaveLength(2);
	await fitted(frameIn(page));
	await picture(page, 'embedded mistakes');
});

it('a command that fails is listed below the figure', async () => {
	const page = await openPost(SCRIPT + OWN.replace('--replicas', '--replicsa'));
	await expect.poll(() => heard.error.join()).toMatch(/Line 7: [^]*unknown flag: --replicsa/);
	await frameIn(page).getByText('unknown flag').filter({ visible: true }).waitFor();
	await fitted(frameIn(page));
});

it('figures also play inline, without a frame', async () => {
	const host = await serveLab(DIST);
	onTestFinished(() => host.close());
	const inline = await openPost(
		SCRIPT + (OWN + QUORUM).replaceAll('<swarm-lab', '$& isolation="inline"'),
		{},
		host.origin
	);
	await expect.poll(() => heard.result).toContain('Running: 4');
	await frameIn(inline, 1).locator('[data-figure=awake]').waitFor();
	await fitted(frameIn(inline, 1));
	await picture(inline, 'embedded inline figures');
	expect(complaints).toEqual([]);
});

it('a figure plays by itself in a sandboxed frame', async () => {
	const host = await serveLab(DIST);
	onTestFinished(() => host.close());
	const boxed =
		'<iframe sandbox="allow-scripts" src="LAB/embed/figures/quorum.html" width="700" height="800"></iframe>';
	const figure = frameIn(await openPost(boxed, { reducedMotion: 'no-preference' }, host.origin)).locator('figure');
	await figure.scrollIntoViewIfNeeded();
	await expect
		.poll(async () => [await figure.getAttribute('data-state'), ...complaints].join())
		.toMatch(/^(playing|ended)$/);
});

it("a figure that hasn't played is saved with all of its marks", async () => {
	const page = await openPost(`${SCRIPT}<swarm-lab figure="log"></swarm-lab>`);
	await ready(page);
	await choose(frameIn(page), en.share, en.save);
	const svg = await textOf(await downloadPicture(page, 'svg', frameIn(page)));
	expect(svg).toContain('>mgr1</text>');
	expect(svg.match(/<[^<]* opacity="0"/g)).toBeNull();
});
