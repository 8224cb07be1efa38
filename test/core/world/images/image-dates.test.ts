import { expect, test } from 'vitest';
import { ERA_IDS } from '../../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

test.each(ERA_IDS)('with Docker %s no image is from the future', (era) => {
	const cluster = { machines: numberedMachines(1, 0), formed: false, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 4, era, cluster, lesson: '', inputs: [], end: 0 });
	let listed = '';
	const names = ['nginx', 'busybox', 'alpine', 'redis', 'postgres', 'example/thing'];
	world.run(
		'mgr1',
		`for i in ${names.join(' ')}; do docker pull $i > /dev/null; done; docker images --digests`,
		(result) => {
			listed = result.stdout;
		}
	);
	world.sim.runUntil(600_000);
	const ages = listed.trim().split('\n').slice(1);
	expect(ages).toHaveLength(names.length);
	for (const line of ages) expect(line).toMatch(/ (\d+|About an?) (days?|weeks?|months?|years?) ago /);
});

test.each([
	['1.12.0-rc1', /^1:M 20 Jun [\d:.]+ # Server started, Redis version 3\.2\.0$/m],
	['1.12.3', /^1:M 16 Nov [\d:.]+ # Server started, Redis version 3\.2\.5$/m],
	['19.03', /^1:C 05 Oct 2020 [\d:.]+ # Redis version=6\.0\.8,/m],
	['28.2', /^1:C 16 Jun 2025 [\d:.]+ \* Redis version=8\.0\.2,/m]
] as const)('with Docker %s, Redis logs a version that existed then', (era, line) => {
	const cluster = { machines: numberedMachines(1, 0), formed: false, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 4, era, cluster, lesson: '', inputs: [], end: 0 });
	let log = '';
	world.run('mgr1', 'docker run -d --name db redis > /dev/null; sleep 3; docker logs db', ({ stdout }) => {
		log = stdout;
	});
	world.sim.runUntil(120_000);
	expect(log).toMatch(line);
});
