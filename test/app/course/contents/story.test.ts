import { expect, test } from 'vitest';
import { playTour } from '../../../../src/app/course/contents/demo/play-tour.ts';
import { INITIAL_RECORDING } from '../../../../src/app/course/contents/demo/story.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { replicasView } from '../../../../src/core/view/replicas/replicas.ts';
import { demo } from '../../../../src/languages/en/demo.ts';
import { WorldStage } from '../watch/world-stage.ts';

test.each([true, false])("the start page's tour does what its captions say (time to read: %s)", async (isReading) => {
	const world = new World(INITIAL_RECORDING);
	const running = (): number => replicasView(world.view, () => 'manager').services[0]!.running;
	world.sim.runUntil(INITIAL_RECORDING.end);
	expect([running(), world.view.leader()?.machine, world.view.requestCount]).toEqual([2, 'mgr1', 1]);
	expect(await playTour(new WorldStage(world, isReading), world.view, demo)).toBe(true);
	expect([running(), world.view.requestCount]).toEqual([6, 2]);
});
