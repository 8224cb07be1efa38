// Tests the library API: `import { createWorld } from 'swarmlab'`.
import { describe, expect, it } from 'vitest';
import { createWorld, replay } from '../../src/cli/create-world.ts';

describe('a world', () => {
	it('runs commands, advances time and injects faults', () => {
		const world = createWorld({ cluster: '3m1w' });
		expect(world.machines).toEqual(['mgr1', 'mgr2', 'mgr3', 'wrk1']);
		expect(world.run('docker service create --detach --name web --replicas 4 nginx').code).toBe(0);
		const before = world.now;
		world.wait('20s');
		expect(world.now).toBe(before + 20_000);
		expect(world.snapshot().services['web']).toMatchObject({ running: 4, on: { wrk1: 1 } });
		const { leader } = world.snapshot().swarm;
		world.fault('stop leader');
		world.wait(30_000);
		expect(world.snapshot().swarm.leader).not.toBe(leader);
		expect(world.run('hostname; cd /tmp', { node: 'mgr2' })).toEqual({ code: 0, stdout: 'mgr2\n', stderr: '' });
		expect(world.run('pwd', { node: 'mgr2' }).stdout).toBe('/tmp\n');
	});

	it('starts without a swarm when given machine names', () => {
		const world = createWorld({ cluster: ['one', 'two'], era: '1.12.0-rc1' });
		expect(world.run('docker node ls')).toMatchObject({ code: 1, stdout: '' });
		expect(world.run('docker --version', { node: 'two' }).stdout).toContain('1.12.0-rc1');
	});

	it('can be replayed and then continued', () => {
		const world = createWorld({ cluster: '3m0w', seed: 5 });
		world.run('docker service create --detach --name web nginx');
		world.fault('power off mgr3');
		world.wait('15s');
		const copy = replay(JSON.parse(JSON.stringify(world.recording())));
		expect(copy.now).toBe(world.now);
		expect(copy.hash()).toBe(world.hash());
		for (const one of [world, copy]) one.run('docker service scale --detach web=3');
		expect(copy.hash()).toBe(world.hash());
		expect(createWorld({ cluster: '3m0w', seed: 6 }).hash()).not.toBe(createWorld({ cluster: '3m0w' }).hash());
	});

	it('rejects invalid calls with an explanation', () => {
		const world = createWorld();
		expect(() => world.run('ls', { node: 'mgr2' })).toThrow(
			"there's no machine called `mgr2`. Available machines: mgr1"
		);
		expect(() => world.run('sleep infinity')).toThrow('still running after 10 virtual minutes');
		expect(() => world.wait('soon')).toThrow("`soon` isn't a duration");
		expect(() => world.wait(-1)).toThrow("`-1` isn't a duration");
		expect(() => world.fault('stop mgr9')).toThrow('mgr9');
		expect(() => createWorld({ cluster: '9m' })).toThrow("`9m` isn't a cluster size");
		expect(() => createWorld({ cluster: [] })).toThrow('different names');
		expect(() => createWorld({ era: '3.0' })).toThrow('3.0');
		expect(() => createWorld({ seed: 0.5 })).toThrow("0.5 isn't a valid seed");
	});
});
