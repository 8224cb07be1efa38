import { expect, test } from 'vitest';
import { clusterShape } from '../../../src/core/lesson/parse/cluster-yaml.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { run } from '../../real/replay/play.ts';

test('the largest cluster runs a service with 3,000 replicas', { timeout: 600_000 }, () => {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '28.2',
		cluster: clusterShape({ managers: 7, workers: 200 }, (problem) => {
			throw new Error(problem);
		}),
		lesson: '',
		inputs: [],
		end: 0
	});
	run(world, 'mgr1', 'docker service create -d --name big --replicas 3000 alpine sleep 100000');
	world.sim.runUntil(world.sim.now + 20_000);
	const { stdout } = run(world, 'mgr1', "docker node ls -q | wc -l; docker service ls --format '{{.Replicas}}'");
	console.log(`nodes, replicas: ${stdout.trim().split('\n').join(', ')}`);
	expect(stdout).toBe('207\n3000/3000\n');
	run(world, 'mgr1', 'docker service scale -d big=10');
	world.sim.runUntil(world.sim.now + 30_000);
	expect(run(world, 'mgr1', "docker service ls --format '{{.Replicas}}'").stdout).toBe('10/10\n');
});
