import type { Browser, Page } from 'playwright';
import { KEEP_NAMES, type StaticSite } from '../static-site.ts';
import { median, percentile } from './figures.ts';

const DESK = { width: 1440, height: 900 } as const;
const LESSON = '#/lesson/pi-swarm-mode/before';

export interface FirstPrompt {
	/** Real milliseconds from opening the page, with an empty cache, to the first prompt. */
	loads: number[];
	median: number;
	/** The files that the page loads. */
	requested: string[];
}

export async function firstPrompt(browser: Browser, site: StaticSite, loads: number): Promise<FirstPrompt> {
	const taken: number[] = [];
	let requested: string[] = [];
	for (let i = 0; i < loads; i++) {
		const context = await browser.newContext({ viewport: DESK, locale: 'en-US' });
		const page = await context.newPage();
		const before = site.requested.length;
		await page.addInitScript(KEEP_NAMES);
		await page.addInitScript(() => {
			const look = (): void => {
				const rows = document.querySelector('.xterm-rows');
				if (rows?.textContent?.includes('$')) document.documentElement.dataset['prompt'] = String(performance.now());
				else requestAnimationFrame(look);
			};
			requestAnimationFrame(look);
		});
		await page.goto(`${site.origin}/${LESSON}`);
		await page.waitForSelector('html[data-prompt]', { state: 'attached' });
		taken.push(Number(await page.evaluate(() => document.documentElement.dataset['prompt'])));
		requested = site.requested.slice(before);
		await context.close();
	}
	return { loads: taken, median: median(taken), requested };
}

export interface Glyphs {
	keys: number;
	median: number;
	p99: number;
}

export interface GlyphComparison {
	bare: Glyphs;
	/** Typing latency in a lesson with two machines. */
	lesson: Glyphs;
	/** Typing latency in the sandbox with six machines, while its Raft diagram is moving. */
	sandbox: Glyphs;
	/** The page's p99 typing latency, divided by that of a baseline page with only a terminal. */
	lessonRatio: number;
	sandboxRatio: number;
}

const ROUNDS = 6;
const KEYS_A_ROUND = 40;

/**
 * Measures the real milliseconds from a key press to its letter on the screen. The pages take turns, so that a busy
 * moment affects all of them.
 */
export async function keyToGlyph(browser: Browser, site: StaticSite, bare: StaticSite): Promise<GlyphComparison> {
	const context = await browser.newContext({ viewport: DESK, locale: 'en-US' });
	await context.addInitScript(KEEP_NAMES);
	const barePage = await context.newPage();
	await barePage.goto(`${bare.origin}/`);
	const lessonPage = await context.newPage();
	await lessonPage.goto(`${site.origin}/${LESSON}`);
	await lessonPage.locator('[role=tab][data-machine=pi6]').click();
	const sandboxPage = await context.newPage();
	await sandboxPage.goto(`${site.origin}/#/sandbox`);
	await sandboxPage.locator('.go .button').click();
	await sandboxPage.locator('[role=tab][data-name=raft]').click();
	await sandboxPage.locator('[role=tab][data-machine=mgr1]').click();
	const pages: [Page, number[]][] = [barePage, lessonPage, sandboxPage].map((page) => [page, []]);
	for (const [page] of pages) await page.waitForSelector('.xterm-rows');
	for (let round = 0; round < ROUNDS; round++) {
		for (const [page, taken] of pages) {
			await page.bringToFront();
			await page.waitForTimeout(300);
			await measureKeys(page, taken, round);
		}
	}
	await context.close();
	const [bareGlyphs, lesson, sandbox] = pages.map(([, taken]) => ({
		keys: taken.length,
		median: median(taken),
		p99: percentile(taken, 0.99)
	}));
	return {
		bare: bareGlyphs!,
		lesson: lesson!,
		sandbox: sandbox!,
		lessonRatio: lesson!.p99 / bareGlyphs!.p99,
		sandboxRatio: sandbox!.p99 / bareGlyphs!.p99
	};
}

async function measureKeys(page: Page, taken: number[], round: number): Promise<void> {
	await page.evaluate(() => {
		const found = window as unknown as { glyphs: number[] };
		if (found.glyphs) return;
		found.glyphs = [];
		let pressed = 0;
		addEventListener('keydown', (event) => (pressed = event.timeStamp), true);
		const { port1, port2 } = new MessageChannel();
		// Stop the timer in a MessageChannel handler, which runs after the browser has painted the current frame.
		port1.onmessage = ({ data }: MessageEvent<number>) => found.glyphs.push(performance.now() - data);
		new MutationObserver((changes) => {
			// Only count DOM changes that contain the typed letter, because the blinking cursor also causes changes.
			const letter = changes.some(({ target }) => target.textContent?.includes('x'));
			if (!letter || pressed === 0) return;
			port2.postMessage(pressed);
			pressed = 0;
		}).observe(document.querySelector('.xterm-rows')!, { subtree: true, childList: true, characterData: true });
	});
	const count = (): Promise<number> => page.evaluate(() => (window as unknown as { glyphs: number[] }).glyphs.length);
	for (let i = 0; i < KEYS_A_ROUND; i++) {
		const before = await count();
		await page.keyboard.press('x');
		while ((await count()) === before) await page.waitForTimeout(4);
		// Vary the delay, so that key presses aren't synchronized with the browser's frames.
		await page.waitForTimeout(13 + ((i * 7 + round * 3) % 17));
	}
	taken.push(...(await page.evaluate(() => (window as unknown as { glyphs: number[] }).glyphs.splice(0))));
	// Clear the command line, and discard the timings of these key presses.
	await page.keyboard.press('Control+c');
	await page.keyboard.press('Enter');
	await page.waitForTimeout(200);
	await page.evaluate(() => void (window as unknown as { glyphs: number[] }).glyphs.splice(0));
}

const PROGRAMS = {
	loop: { line: 'while true; do :; done', speed: 1 },
	flood: { line: 'yes swarm', speed: 1 },
	fastFlood: { line: 'yes swarm', speed: 100 }
} as const;

/** Measures the real milliseconds from Ctrl-C to the next prompt, for programs that never wait. */
export async function interrupts(browser: Browser, site: StaticSite): Promise<Record<keyof typeof PROGRAMS, number>> {
	const taken = { loop: 0, flood: 0, fastFlood: 0 };
	for (const [name, { line, speed }] of Object.entries(PROGRAMS)) {
		const context = await browser.newContext({ viewport: DESK, locale: 'en-US' });
		await context.addInitScript(KEEP_NAMES);
		const page = await context.newPage();
		await page.goto(`${site.origin}/${LESSON}`);
		await page.waitForSelector('.xterm-rows');
		await page.evaluate((factor) => window.swarmlab.ready.then(() => window.swarmlab.speed(factor)), speed);
		await page.locator('.xterm-helper-textarea').first().focus();
		await page.keyboard.type(`${line}\n`);
		await page.waitForTimeout(1500);
		const took = await page.evaluateHandle(() => ({
			ms: new Promise<number>((resolve) =>
				document.addEventListener(
					'keydown',
					({ timeStamp }) => {
						const look = (): void => {
							if (/root@\w+ \$\s*$/.test(window.swarmlab.screen())) resolve(performance.now() - timeStamp);
							else setTimeout(look, 10);
						};
						look();
					},
					{ capture: true }
				)
			)
		}));
		await page.keyboard.press('Control+c');
		taken[name as keyof typeof PROGRAMS] = await took.evaluate(({ ms }) => ms);
		await context.close();
	}
	return taken;
}

const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 5, 10, 25, 100];

/** Returns the largest relative error of the page's clock over all speeds. 0.1 means 10 %. */
export async function clockError(browser: Browser, site: StaticSite): Promise<number> {
	const page = await sandbox(browser, site, 3, 2);
	let most = 0;
	for (const speed of SPEEDS) {
		const rate = await page.evaluate(async (factor) => {
			const tick = async (): Promise<{ virtual: number; real: number }> => {
				const told = window.swarmlab.now;
				while (window.swarmlab.now === told) await new Promise((resolve) => setTimeout(resolve, 1));
				return { virtual: window.swarmlab.now, real: performance.now() };
			};
			window.swarmlab.speed(factor);
			await new Promise((resolve) => setTimeout(resolve, 200));
			const from = await tick();
			await new Promise((resolve) => setTimeout(resolve, 1200));
			const to = await tick();
			return (to.virtual - from.virtual) / (to.real - from.real);
		}, speed);
		most = Math.max(most, Math.abs(rate / speed - 1));
	}
	await page.context().close();
	return most;
}

export interface Replacing {
	tasks: number;
	/** Real milliseconds until all tasks are running again. */
	took: number;
	/** The longest time for which the page was unresponsive during the replacement. */
	longest: number;
}

/** Measures how the page performs when all tasks in a 32-node sandbox are replaced at once. */
export async function replacing(browser: Browser, site: StaticSite): Promise<Replacing> {
	const page = await sandbox(browser, site, 7, 25);
	const result = await page.evaluate(async (tasks) => {
		const run = async (line: string): Promise<string> => (await window.swarmlab.run(line)).stdout;
		const rest = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 500));
		const running = async (): Promise<void> => {
			while (document.querySelectorAll('.focus [data-task][data-state=running]').length !== tasks) await rest();
		};
		await run(`docker service create --detach --name web --replicas ${tasks} nginx:alpine`);
		await running();
		const begun = performance.now();
		let [longest, last] = [0, begun];
		setInterval(() => {
			const now = performance.now();
			[longest, last] = [Math.max(longest, now - last), now];
		}, 10);
		await run('docker service update --detach --force --update-parallelism 0 web');
		while ((await run('docker service inspect --format "{{.UpdateStatus.State}}" web')) !== 'completed\n') await rest();
		await running();
		return { tasks, took: performance.now() - begun, longest };
	}, 1000);
	await page.context().close();
	return result;
}

export async function sandbox(browser: Browser, site: StaticSite, managers: number, workers: number): Promise<Page> {
	const context = await browser.newContext({ viewport: DESK, locale: 'en-US' });
	await context.addInitScript(KEEP_NAMES);
	const page = await context.newPage();
	await page.goto(`${site.origin}/#/sandbox`);
	await page.click('#sandbox-settings summary');
	await page.locator(`input[name=managers][value="${managers}"]`).check({ force: true });
	await page.locator('#workers').fill(String(workers));
	await page.locator('.go .button').click();
	await page.waitForSelector('#diagram .focus > *');
	return page;
}
