import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import type { Browser, Frame, Locator, Page } from 'playwright';
import { WAIT_TIMEOUT_MS } from '../../browser/support/waits.ts';
import type { Generator } from './generators.ts';
import { TITLES, type Post } from './posts.ts';
import type { Variant } from './recipes.ts';

export interface Blog {
	generator: Generator;
	/** The built files, and where they're served. */
	folder: string;
	address: string;
	/** The folder that `swarmlab site` wrote. */
	lab: string;
}

/** One check, which is a row in the printed table. */
export interface Check {
	id: string;
	title: string;
	variant?: Variant;
	/** The theme feature that the check needs. The check doesn't apply to themes without it. */
	needs?: 'darkSwitch' | 'copyButton' | 'routerReady';
	run(visit: Visit): Promise<void> | void;
}

/** Waits until a value is as expected. */
export async function until(read: () => Promise<unknown>, expected: unknown): Promise<void> {
	for (const end = Date.now() + WAIT_TIMEOUT_MS; ; await setTimeout(100))
		try {
			const value = await read();
			return expected instanceof RegExp ? assert.match(String(value), expected) : assert.deepEqual(value, expected);
		} catch (error) {
			if (Date.now() > end) throw error;
		}
}

export async function frameIn(lab: Locator): Promise<Frame> {
	const element = await lab.locator('iframe').elementHandle();
	return (await element.contentFrame())!;
}

export const screenOf = (frame: Frame, machine: string): Promise<string> =>
	frame.evaluate((name) => window.swarmlab.screen(name), machine);

/** One reader's visit to a blog, in a browser that can't reach other hosts. */
export class Visit {
	/** Errors and warnings, which include those about hydration. */
	readonly complaints: string[] = [];
	readonly requested: string[] = [];
	readonly page: Page;
	readonly blog: Blog;

	private constructor(page: Page, blog: Blog) {
		this.page = page;
		this.blog = blog;
	}

	static async begin(browser: Browser, blog: Blog): Promise<Visit> {
		const page = await browser.newPage({
			viewport: { width: 1440, height: 900 },
			locale: 'en-US',
			reducedMotion: 'reduce',
			permissions: ['clipboard-read', 'clipboard-write']
		});
		page.setDefaultTimeout(WAIT_TIMEOUT_MS);
		const visit = new Visit(page, blog);
		await page.context().route(
			({ href }) => !href.startsWith(blog.address),
			(route) => route.abort()
		);
		page.on('request', (request) => visit.requested.push(request.url()));
		page.on('console', (message) => {
			const text = message.text();
			const isThemesFile = text.startsWith('Failed to load') && !message.location().url.includes('/swarmlab/');
			// Ignore "task queue exceeded", which xterm.js logs whenever the machine is busy.
			if (/error|warning/.test(message.type()) && !isThemesFile && !text.startsWith('task queue exceeded'))
				visit.complaints.push(`${text} (${message.location().url})`);
		});
		page.on('pageerror', ({ message }) => {
			// Ignore the missing jQuery: Hexo's theme loads it from another host, which this browser can't reach.
			if (message !== 'jQuery is not defined') visit.complaints.push(message);
		});
		await page.addInitScript(`addEventListener('swarm:error', ({ detail }) => console.error(detail.message))`);
		return visit;
	}

	get content(): Locator {
		return this.page.locator(this.blog.generator.content);
	}

	async open(post: Post): Promise<void> {
		await this.page.goto(`${this.blog.address}${post}/`, { waitUntil: 'domcontentloaded' });
		await this.arriveAt(post);
	}

	/** Clicks the link to a post. If the theme has a client-side router, checks that the page doesn't reload. */
	async follow(post: Post): Promise<void> {
		const loadedAt = (): Promise<number> => this.page.evaluate(() => performance.timeOrigin);
		const before = await loadedAt();
		await this.page.getByRole('link', { name: `Go to ${post}` }).click();
		await this.arriveAt(post);
		if (this.blog.generator.routerReady) assert.equal(await loadedAt(), before, 'the link has loaded a new page');
	}

	async backTo(post: Post): Promise<void> {
		await this.page.goBack();
		await this.arriveAt(post);
	}

	private async arriveAt(post: Post): Promise<void> {
		await until(() => this.page.title(), new RegExp(TITLES[post]));
		await until(() => this.page.evaluate(this.blog.generator.routerReady ?? 'true'), true);
	}

	/** Switches the blog to dark mode and back, and checks that the frames follow. */
	async expectThemeIn(frames: Frame[]): Promise<void> {
		for (const theme of ['dark', 'light']) {
			// Click until the theme is selected, because Docusaurus's switch also cycles through "system".
			const isChosen = `(document.documentElement.dataset.themeChoice ?? '${theme}') === '${theme}'`;
			await until(async () => {
				await this.page.locator(this.blog.generator.darkSwitch!).first().click();
				return this.page.evaluate(isChosen);
			}, true);
			for (const frame of frames) await until(() => frame.evaluate('document.documentElement.dataset.theme'), theme);
		}
	}

	async expectNoSidewaysScrolling(): Promise<void> {
		await until(() => this.page.evaluate(() => Math.max(0, document.documentElement.scrollWidth - innerWidth)), 0);
	}
}
