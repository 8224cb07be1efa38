import { expect, test } from 'vitest';
import {
	INITIAL_RECORDING,
	FAULT,
	FAULT_AT,
	sceneOf,
	type Scene
} from '../../../../src/app/course/contents/demo/story.ts';
import { replicasView, type ReplicasViewModel } from '../../../../src/core/view/replicas/replicas.ts';
import { World } from '../../../../src/common/eager-world.ts';

test("the start page's swarm does what its captions say", () => {
	const world = new World(INITIAL_RECORDING);
	const view = (): ReplicasViewModel => replicasView(world.view, () => 'worker');
	world.sim.runUntil(INITIAL_RECORDING.end);
	expect(view().columns.map(({ tasks }) => tasks.length)).toEqual([2, 2, 2]);
	const running = new Map<Scene, number>();
	for (let t = INITIAL_RECORDING.end; t <= FAULT_AT + 30_000; t += 250) {
		world.sim.runUntil(t);
		if (!running.has(sceneOf(view()))) running.set(sceneOf(view()), view().services[0]!.running);
		if (t === FAULT_AT) expect(world.fault(FAULT)).toEqual({});
	}
	expect([...running]).toEqual([
		['healthy', 6],
		['unnoticed', 4],
		['replacing', 4],
		['healed', 6]
	]);
});
