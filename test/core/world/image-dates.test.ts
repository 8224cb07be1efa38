import { expect, test } from 'vitest';
import { ERA_IDS } from '../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/core/world/whole-world.ts';

test.each(ERA_IDS)('with Docker %s no image is from the future', (era) => {
	const cluster = { machines: numberedMachines(1, 0), formed: false, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 4, era, cluster, lesson: '', inputs: [], end: 0 });
	let listed = '';
	const names = ['nginx', 'busybox', 'alpine', 'redis', 'postgres', 'example/thing'];
	world.run('mgr1', `for i in ${names.join(' ')}; do docker pull $i > /dev/null; done; docker images`, (result) => {
		listed = result.stdout;
	});
	world.sim.runUntil(600_000);
	const ages = listed.trim().split('\n').slice(1);
	expect(ages).toHaveLength(names.length);
	for (const line of ages) expect(line).toMatch(/ (\d+|About an?) (days?|weeks?|months?|years?) ago /);
});
