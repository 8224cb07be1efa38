import { expect, test } from 'vitest';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { World } from '../../../../src/common/eager-world.ts';

test('versions of an image share their base, which is only pulled once', () => {
	const world = new World({
		version: 1,
		seed: 1,
		era: '19.03',
		cluster: { machines: numberedMachines(1, 0), formed: false, network: '10.0.0.' },
		lesson: '',
		inputs: [],
		end: 0
	});
	/** Pulls a tag. Returns each layer's final status, and the elapsed time. */
	const pull = (tag: string): { layers: string[][]; ms: number } => {
		const begin = world.sim.now;
		let output: string | undefined;
		world.run('mgr1', `docker pull nigelpoulton/tu-demo:${tag}`, ({ stdout }) => (output = stdout));
		while (output === undefined) world.sim.step();
		const lines = [...output.matchAll(/^([0-9a-f]{12}): (.*)$/gm)].map(([, id, status]) => [id!, status!] as const);
		return { layers: [...new Map(lines)].map((layer) => [...layer]), ms: world.sim.now - begin };
	};
	const first = pull('v1');
	const second = pull('v2');
	const [base] = first.layers;
	expect(first.layers.map(([, status]) => status)).toEqual(['Pull complete', 'Pull complete']);
	expect(second.layers).toEqual([
		[base![0], 'Already exists'],
		[expect.any(String), 'Pull complete']
	]);
	expect(second.ms).toBeLessThan(first.ms / 2);
});
