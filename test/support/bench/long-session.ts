import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, CDPSession, Page } from 'playwright';
import { applyChange } from '../../../src/core/lesson/files/apply-change.ts';
import { solutionOf, type Action } from '../../../src/core/lesson/lesson-types.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { serveStatic } from '../static-site.ts';
import { freshPage } from './fresh-page.ts';
import { lessonOf } from './whole-lesson.ts';

/** How long a learner waits for various actions at the end of a long lesson, in seconds. */
export interface SessionCost {
	/** Time from Ctrl+Z until the next command has ended. */
	undo: number;
	check: number;
	/** Time from a reload until the step and the terminal's text are visible. */
	visible: number;
	/** Time from a reload until the cluster accepts commands. */
	reload: number;
	/** The heaps of the page and its workers after a garbage collection, in MB. */
	memory: number;
}

const PATIENCE_MS = 600_000;
/** CPU use, as a fraction of one core, below which the page's background work counts as finished. */
const QUIET = 0.08;

/**
 * Plays a lesson and solves its challenge, spending half of `minutes` on the earlier steps and half on the challenge.
 * Pauses run at 100× speed, so the page then gets real time to catch up on its background work.
 */
export function sessionCost(browser: Browser, dist: string, id: string, minutes: number): Promise<SessionCost> {
	return inLesson(browser, dist, id, async (page, system) => {
		const { steps } = await lessonOf(page, dist);
		const challenge = steps.findIndex((step) => step.challenge);
		for (let index = 1; index <= challenge; index++) {
			await passUntil(page, (minutes * 30_000 * index) / challenge);
			// Navigate to the step. The page then runs the commands of any skipped steps itself.
			await page.evaluate((hash) => (location.hash = hash), `#/lesson/${id}/${steps[index]!.id}`);
			await page.locator('#lesson h1', { hasText: steps[index]!.title }).waitFor();
		}
		await passUntil(page, minutes * 60_000);
		await settle(page, system);
		const memory = await heaps(system);

		await page.evaluate(() => window.swarmlab.type('docker service ls\r'));
		await sleep(2000);
		const undo = await page.evaluate(async () => {
			const begun = performance.now();
			document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'z', ctrlKey: true, bubbles: true }));
			await window.swarmlab.run('true');
			return (performance.now() - begun) / 1000;
		});

		const checking = checkTime(page);
		await page.evaluate(() => window.swarmlab.speed(10));
		for (const action of solutionOf(steps[challenge]!)) {
			await settle(page, system);
			await play(page, action);
		}
		const check = await checking;

		await page.evaluate(() => window.swarmlab.type('echo my-$((6*7))\r'));
		const text = page.locator('#terminal', { hasText: 'my-42' });
		await text.waitFor();
		await page.reload({ waitUntil: 'commit' });
		const visible = await page.waitForFunction(
			() =>
				document.querySelector('#lesson h1') &&
				document.getElementById('terminal')?.innerText.includes('my-42') &&
				performance.now() / 1000
		);
		const reload = await page.evaluate(() => window.swarmlab.ready.then(() => performance.now() / 1000));
		return { undo, check, visible: Number(await visible.jsonValue()), reload, memory };
	});
}

/**
 * Measures a lesson with simulated traffic while its tab is hidden for three minutes.
 * @returns the virtual seconds that passed, and the final CPU use in per cent
 */
export function hiddenCost(browser: Browser, dist: string): Promise<{ added: number; cpu: number }> {
	return inLesson(browser, dist, 'ship-updates', async (page, system) => {
		const end = (): Promise<number> => page.evaluate(async () => (await window.swarmlab.recording()).end);
		await page.evaluate(() => window.swarmlab.goto(4));
		const before = await end();
		// An automated browser never hides its pages, so fake the visibility change.
		await page.evaluate(() => {
			Object.defineProperty(document, 'hidden', { value: true });
			document.dispatchEvent(new Event('visibilitychange'));
		});
		await sleep(150_000);
		const cpu = 100 * (await cpuShare(system, 30_000));
		return { added: ((await end()) - before) / 1000, cpu };
	});
}

/** Returns how many seconds the first "Compare with a solution" takes in a lesson's step, counted from 1. */
export function comparisonWait(browser: Browser, dist: string, id: string, step: number): Promise<number> {
	return inLesson(browser, dist, id, async (page, system) => {
		await page.evaluate((number) => window.swarmlab.goto(number), step);
		await settle(page, system);
		await page.getByRole('button', { name: en.step.stuck.title }).click();
		await page.getByRole('menuitem', { name: en.goals.compare }).click();
		const begun = performance.now();
		await page.waitForSelector('#lesson .comparison li');
		return (performance.now() - begun) / 1000;
	});
}

async function inLesson<Result>(
	browser: Browser,
	dist: string,
	id: string,
	measure: (page: Page, system: CDPSession) => Promise<Result>
): Promise<Result> {
	const site = await serveStatic(dist);
	return freshPage(
		browser,
		false,
		() => {},
		async ({ page, system }) => {
			page.setDefaultTimeout(PATIENCE_MS);
			// Without a GPU, animations would compete with the measured work for the CPU.
			await page.emulateMedia({ reducedMotion: 'reduce' });
			await page.goto(`${site.origin}/${id}.html`);
			await page.locator('.xterm-rows').waitFor();
			return measure(page, system);
		}
	).finally(() => site.close());
}

async function passUntil(page: Page, t: number): Promise<void> {
	await page.evaluate(() => window.swarmlab.speed(100));
	await page.waitForFunction((end) => window.swarmlab.now >= end, t, { polling: 50 });
	await page.evaluate(() => window.swarmlab.speed(1));
}

async function cpuShare(system: CDPSession, ms: number): Promise<number> {
	const used = async (): Promise<number> =>
		(await system.send('SystemInfo.getProcessInfo')).processInfo.reduce(
			(sum, { type, cpuTime }) => sum + (type === 'renderer' ? cpuTime : 0),
			0
		);
	const before = await used();
	await sleep(ms);
	return ((await used()) - before) / (ms / 1000);
}

async function settle(page: Page, system: CDPSession): Promise<void> {
	await page.evaluate(() => window.swarmlab.pause());
	while ((await cpuShare(system, 2000)) > QUIET);
	await page.evaluate(() => window.swarmlab.play());
}

async function play(page: Page, action: Action): Promise<void> {
	const run = (node: string, line: string) =>
		page.evaluate(([where, command]) => window.swarmlab.run(command!, { node: where! }), [node, line]);
	if (action.type === 'command') await run(action.node, action.text);
	else if (action.type === 'fault') await page.evaluate((text) => window.swarmlab.fault(text), action.text);
	else if (action.type === 'wait') await sleep(action.ms / 10);
	else {
		const applied = applyChange(action, (await run(action.machine, `cat ${action.path}`)).stdout);
		if (applied.is !== 'new') throw new Error(`can't change ${action.path}`);
		await run(action.machine, `echo ${Buffer.from(applied.text).toString('base64')} | base64 -d > ${action.path}`);
	}
}

/** Returns how many seconds the page spends on the final check that completes the step. */
function checkTime(page: Page): Promise<number> {
	return page.evaluate(
		() =>
			new Promise<number>((resolve) => {
				let since = NaN;
				const timer = setInterval(() => {
					if (document.querySelector('#goals p.reached')) {
						clearInterval(timer);
						resolve((performance.now() - since) / 1000);
					} else if (document.getElementById('test-status')?.textContent.includes('Testing your work'))
						since ||= performance.now();
					else if (document.querySelector('#test-status p')) since = NaN;
				}, 10);
			})
	);
}

async function heaps(system: CDPSession): Promise<number> {
	let bytes = 0;
	for (const { url, targetId } of (await system.send('Target.getTargets')).targetInfos) {
		if (!url.startsWith('http')) continue;
		// Attach to the worker through the raw DevTools protocol, because Playwright has no DevTools session for workers.
		const { sessionId } = await system.send('Target.attachToTarget', { targetId });
		const send = (method: string): Promise<{ usedSize: number }> =>
			new Promise((resolve, reject) => {
				system.on('Target.receivedMessageFromTarget', function hear({ message }) {
					const { id, result } = JSON.parse(message) as { id?: number; result: { usedSize: number } };
					if (id === undefined) return;
					system.off('Target.receivedMessageFromTarget', hear);
					resolve(result);
				});
				system
					.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) })
					.catch(reject);
			});
		await send('HeapProfiler.collectGarbage');
		bytes += (await send('Runtime.getHeapUsage')).usedSize;
		await system.send('Target.detachFromTarget', { sessionId });
	}
	return bytes / 1e6;
}
