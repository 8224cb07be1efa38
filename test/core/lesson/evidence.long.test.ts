import { expect, it } from 'vitest';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { Evidence } from '../../../src/core/lesson/snapshot/evidence.ts';
import { FACT_READERS, takeSnapshot, type ClusterFacts } from '../../../src/core/lesson/snapshot/snapshot.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

it('never gives goals outdated facts about the cluster', () => {
	const cluster = { machines: numberedMachines(3, 0), formed: true, network: DEFAULT_NETWORK };
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: DEFAULT_ERA,
		cluster,
		lesson: '',
		inputs: [],
		end: 0
	});
	const { sim, view } = world;
	const evidence = new Evidence(sim, view, () => {});
	const made = new Set<unknown>();
	const names = Object.keys(FACT_READERS) as (keyof ClusterFacts)[];
	let looks = 0;
	const lines = [
		'docker service create --name web --replicas 2 -p 80:80 nginx',
		'visitors on 80; curl mgr2',
		'fault stop mgr2'
	];
	for (const [step, line] of lines.entries()) {
		evidence.enter(step);
		world.run('mgr1', line, () => {});
		for (const end = sim.now + 20_000; sim.now < end; looks++) {
			made.add(evidence.fact('services'));
			const snapshot = takeSnapshot(view, evidence);
			expect(JSON.stringify(names.map((name) => snapshot[name]))).toBe(
				JSON.stringify(names.map((name) => FACT_READERS[name](view, evidence)))
			);
			sim.step();
		}
	}
	console.log(`facts: made ${made.size} times for ${looks} looks`);
	expect(view.visitors.get('80')!.tally.served).toBeGreaterThan(20);
	expect(evidence.fact('machines')['mgr2']!.up).toBe(false);
	expect(made.size).toBeLessThan(looks / 4);
});
