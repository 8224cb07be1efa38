import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, CDPSession, Page } from 'playwright';
import { UsageError } from '../../../src/cli/usage-error.ts';
import { median } from './figures.ts';
import { ask, freshPage, until, type Pair } from './fresh-page.ts';
import { FAST, hostOver, SLOW, type Host } from './slow-host.ts';
import { showWholeLesson } from './whole-lesson.ts';

/**
 * The pages to load: two lessons (each directly and through the start page), a sandbox with five machines, and a baseline
 * page with only a terminal and a worker.
 */
const OPENED = [
	{ name: 'Pi lesson', address: 'pi-swarm-mode.html', command: 'docker swarm init', isWhole: true },
	{ name: 'first lesson', address: 'first-swarm.html', command: 'docker swarm init', isWhole: true },
	{ name: 'Pi, by #', address: '#/lesson/pi-swarm-mode', command: 'docker swarm init' },
	{ name: 'first, by #', address: '#/lesson/first-swarm', command: 'docker swarm init' },
	{ name: 'sandbox of 5', address: '#/sandbox', command: 'docker service ls' },
	{ name: 'bare terminal', address: '', command: undefined }
] as const;

/** Performance targets, in milliseconds and bytes. */
const GOALS = {
	/** Target time until the page accepts typing: a third of what it took without load optimizations (40 % on a slow machine). */
	usable: { fast: 380, slow: 2240 },
	bytes: 250_000,
	longest: 50,
	/** Target for total blocking time, in ms: no worse than the best of the other websites that embed a terminal. */
	blocked: { fast: 196, slow: 867 },
	/** Target for extra typing latency: one frame at 60 Hz. */
	key: 1000 / 60,
	idle: 0.01
} as const;

/**
 * Time to wait before measuring idle CPU use. The page reduces its activity after 20 idle seconds (see
 * app/simulation/worker/frame-sender.ts), and V8 then runs a final garbage collection.
 */
const REST_MS = 32_000;
/** How long to measure idle CPU use. CPU time has a resolution of 10 ms, so a short period would have a large rounding error. */
const IDLE_MS = 40_000;

export interface Load {
	name: string;
	/** Real milliseconds until the first typed letter is on the screen. */
	usable: Pair;
	/** Compressed bytes downloaded by the time the page is usable. */
	bytes: number;
	/** Bytes downloaded once the diagrams, the first commands and the first swarm have loaded. */
	firstSwarm: number | undefined;
	/** Bytes downloaded by the last step of a lesson. */
	whole: number | undefined;
	/** The longest main-thread task while the page is loading. */
	longest: Pair;
	/** Total blocking time while loading: the sum of each task's time beyond 50 ms. */
	blocked: Pair;
	/** The longest main-thread task while jumping to a lesson's last step and then viewing the other steps, without throttling. */
	longestLater: number | undefined;
	/** Time until a command that's typed immediately has finished. Undefined for a page without commands. */
	command: Pair | undefined;
	/** The terminal's extra key latency, compared with a plain input field on the same page. */
	key: Pair;
	/** CPU use of the idle page as a fraction of one core, for its main thread and for the whole browser. */
	idle: { page: number; browser: number } | undefined;
}

/**
 * Measures the loading of each page in OPENED.
 * @param isQuick skips the idle measurement, which takes more than a minute per page
 * @param only only load pages whose name contains this text
 */
export async function pageLoads(
	browser: Browser,
	site: string,
	bare: string,
	times: number,
	isQuick = false,
	only = ''
): Promise<Load[]> {
	const loads: Load[] = [];
	const chosen = OPENED.filter(({ name }) => name.includes(only));
	if (chosen.length === 0)
		throw new UsageError(
			`no page's name contains "${only}". They're called: ${OPENED.map(({ name }) => name).join(', ')}`
		);
	for (const opened of chosen) {
		const folder = opened.command ? site : bare;
		const results: Record<'fast' | 'slow', Result[]> = { fast: [], slow: [] };
		let idle: Load['idle'];
		for (const speed of ['fast', 'slow'] as const) {
			const host = await hostOver(folder, speed === 'fast' ? FAST : SLOW);
			for (let i = 0; i < times; i++) {
				const isLast = !isQuick && speed === 'fast' && i === times - 1;
				const { idle: measured, ...result } = await load(browser, host, opened, speed === 'slow', isLast);
				results[speed].push(result);
				if (measured) idle = measured;
			}
			host.close();
		}
		const of = (speed: 'fast' | 'slow', value: (result: Result) => number): number => median(results[speed].map(value));
		const both = (value: (result: Result) => number) => ({ fast: of('fast', value), slow: of('slow', value) });
		loads.push({
			name: opened.name,
			usable: both(({ usable }) => usable),
			bytes: of('slow', ({ bytes }) => bytes),
			firstSwarm: opened.command && of('fast', ({ firstSwarm }) => firstSwarm),
			whole: 'isWhole' in opened ? of('fast', ({ whole }) => whole) : undefined,
			longest: both(({ longest }) => longest),
			blocked: both(({ blocked }) => blocked),
			longestLater: 'isWhole' in opened ? of('fast', ({ longestLater }) => longestLater) : undefined,
			command: opened.command && both(({ command }) => command),
			key: both(({ key }) => key),
			idle
		});
	}
	return loads;
}

interface Result {
	usable: number;
	bytes: number;
	firstSwarm: number;
	whole: number;
	longest: number;
	blocked: number;
	longestLater: number;
	command: number;
	key: number;
}

async function load(
	browser: Browser,
	host: Host,
	opened: (typeof OPENED)[number],
	isSlow: boolean,
	measuresIdle: boolean
): Promise<Result & { idle?: { page: number; browser: number } }> {
	const { address, command } = opened;
	return freshPage(browser, isSlow, watch, async ({ page, own, system }) => {
		host.sent();
		await page.goto(`${host.origin}/${address}`, { waitUntil: 'commit' });
		if (address === '#/sandbox') await until(own, START_SANDBOX);
		const usable = await until(own, 'document.documentElement?.dataset.usable');
		const bytes = host.sent((await ask(own, 'performance.timeOrigin')) + usable);
		let ended = NaN;
		if (command) {
			// `watch` has already typed the `d` of `docker`. If the page loses a key while loading, the command fails.
			await page.keyboard.type('ocker node ls');
			await page.keyboard.press('Enter');
			ended = await until(own, 'document.documentElement.dataset.ended');
		}
		// Wait for the diagrams and other modules, which load after those that the command needs.
		await host.rest();
		const longest = await ask(own, 'document.documentElement.dataset.longest');
		const blocked = await ask(own, 'document.documentElement.dataset.blocked');
		if (command && !isSlow) await run(page, host, command);
		const firstSwarm = bytes + host.sent();
		const key = (await measureKeys(page, 'terminal')) - (await measureKeys(page, 'field'));
		const idle = measuresIdle && (await idleShares(page, system));
		await ask(own, 'document.documentElement.dataset.longest = 0');
		if ('isWhole' in opened && !isSlow) {
			await showWholeLesson(page, host.directory);
			await sleep(500);
			await host.rest();
		}
		const whole = firstSwarm + host.sent();
		const longestLater = await ask(own, 'document.documentElement.dataset.longest');
		return {
			usable,
			bytes,
			firstSwarm,
			whole,
			longest,
			blocked,
			longestLater,
			command: ended,
			key,
			...(idle && { idle })
		};
	});
}

/** A script that starts a sandbox with three managers and two workers. */
const START_SANDBOX = `(() => {
	const start = document.querySelector('.go .button');
	if (!start) return 0;
	setTimeout(() => start.click());
	return 1;
})()`;

/**
 * Runs in the page. Types `d` as soon as input is accepted, and records when the letter appears and when `docker node ls`
 * finishes. Also records tasks that take more than 50 ms.
 */
function watch(): void {
	// The document has no root element yet, so it's looked up in the callback.
	new PerformanceObserver((list) => {
		const { dataset } = document.documentElement;
		for (const { duration } of list.getEntries()) {
			dataset['longest'] = String(Math.max(Number(dataset['longest'] ?? 0), duration));
			dataset['blocked'] = String(Number(dataset['blocked'] ?? 0) + duration - 50);
		}
	}).observe({ type: 'longtask', buffered: true });
	let isTyped = false;
	const look = (): void => {
		const input = document.querySelector<HTMLElement>('.first-screen textarea, .xterm-helper-textarea');
		const text = document.querySelector('.first-screen:has(textarea), .xterm-rows')?.textContent ?? '';
		const { dataset } = document.documentElement;
		if (input && !isTyped && text.includes('$')) {
			input.focus();
			isTyped = document.execCommand('insertText', false, 'd');
		}
		if (/\$\s+d/.test(text)) dataset['usable'] ??= String(performance.now());
		if (/\$ docker node ls[^$]*(HOSTNAME|swarm manager)[^$]*\$/.test(text))
			dataset['ended'] = String(performance.now());
		else requestAnimationFrame(look);
	};
	requestAnimationFrame(look);
}

/** Types a command, and waits until the modules that it needs have loaded. */
async function run(page: Page, host: Host, command: string): Promise<void> {
	await page.keyboard.type(command);
	await page.keyboard.press('Enter');
	await page.waitForFunction(
		(line) => {
			const text = document.querySelector('.xterm-rows')?.textContent ?? '';
			return text.slice(text.lastIndexOf(line) + line.length).includes('$');
		},
		command,
		{ polling: 'raf', timeout: 120_000 }
	);
	await host.rest();
}

const KEYS = 15;

/** Types letters into the terminal or a plain input field, and returns the median milliseconds until a letter appears. */
async function measureKeys(page: Page, where: 'terminal' | 'field'): Promise<number> {
	await page.evaluate((place) => {
		const taken: number[] = [];
		let pressed = 0;
		const { port1, port2 } = new MessageChannel();
		// Stop the timer in a MessageChannel handler, which runs after the browser has painted the current frame.
		port1.onmessage = ({ data }: MessageEvent<number>) => {
			taken.push(performance.now() - data);
			document.documentElement.dataset['keys'] = JSON.stringify(taken);
		};
		const drawn = (): void => {
			if (pressed > 0) port2.postMessage(pressed);
			pressed = 0;
		};
		addEventListener('keydown', (event) => (pressed = event.timeStamp), true);
		document.documentElement.dataset['keys'] = '[]';
		if (place === 'field') {
			const field = document.body.appendChild(document.createElement('input'));
			field.style.cssText = 'position:fixed;inset:0 auto auto 0;z-index:99';
			field.oninput = () => requestAnimationFrame(drawn);
			field.focus();
		} else {
			document.querySelector<HTMLElement>('.xterm-helper-textarea')!.focus();
			const rows = document.querySelector('.xterm-rows')!;
			const letters = (): number => rows.textContent.split('x').length;
			let before = letters();
			new MutationObserver(() => {
				if (letters() > before) drawn();
				before = letters();
			}).observe(rows, { subtree: true, childList: true, characterData: true });
		}
	}, where);
	for (let i = 1; i <= KEYS; i++) {
		await page.keyboard.press('x');
		await page.waitForFunction(
			(count) => (JSON.parse(document.documentElement.dataset['keys']!) as number[]).length >= count,
			i,
			{ polling: 20, timeout: 60_000 }
		);
	}
	// Remove the field, because its blinking cursor would count as the page's work.
	if (where === 'field') {
		await page.evaluate(() => {
			document.querySelector('body > input')!.remove();
			document.querySelector<HTMLElement>('.xterm-helper-textarea')!.focus();
		});
	}
	return median(JSON.parse((await page.getAttribute('html', 'data-keys'))!) as number[]);
}

async function idleShares(page: Page, system: CDPSession): Promise<{ page: number; browser: number }> {
	const seconds = async (): Promise<{ page: number; browser: number }> => {
		const { processInfo } = await system.send('SystemInfo.getProcessInfo');
		const renderers = processInfo.filter(({ type }) => type === 'renderer');
		return {
			page: renderers.reduce((sum, { id, cpuTime }) => sum + (mainThreadSeconds(id) ?? cpuTime), 0),
			browser: processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)
		};
	};
	await page.waitForTimeout(REST_MS);
	const before = await seconds();
	await page.waitForTimeout(IDLE_MS);
	const after = await seconds();
	const share = (from: number, to: number): number => ((to - from) * 1000) / IDLE_MS;
	return { page: share(before.page, after.page), browser: share(before.browser, after.browser) };
}

/** Returns the CPU seconds of a process's main thread, or undefined on systems without /proc. */
function mainThreadSeconds(id: number): number | undefined {
	try {
		return Number(readFileSync(`/proc/${id}/task/${id}/schedstat`, 'utf8').split(' ')[0]) / 1e9;
	} catch {
		return undefined;
	}
}

/** Formats the results, and marks missed targets with `*`. */
export function loadTable(loads: readonly Load[]): string {
	const line = (first: string, goal: string, ...cells: readonly string[]): string =>
		first.padEnd(34) + [goal, ...cells].map((cell) => cell.padStart(15)).join('');
	const mark = (text: string, isMet: boolean): string => (isMet ? text : `${text} *`);
	const pair = ({ fast, slow }: Pair, most: Pair = { fast: Infinity, slow: Infinity }): string =>
		mark(`${fast.toFixed(0)} / ${slow.toFixed(0)}`, fast <= most.fast && slow <= most.slow);
	const both = (most: number): Pair => ({ fast: most, slow: most });
	const percent = (share: number): string => (share * 100).toFixed(1);
	const kilobytes = (bytes: number | undefined, most: number): string =>
		bytes === undefined ? '' : mark((bytes / 1000).toFixed(0), bytes <= most);
	const { usable, bytes, longest, blocked, key, idle } = GOALS;
	return `${[
		line('fast / slow', 'goal', ...loads.map(({ name }) => name)),
		line('prompt takes keys, ms', pair(usable), ...loads.map((load) => pair(load.usable, usable))),
		line('downloaded until then, kB', kilobytes(bytes, bytes), ...loads.map((load) => kilobytes(load.bytes, bytes))),
		line('until the first swarm, kB', '', ...loads.map((load) => kilobytes(load.firstSwarm, Infinity))),
		line('a whole lesson, kB', '', ...loads.map((load) => kilobytes(load.whole, Infinity))),
		line(
			'longest task while loading, ms',
			longest.toFixed(0),
			...loads.map((load) => pair(load.longest, both(longest)))
		),
		line(
			'longest task in all steps, ms',
			longest.toFixed(0),
			...loads.map(({ longestLater: ms }) => (ms === undefined ? '' : mark(ms.toFixed(0), ms <= longest)))
		),
		line('main thread blocked, ms', pair(blocked), ...loads.map((load) => pair(load.blocked, blocked))),
		line('docker node ls, typed at once, ms', '', ...loads.map(({ command }) => (command ? pair(command) : ''))),
		line('letter later than in a field, ms', key.toFixed(0), ...loads.map((load) => pair(load.key, both(key)))),
		line(
			'idle: main thread / browser, %',
			percent(idle),
			...loads.map((load) =>
				load.idle
					? mark(
							`${percent(load.idle.page)} / ${percent(load.idle.browser)}`,
							Math.max(load.idle.page, load.idle.browser) < idle
						)
					: ''
			)
		)
	].join('\n')}\n`;
}
