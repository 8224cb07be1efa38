// Tests every kind of embed, served from a host that sends no CORS headers.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Browser, type Page } from 'playwright';
import { afterAll, afterEach, beforeAll, expect, inject, it, onTestFinished } from 'vitest';
import { serveStatic } from '../../support/static-site.ts';
import { drillPage } from '../../../src/languages/en/drill-page.ts';
import { incident } from '../../../src/languages/en/incident.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { serveBlog, type Served } from '../blog/blog.ts';
import { DIST, picture } from '../support/site.ts';
import { WAIT_TIMEOUT_MS, throttled } from '../support/waits.ts';

const SCRIPT = '<script async src="LAB/embed.js"></script>';
let lab: Served;
let browser: Browser;
/** Error messages from `swarm:error` events, and from iframes embedded without embed.js. */
let errors: string[];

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

async function openPost(post: string, origin = lab.origin): Promise<Page> {
	const blog = await serveBlog(origin, { post });
	onTestFinished(() => blog.close());
	const page = await browser.newPage({ viewport: { width: 1024, height: 800 }, locale: 'en-US' });
	page.setDefaultTimeout(WAIT_TIMEOUT_MS);
	errors = [];
	await page.exposeFunction('heard', (message: string) => errors.push(message));
	await page.addInitScript(`if (window === top) {
		addEventListener('swarm:error', ({ detail }) => heard(detail.message));
		addEventListener('message', ({ source, data }) => {
			if (source !== frames[0] || data.type !== 'swarm-lab:hello') return;
			const { port1, port2 } = new MessageChannel();
			port1.onmessage = ({ data }) => data.type === 'error' && heard(data.message);
			source.postMessage({ type: 'swarm-lab:connect', v: 1 }, '*', [port2]);
		});
	}`);
	await page.goto(`${blog.origin}/post`);
	return page;
}

const run = (page: Page, line: string): Promise<unknown> =>
	page.evaluate(`document.querySelector('swarm-lab').run(${JSON.stringify(line)})`);

it('the tags that `site --url` prints show a lab', async () => {
	const out = mkdtempSync(join(tmpdir(), 'swarmlab-embed-'));
	const host = await serveStatic(out);
	onTestFinished(() => (host.close(), rmSync(out, { recursive: true })));
	const { stdout } = await swarmlab('site', 'lessons/first-swarm', '--out', out, '--url', host.origin);
	expect(readFileSync(join(out, 'first-swarm.html'), 'utf8')).toContain(
		`"og:image" content="${host.origin}/embed/first-swarm.png"`
	);
	expect(readdirSync(join(out, 'embed'))).toContain('first-swarm.png');
	const page = await openPost(stdout.match(/^<.*/gm)!.join(''), host.origin);
	await page.getByRole('button', { name: 'Start the lab' }).click();
	expect(await run(page, 'hostname')).toMatchObject({ stdout: 'mgr1\n' });
	expect(errors).toEqual([]);
});

it('offers to watch a lesson that has `watch`', async () => {
	const page = await openPost(
		SCRIPT + ['watch', 'watch sync', ''].map((more) => `<swarm-lab lesson="access-mesh" ${more}></swarm-lab>`).join('')
	);
	await expect
		.poll(() => page.locator('swarm-lab button').allTextContents())
		.toEqual(['Watch', 'Start the lab', 'Start the lab']);
});

it('the copy from `site --posts` runs a post, opens its link, and says why it has no lesson or figure', async () => {
	const out = mkdtempSync(join(tmpdir(), 'swarmlab-embed-'));
	const host = await serveStatic(out);
	onTestFinished(() => (host.close(), rmSync(out, { recursive: true })));
	const { stdout } = await swarmlab('site', '--posts', '--out', out, '--url', host.origin);
	const others = '<swarm-lab lesson="first-swarm"></swarm-lab><swarm-lab figure="quorum"></swarm-lab>';
	const page = await openPost(`${stdout.match(/^<.*/gm)!.join('')}<pre>$ docker node ls</pre>${others}`, host.origin);
	await page.getByText('doesn\'t have the lesson "first-swarm"').waitFor();
	await page.getByText('This copy of Swarmlab has no figures').waitFor();

	const missing: string[] = [];
	page.context().on('response', (response) => {
		if (response.status() === 404 && !response.url().endsWith('favicon.ico')) missing.push(response.url());
	});
	await page.locator('swarm-lab-run button.run').click();
	await page.locator('swarm-lab-run[data-state=done]').waitFor({ state: 'attached' });
	await page.goto(await page.evaluate<string>(`document.querySelector('swarm-lab').share()`), {
		waitUntil: 'commit'
	});
	await page.locator('.xterm-rows', { hasText: 'Leader' }).waitFor();
	expect(missing).toEqual([]);
});

it.each([
	['', 'There\'s no lesson called "<b>$&".'],
	['loading="eager" lang="zh-CN"', '没有名为“<b>$&”的课程。']
])('a misspelled lesson is reported to the reader and to the host page: %s', async (attributes, message) => {
	const page = await openPost(`${SCRIPT}<swarm-lab lesson="<b>&#36;&amp;" ${attributes}></swarm-lab>`);
	await page.getByRole('alert').getByText(message).waitFor();
	await expect(run(page, 'hostname')).rejects.toThrow(message);
	expect(errors).toEqual([message]);
	expect(await page.locator('iframe').count()).toBe(0);
});

it.each(['embed', 'embed-live'])('a plain frame with %s.html reports the error too', async (file) => {
	const page = await openPost(`<iframe src="LAB/${file}.html?lesson=frist-swarm"></iframe>`);
	await page.frameLocator('iframe').getByText('no lesson called "frist-swarm"').first().waitFor();
	await expect.poll(() => errors.join()).toContain('no lesson called "frist-swarm"');
});

it('a link to another lesson opens that lesson on the full site', async () => {
	const page = await openPost(
		'<iframe src="LAB/embed-live.html?lesson=live-domain" width="900" height="600"></iframe>'
	);
	const title = 'One proxy for several stacks';
	const link = page.frameLocator('iframe').getByRole('link', { name: title });
	const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
	await tab.locator('#lesson h1').waitFor();
	await expect.poll(() => tab.title()).toContain(title);
});

/** Runs in the page. Returns the previews' texts that overflow their container or overlap another text. */
function unreadable(previews: Element[]): string[] {
	return previews.flatMap((preview) => {
		const walker = document.createTreeWalker(preview, NodeFilter.SHOW_TEXT);
		const seen: DOMRect[] = [];
		const found: string[] = [];
		while (walker.nextNode()) {
			const text = walker.currentNode;
			// An SVG text is measured as a whole, so only visit its first node.
			const label = text.parentElement!.closest('text');
			if (label && document.createTreeWalker(label, NodeFilter.SHOW_TEXT).nextNode() !== text) continue;
			const range = document.createRange();
			range.selectNode(text);
			const places = ['.node, :has(> rect.node)', '.diagram'].map((part) => text.parentElement!.closest(part));
			const bounds = [preview, ...places].flatMap(
				(place) => (place?.querySelector(':scope > rect') ?? place)?.getBoundingClientRect() ?? []
			);
			// A DOM Range ignores SVG's textLength, so measure the <text> element instead.
			for (const box of (label ?? range).getClientRects()) {
				// A diagram's lines are set closer than their boxes are high, so leave out the space around the letters.
				const leading = label?.closest('svg[role=img]:is(.picture > *, svg *)') ? box.height / 5 : 0;
				const a = new DOMRect(box.x, box.y + leading, box.width, box.height - 2 * leading);
				const leaves = bounds.some((b) => a.left < b.left || a.right > b.right || a.top < b.top || a.bottom > b.bottom);
				const touches = seen.some(
					(b) => Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 1
				);
				if (leaves || touches) found.push(text.textContent!);
				seen.push(a);
			}
		}
		return found;
	});
}

it('no preview clips or overlaps a text at 360 and 720 pixels, and no image does', async () => {
	const files = readdirSync(join(DIST, 'embed'));
	const lessons = files.filter((name) => /^[^_].*\.js$/.test(name)).map((name) => `lesson="${name.slice(0, -3)}"`);
	const tags = [...lessons, 'drill', 'cluster="1m"', 'cluster="5m4w"', 'cluster="7m25w"'].flatMap((what) =>
		['en', 'zh-CN'].map((lang) => `<swarm-lab ${what} lang="${lang}"></swarm-lab>`)
	);
	const page = await openPost(SCRIPT + tags.join(''));
	await expect.poll(() => page.locator('swarm-lab button').count()).toBe(tags.length);
	for (const width of ['360px', '720px']) {
		await page
			.locator('swarm-lab')
			.evaluateAll((labs, width) => labs.forEach(({ style }) => (style.width = width)), width);
		expect(await page.locator('swarm-lab .box').evaluateAll(unreadable), width).toEqual([]);
	}
	const images = files.filter((name) => name.endsWith('.svg'));
	const sheet = await browser.newPage();
	await sheet.setContent(images.map((name) => readFileSync(join(DIST, 'embed', name), 'utf8')).join(''));
	expect(await sheet.locator('body > svg').evaluateAll(unreadable)).toEqual([]);
	console.log(`${tags.length} previews at two widths, ${images.length} images`);
});

it('an incident can be repaired in a post', async () => {
	const page = await openPost(`${SCRIPT}<swarm-lab lesson="incident-old-prices" variant="2"></swarm-lab>`);
	await page.getByRole('button', { name: 'Start the lab' }).click();
	const frame = page.frameLocator('iframe');
	await frame.locator('button.fixed.primary').waitFor();
	await frame.locator('[data-mark]').first().waitFor();
	await picture(page, 'embed incident');
	expect(await frame.getByRole('link', { name: 'Full page' }).getAttribute('href')).toBe(
		'./#/lesson/incident-old-prices/2'
	);
	await run(
		page,
		"cd /srv/acme; sed -i 's/per_node: 1/per_node: 2/' compose.yaml; docker stack deploy -c compose.yaml acme"
	);
	await frame.getByRole('button', { name: incident.fixed }).click();
	// Expect a new worker, because the incident's debrief runs its checks outside the labs' shared worker.
	await Promise.all([
		page.waitForEvent('worker'),
		frame.getByRole('button', { name: incident.diagnosis.skip }).click()
	]);
	await frame.locator('#debrief').waitFor();
	await picture(page, 'embed debrief');
	expect(errors).toEqual([]);
});

it("the fire drill tests a post's stack file, shows a run, and comes back", async () => {
	const stack = 'services:\n  web:\n    image: nginx:1.28-alpine\n    ports: ["80:80"]\n';
	const page = await openPost(`${SCRIPT}<pre>${stack}</pre><swarm-lab drill for="prev"></swarm-lab>`);
	await page.getByRole('button', { name: 'Test this stack file' }).click();
	const frame = page.frameLocator('iframe');
	await frame.locator('main[data-state="done"]').waitFor();
	expect(await frame.locator('.advice a').first().getAttribute('href')).toMatch(/^\.\/#\/lesson\/ship-/);
	await frame.getByText(drillPage.tests).click();
	await frame.locator('[data-test="power web"] .watch').click();
	await frame.locator('[data-machine]').first().waitFor();
	await picture(page, 'embed drill run');
	await frame.getByRole('button', { name: drillPage.back }).click();
	await frame.locator('[data-test="power web"]').waitFor();
	await picture(page, 'embed drill');
	expect(errors).toEqual([]);
});
