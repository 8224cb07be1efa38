import { expect, it } from 'vitest';
import { emptySwarm } from '../../../src/core/drill/input.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { Evidence } from '../../../src/core/lesson/snapshot/evidence.ts';
import { World } from '../../../src/common/eager-world.ts';

it("remembers the learner's command after more than a thousand health checks", () => {
	const world = new World(emptySwarm(DEFAULT_ERA));
	const evidence = new Evidence(world.sim, world.view, () => {});
	evidence.enter(0);
	world.run('mgr1', 'docker run -d --health-cmd ls --health-interval 10ms alpine sleep 999', () => {});
	world.sim.runUntil(world.sim.now + 120_000);
	expect(evidence.programs()).toHaveLength(1000);
	expect(evidence.programs()[0]!.name).toMatch(/^docker .*run$/);
});
