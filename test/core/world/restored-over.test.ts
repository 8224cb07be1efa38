import { expect, test } from 'vitest';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { World } from '../../../src/common/eager-world.ts';

test.each([
	'tar -xzf /root/s.tgz -C /',
	'mkdir /tmp/s; tar -xzf /root/s.tgz -C /tmp/s; cp -r /tmp/s/var/lib/docker/swarm /var/lib/docker'
])("restoring a backup over a new swarm's files brings back the old swarm: %s", (restore) => {
	const world = new World({
		version: 1,
		seed: 1,
		era: '20.10',
		cluster: { machines: numberedMachines(1, 0), formed: true, network: '10.0.0.' },
		lesson: '',
		inputs: [],
		end: 0
	});
	const run = (command: string): string => {
		let output: string | undefined;
		world.run('mgr1', command, ({ stdout, stderr }) => (output = `${stdout}${stderr}`));
		while (output === undefined) world.sim.step();
		return output;
	};
	run('echo x | docker secret create old -');
	run('service docker stop; tar -czf /root/s.tgz /var/lib/docker/swarm; rm -rf /var/lib/docker/swarm');
	run('service docker start; docker swarm init');
	expect(run('docker secret ls -q')).toBe('');
	run(`service docker stop; ${restore}; service docker start`);
	expect(run('docker secret ls')).toContain('old');
});
