// Tests that all labs on a page share one worker without affecting each other.
import type { Browser, CDPSession, Frame, Page } from 'playwright';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import type { Recording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { serveBlog, serveLab, type Served } from '../blog/blog.ts';
import { BUGS, faultySite } from '../support/faulty-site.ts';
import { waitForMachines, throttled } from '../support/waits.ts';
import { connectToChromium } from '../support/shared-browser.ts';

const eager = (options: string): string => `<swarm-lab ${options} loading="eager"></swarm-lab>`;
const SCRIPT = '<script async src="LAB/embed.js"></script>';
const POSTS = {
	three: SCRIPT + eager('lesson="access-mesh"') + eager('cluster="3m2w" view="terminal"') + eager('cluster="1m1w"'),
	two: '<script type="module" src="LAB/embed.js"></script>' + eager('cluster="1m1w"') + eager('cluster="1m1w"')
};

const copySite = faultySite();

let lab: Served;
let blog: Served;
let browser: Browser;
let system: CDPSession;
let page: Page;
beforeAll(async () => {
	lab = await serveLab(copySite());
	blog = await serveBlog(lab.origin, POSTS);
	browser = throttled(await connectToChromium('reduce'));
	system = await browser.newBrowserCDPSession();
});
afterEach(async () => {
	for (const context of browser.contexts()) await context.close();
});
afterAll(async () => {
	await browser.close();
	blog.close();
	lab.close();
});

async function openPost(post: keyof typeof POSTS): Promise<Frame[]> {
	// The tall viewport keeps all labs in view, because off-screen labs pause.
	const context = await browser.newContext({ viewport: { width: 1024, height: 4000 }, locale: 'en-US' });
	page = await context.newPage();
	await page.goto(`${blog.origin}/${post}`);
	await expect.poll(() => page.locator('iframe').count()).toBe(await page.locator('swarm-lab').count());
	const frames: Frame[] = [];
	for (const element of await page.locator('iframe').elementHandles()) {
		const frame = (await element.contentFrame())!;
		await waitForMachines(frame);
		frames.push(frame);
	}
	return frames;
}

const run = (frame: Frame, command: string): Promise<string> =>
	frame.evaluate(async (line) => (await window.swarmlab.run(line)).stdout, command);
/** Like `run`, but returns the error as text if the command fails, as it does when the worker dies. */
const tryToRun = (frame: Frame, command: string): Promise<string> => run(frame, command).catch(String);
const type = (frame: Frame, text: string): Promise<void> => frame.evaluate((keys) => window.swarmlab.type(keys), text);
const screen = (frame: Frame): Promise<string> => frame.evaluate(() => window.swarmlab.screen());

/** Returns the DevTools target IDs of this site's shared workers. */
async function sharedWorkers(): Promise<string[]> {
	const { targetInfos } = await system.send('Target.getTargets');
	return targetInfos
		.filter(({ type, url }) => type === 'shared_worker' && url.startsWith(lab.origin))
		.map(({ targetId }) => targetId);
}

/**
 * Counts the maps in a worker's heap that have a machine's name as a key. The size of the whole heap would say nothing about
 * one lab, because the others keep making copies of their clusters for Undo.
 */
async function mapsWith(machine: string, worker: string): Promise<number> {
	const { sessionId } = await system.send('Target.attachToTarget', { targetId: worker, flatten: false });
	let calls = 0;
	const ask = <Answer>(method: string, params: object): Promise<Answer> =>
		new Promise((resolve) => {
			const id = ++calls;
			system.on('Target.receivedMessageFromTarget', function hear({ message }: { message: string }) {
				const answer = JSON.parse(message) as { id: number; result: Answer };
				if (answer.id !== id) return;
				system.off('Target.receivedMessageFromTarget', hear);
				resolve(answer.result);
			});
			void system.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method, params }) });
		});
	type Evaluated = { result: { objectId: string; value: number } };
	const { result: prototype } = await ask<Evaluated>('Runtime.evaluate', {
		expression: 'Map.prototype'
	});
	const { objects } = await ask<{ objects: { objectId: string } }>('Runtime.queryObjects', {
		prototypeObjectId: prototype.objectId
	});
	const { result: count } = await ask<Evaluated>('Runtime.callFunctionOn', {
		objectId: objects.objectId,
		// A subclass's prototype is listed too, but isn't a map.
		functionDeclaration: `function () { return this.filter((map) => !Object.hasOwn(map, 'constructor') && map.has('${machine}')).length; }`,
		returnByValue: true
	});
	// Release the debugger's list, which would keep the maps from being garbage collected.
	await ask('Runtime.releaseObject', { objectId: objects.objectId });
	await system.send('Target.detachFromTarget', { sessionId });
	return count.value;
}

it('runs all labs of a post in one worker, and frees what belonged to a lab that was removed', async () => {
	const [lesson, large, small] = await openPost('three');
	expect(page.workers()).toEqual([]);
	const [worker, ...others] = await sharedWorkers();
	expect(others).toEqual([]);

	// The other labs stay responsive while one is busy.
	await type(large!, 'while :; do :; done\r');
	await run(small!, 'docker service create --detach --name web nginx');
	await expect.poll(() => run(small!, 'docker service ps web')).toContain('Running');
	expect(await run(lesson!, 'docker service ls -q')).toBe('');
	await type(large!, '\x03');
	await type(large!, 'echo fr""ee\r');
	await expect.poll(() => screen(large!)).toMatch(/\nfree\n/);

	expect(await mapsWith('mgr3', worker!)).toBeGreaterThan(0);
	await page.evaluate(() => document.querySelectorAll('swarm-lab')[1]!.remove());
	await expect.poll(() => mapsWith('mgr3', worker!)).toBe(0);
	expect(await run(small!, 'docker service ls --format {{.Name}}')).toBe('web\n');
	expect(await sharedWorkers()).toEqual([worker]);
});

it('keeps the other labs running when one lab halts the shared worker', async () => {
	const [bad, good] = await openPost('two');
	await run(good!, 'docker service create --detach --name web nginx');
	await page.evaluate(() =>
		addEventListener('swarm:error', ({ target }) => (target as Element).toggleAttribute('data-failed', true))
	);
	await type(bad!, `${BUGS.hangs}\r`);
	await expect.poll(() => page.workers().length).toBeGreaterThan(0);
	await expect.poll(() => tryToRun(good!, 'docker service ls --format {{.Name}}')).toBe('web\n');
	expect(await good!.locator('.note').count()).toBe(0);
	// The faulty lab hangs again in its new worker, and then offers to continue without the command that hangs.
	await bad!.getByRole('button', { name: en.stopped.before }).click();
	await expect.poll(() => tryToRun(bad!, 'echo again')).toBe('again\n');
	const failed = await page.locator('swarm-lab').evaluateAll((all) => all.map((one) => 'failed' in one.dataset));
	expect(failed).toEqual([true, false]);
});

it("keeps a lab's inputs from just before the worker halted", async () => {
	const [bad, good] = await openPost('two');
	// Run commands first, so that no lazy loading delays the inputs below.
	await run(bad!, 'echo a');
	await run(good!, 'echo first > notes');
	await type(bad!, BUGS.hangs);
	await bad!.evaluate(() => {
		new BroadcastChannel('now').onmessage = () => void window.swarmlab.type('\r');
	});
	await good!.evaluate(async () => {
		await window.swarmlab.run('echo last >> notes');
		new BroadcastChannel('now').postMessage('');
	});
	await expect.poll(() => page.workers().length).toBeGreaterThan(0);
	await expect.poll(() => tryToRun(good!, 'cat notes')).toBe('first\nlast\n');
});

const recordingOf = (seed: number, managers: number): Recording => ({
	version: 1,
	seed,
	era: '28.2',
	cluster: {
		machines: Array.from({ length: managers + 1 }, (_, i) => ({
			name: i < managers ? `mgr${i + 1}` : 'wrk1',
			role: i < managers ? 'manager' : 'worker',
			host: i + 1
		})),
		formed: true,
		network: '10.0.0.'
	},
	lesson: '',
	inputs: [
		{ t: 8000, type: 'key', machine: 'mgr1', data: 'docker service create --name web --replicas 4 nginx\r' },
		{ t: 20_000, type: 'run', machine: 'wrk1', command: 'echo "b a" | awk \'{ print $2 }\' | sed s/a/c/', n: 1 },
		{ t: 25_000, type: 'fault', text: 'stop leader' },
		{ t: 40_000, type: 'key', machine: 'wrk1', data: 'docker ps --format "{{.Names}}"\r' }
	],
	end: 90_000
});

it('replays three recordings concurrently, with the same traces as separately', async () => {
	await openPost('two');
	const worker = lab.requested.findLast((path) => /\/worker-[^/]*\.js$/.test(path))!;
	const recordings = [recordingOf(1, 3), recordingOf(2, 1), recordingOf(3, 3)];
	const alone = recordings.map((recording) => {
		const world = new World(recording);
		world.sim.runUntil(recording.end);
		return world.sim.trace.hash();
	});
	expect(new Set(alone).size).toBe(3);
	const frame = page.frames()[1]!;
	const together = await frame.evaluate(
		([url, recordings]) =>
			Promise.all(
				recordings.map(async (recording, i) => {
					const { port: line } = new SharedWorker(url, { name: 'three recordings', type: 'module' });
					const { port1, port2 } = new MessageChannel();
					await new Promise((there) => (line.onmessage = there));
					const lock = `recording ${i}`;
					await new Promise<void>((held) => {
						void navigator.locks.request(lock, () => (held(), new Promise(() => {})));
					});
					line.postMessage({ type: 'lab', lock }, [port2]);
					// These messages follow Comlink's protocol: https://github.com/GoogleChromeLabs/comlink, src/protocol.ts
					const call = (name: string, ...given: unknown[]): Promise<unknown> =>
						new Promise((resolve) => {
							port1.onmessage = ({ data }: MessageEvent<{ value: unknown }>) => resolve(data.value);
							const argumentList = [name, given].map((value) => ({ type: 'RAW', value }));
							port1.postMessage({ id: name, type: 'APPLY', path: ['call'], argumentList });
						});
					await call('start', { recording, playing: false, speed: 1 });
					return call('hash');
				})
			),
		[new URL(worker, lab.origin).href, recordings] as const
	);
	expect(together).toEqual(alone);
});
