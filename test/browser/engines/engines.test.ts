// Smoke-tests all three browser engines: open a lesson, run its commands, view the diagram, reload, start a sandbox, change
// the language, and use a web page that the cluster serves.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { serveStatic, type StaticSite } from '../../support/static-site.ts';
import { Firefox } from './firefox.ts';
import type { Visitor } from './visitor.ts';
import { DIST, OUTPUT } from '../support/site.ts';
import { ALL_BROWSERS } from './browsers.ts';
import { byTier } from '../../support/tiers.ts';

let site: StaticSite;
beforeAll(async () => {
	if (!existsSync(join(DIST, 'index.html'))) throw new Error(`${DIST} is not built: npm run build`);
	site = await serveStatic(DIST);
});
afterAll(() => site.close());

/** Polls a function in the page, for use with a matcher. */
const answers = <A extends unknown[], R>(visitor: Visitor, question: (...args: A) => R, ...args: A) =>
	expect.poll(() => visitor.ask(question, ...args));

const textOf = (selector: string): string => document.querySelector(selector)?.textContent ?? '';
const countOf = (selector: string): number => document.querySelectorAll(selector).length;
const screenOf = (machine: string): string => window.swarmlab.screen(machine);
const isReady = async (): Promise<boolean> => {
	if (!('swarmlab' in window)) return false;
	await window.swarmlab.ready;
	return document.querySelector('#terminal .xterm-rows') !== null;
};
const canBroadcast = (): boolean => {
	try {
		new BroadcastChannel('test').close();
		return true;
	} catch {
		return false;
	}
};

/** A recording of a cluster whose only image serves a web page with a link and a form. */
const poll = {
	version: 1,
	seed: 7,
	era: '28.2',
	lesson: '',
	inputs: [],
	end: 0,
	cluster: {
		machines: [{ name: 'mgr1', role: 'manager', host: 1 }],
		formed: true,
		network: '10.0.0.',
		images: [
			{
				name: 'example/poll',
				tags: ['v1'],
				sizeMb: 5,
				port: 80,
				startsMs: 100,
				log: [],
				access: '',
				stops: 0,
				replies: {
					'/': {
						status: 200,
						type: 'text/html',
						body: '<h1>Poll</h1><form method="post" action="/vote"><input name="why"><button name="v" value="a">A</button></form>'
					},
					'/vote': { status: 200, type: 'text/html', body: '<h1>Thank you</h1><a href="/">back</a>' }
				}
			}
		]
	}
};

/** Opens a file through the page's "Open file" input. */
function openFile(name: string, text: string): void {
	const input = document.querySelector<HTMLInputElement>('input[type=file]')!;
	const files = new DataTransfer();
	files.items.add(new File([text], name, { type: 'application/json' }));
	input.files = files.files;
	input.dispatchEvent(new Event('change', { bubbles: true }));
}

async function takeMainPath(visitor: Visitor): Promise<void> {
	await visitor.open(`${site.origin}/#/lesson/quick-start-swarm/init`);
	await answers(visitor, isReady).toBe(true);
	await visitor.click('[role=tab][data-name=raft]');
	expect(await visitor.ask(countOf, '.focus [data-role=leader]')).toBe(0);

	// By mouse: the first click types the command, and Enter runs it.
	await visitor.click('.command .body');
	await answers(visitor, screenOf, 'moby').toMatch(/\$ docker swarm init$/);
	await visitor.type('\n');
	await answers(visitor, screenOf, 'moby').toMatch(/join-token manager[^]*\$$/);
	await answers(visitor, countOf, '.focus [data-role=leader]').toBe(1);

	// Type the next command directly into the terminal.
	await visitor.type('docker node ls\n');
	await answers(visitor, screenOf, 'moby').toMatch(/moby +Ready +Active +Leader\n[^]*\$$/);
	expect(await visitor.ask(screenOf, 'moby'), 'each key has arrived once').toContain('$ docker node ls\n');

	await visitor.reload();
	await answers(visitor, isReady).toBe(true);
	expect(await visitor.ask(() => location.hash)).toBe('#/lesson/quick-start-swarm/init');

	await visitor.click('header button[lang="zh-CN"]');
	await answers(visitor, textOf, '#lesson h1').toMatch(/\p{Script=Han}/u);
	await visitor.click('header button[lang="en"]');
	await answers(visitor, textOf, '#lesson h1').toBe('Create a swarm');

	await visitor.ask((url) => void (location.href = url), '#/sandbox');
	await answers(visitor, countOf, '.go .button').toBe(1);
	await visitor.click('.go .button');
	await answers(visitor, screenOf, 'mgr1').toMatch(/mgr1 \$$/);

	await visitor.ask(openFile, 'poll.json', JSON.stringify(poll));
	await answers(visitor, countOf, '[role=tab][data-machine]').toBe(1);
	await answers(visitor, screenOf, 'mgr1').toMatch(/mgr1 \$$/);
	await visitor.ask(() =>
		window.swarmlab.run('docker service create -q --name poll -p 8080:80 example/poll:v1', { node: 'mgr1' })
	);
	await visitor.click('[role=tab][data-pane=web]');
	await answers(visitor, countOf, '.web form .button').toBe(1);
	await visitor.click('.web form .button');
	// The pane sets the page's language when it starts to handle its links and forms.
	const heading = (): string =>
		document.querySelector<HTMLIFrameElement>('.web iframe')?.contentDocument?.querySelector('html[lang] h1')
			?.textContent ?? '';
	await answers(visitor, heading).toBe('Poll');
	await visitor.click('button', '.web iframe');
	await answers(visitor, heading).toBe('Thank you');
	await visitor.click('a', '.web iframe');
	await answers(visitor, heading).toBe('Poll');
}

/** Chromium is only included in a full run, because all other test files use it. */
const ENGINES = byTier(
	ALL_BROWSERS.filter(([name]) => name !== 'Chromium'),
	ALL_BROWSERS
);

describe('the main path', () => {
	it.each(ENGINES)('works in %s', async (name, start) => {
		const begun = performance.now();
		const visitor = await start();
		const started = performance.now();
		try {
			await takeMainPath(visitor);
			if (visitor instanceof Firefox) {
				// With cookies blocked, Firefox has no storage and no BroadcastChannel.
				await visitor.blockCookies();
				await visitor.open(`${site.origin}/?again#/lesson/quick-start-swarm/init`);
				await answers(visitor, isReady).toBe(true);
				expect(await visitor.ask(canBroadcast)).toBe(false);
				await visitor.ask(() => window.swarmlab.type('echo hel""lo\r'));
				await answers(visitor, () => window.swarmlab.screen()).toMatch(/\nhello\n.*\$$/);
			}
		} finally {
			mkdirSync(OUTPUT, { recursive: true });
			writeFileSync(join(OUTPUT, `engine-${name}.png`), await visitor.picture());
			await visitor.close();
		}
		const seconds = (from: number, to: number): string => ((to - from) / 1000).toFixed(1);
		console.log(`${name}: started in ${seconds(begun, started)} s, used for ${seconds(started, performance.now())} s`);
	});
});
