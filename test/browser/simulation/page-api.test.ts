// Tests every documented method of `window.swarmlab` against the real simulation.
import { describe, expect, it } from 'vitest';
import { pauseClock } from '../support/waits.ts';
import { shows, startSandbox, useSite } from '../support/site.ts';
import { openExtra } from '../support/workspace.ts';
import { advanceWorkerClock } from '../support/worker.ts';

const site = useSite().withoutMotion();

describe('window.swarmlab', () => {
	it('has the documented members, which run commands, type into terminals and read them', async () => {
		const page = await site.open();
		expect(await page.evaluate(() => Object.keys(window.swarmlab).sort())).toEqual([
			'fault',
			'goto',
			'hash',
			'now',
			'pause',
			'play',
			'ready',
			'recording',
			'reset',
			'run',
			'screen',
			'snapshot',
			'speed',
			'type'
		]);

		// `run` keeps each machine's shell between calls.
		const run = (command: string, node?: string) =>
			page.evaluate(([line, name]) => window.swarmlab.run(line!, name ? { node: name } : {}), [command, node]);
		expect(await run('echo out; echo err >&2; exit 3')).toEqual({ code: 3, stdout: 'out\n', stderr: 'err\n' });
		expect(await run('x=5; cd /tmp', 'pi1')).toMatchObject({ code: 0 });
		expect(await run('echo $x $PWD $(hostname)', 'pi1')).toMatchObject({ stdout: '5 /tmp pi1\n' });
		expect(await run('docker node ls', 'pi1')).toMatchObject({ code: 1, stdout: '' });
		await expect(run('ls', 'pi9')).rejects.toThrow(
			"swarmlab: there's no machine called pi9. Available machines: pi6, pi1"
		);

		await page.evaluate(() => window.swarmlab.type('echo $HOSTNAME\r', { node: 'pi1' }));
		await shows(page, 'pi1', /^root@pi1 \$ echo \$HOSTNAME\npi1\nroot@pi1 \$$/);
		expect(await page.locator('[role=tab][data-machine=pi1]').getAttribute('aria-selected')).toBe('true');
		expect(await page.evaluate(() => window.swarmlab.screen())).toContain('echo $HOSTNAME');
	});

	it('needs a cluster, injects faults into it, and resets it', async () => {
		const page = await site.open('#/sandbox');
		await expect(page.evaluate(() => window.swarmlab.snapshot())).rejects.toThrow(
			'swarmlab: no machines are running yet'
		);
		await startSandbox(page, 1, 1);
		const fault = (text: string): Promise<void> => page.evaluate((words) => window.swarmlab.fault(words), text);
		await fault('stop wrk1');
		await expect
			.poll(() => page.locator('[role=tab][data-machine=wrk1]').getAttribute('aria-label'))
			.toBe('wrk1, down');
		await expect(fault('stop wrk9')).rejects.toThrow(/Error: fault: .*wrk9/);

		await page.evaluate(() => window.swarmlab.run('docker service create -d --name web nginx', { node: 'mgr1' }));
		await page.evaluate(() => window.swarmlab.reset());
		expect(await page.evaluate(() => window.swarmlab.snapshot())).toMatchObject({
			nodes: { wrk1: { state: 'ready' } }
		});
		expect(await page.evaluate(() => window.swarmlab.run('docker service ls -q', { node: 'mgr1' }))).toMatchObject({
			code: 0,
			stdout: ''
		});
	});

	it('controls virtual time, and has the same hash while nothing happens', async () => {
		const page = await site.open();
		await pauseClock(page);
		expect(await page.evaluate(() => window.swarmlab.recording())).toMatchObject({
			version: 1,
			era: '1.12.0-rc1',
			lesson: 'pi-swarm-mode',
			cluster: { formed: false }
		});
		const hash = await page.evaluate(() => window.swarmlab.hash());
		expect(hash).toMatch(/^[0-9a-f]{16}$/);
		expect(await page.evaluate(() => window.swarmlab.hash())).toBe(hash);
		const then = await page.evaluate(() => window.swarmlab.now);
		expect(await advanceWorkerClock(page, 400)).toBe(then);
		expect(await page.evaluate(() => window.swarmlab.now)).toBe(then);
		await page.evaluate(() => {
			window.swarmlab.speed(50);
			window.swarmlab.play();
		});
		await expect.poll(() => page.evaluate(() => window.swarmlab.now)).toBeGreaterThan(then + 10_000);
	});

	it('goto: plays up to a step given by ID or number, and reports unknown steps', async () => {
		const page = await site.open();
		await page.evaluate(() => window.swarmlab.goto('five'));
		expect(await page.locator('h1').textContent()).toBe('Get five different answers');
		const snapshot = (await page.evaluate(() => window.swarmlab.snapshot())) as {
			services: Record<string, { running: number }>;
			nodes: object;
		};
		expect(snapshot.services['whoami']?.running).toBe(1);
		expect(Object.keys(snapshot.nodes).sort()).toEqual(['pi1', 'pi6']);
		expect(await page.evaluate(() => window.swarmlab.now)).toBeLessThan(60_000);
		await page.evaluate(() => window.swarmlab.goto(2));
		expect(await page.locator('h1').textContent()).toBe('Check the Docker version');
		const said = await page.evaluate(() =>
			window.swarmlab.goto('nowhere').then(
				() => '',
				(error: Error) => error.message
			)
		);
		expect(said).toMatch(/no step nowhere.*before, version/);
	});

	it("opens a lesson if it's called on the start page", async () => {
		const page = await site.open('');
		expect(await page.evaluate(() => window.swarmlab.run('hostname'))).toMatchObject({ stdout: 'mgr1\n', code: 0 });
		expect(new URL(page.url()).hash).toMatch(/^#\/lesson\//);
	});

	it('accepts playback calls on the start page too', async () => {
		const page = await site.open('');
		const before = await page.evaluate(() => {
			const { swarmlab } = window;
			const seen = [swarmlab.now, swarmlab.screen()];
			swarmlab.speed(5);
			swarmlab.pause();
			return seen;
		});
		expect(before).toEqual([0, '']);
		await openExtra(page, 'timeline');
		await page.waitForSelector('#time[data-playing=false]');
		await expect.poll(() => page.locator('.controls .speed').textContent()).toContain('5×');
	});
});
