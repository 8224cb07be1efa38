// Runs the tests of a challenge or an incident on a copy of the learner's cluster. This module is loaded on demand.
import type { Play } from '../../../core/lesson/run/player.ts';
import type { LessonRunner } from '../../../core/lesson/run/runner.ts';
import { WorldMachines } from '../../../core/lesson/run/world-machines.ts';
import { activityAfter, type TestActivity } from '../../../core/lesson/run/test-activity.ts';
import type { Host } from './host.ts';
import type { WorldInstance } from './world-instance.ts';
import type { Pacer } from './pacer.ts';

export { testFix } from '../../../core/lesson/incident/test-fix.ts';
export { testStep } from '../../../core/lesson/run/test-step.ts';

/** How long a test may run before yielding to the learner's simulation and keystrokes, in real ms. */
const SLICE_MS = 16;

/**
 * Runs a standby world up to the present, and then runs `test` on it. An error doesn't stop the learner's simulation.
 * @throws if the test throws, or if the learner's simulation is replaced in the meantime
 */
export async function testCopy<Result>(
	{ world, lesson }: WorldInstance,
	test: (runner: LessonRunner, machines: WorldMachines) => Play<Result>,
	pacer: Pacer,
	host: Host
): Promise<Result> {
	const { generation } = pacer;
	const { sim } = world;
	const machines = new WorldMachines(world);
	let activity: TestActivity = { kind: 'copy', machines: [] };
	const play = (function* (end: number) {
		yield* machines.wait(end - sim.now);
		activity = { kind: 'settle', machines: [] };
		sim.trace.listen((event) => (activity = activityAfter(activity, event, lesson!.step)));
		return yield* test(lesson!, machines);
	})(pacer.requireWorld().sim.now);
	try {
		while (generation === pacer.generation) {
			const begun = host.clock();
			// Start the timer before the slice, so that the browser's minimum delay of 4 ms overlaps with the work.
			const yielded = pacer.yieldToEventLoop();
			while (!sim.pendingModule && host.clock() - begun < SLICE_MS) {
				const next = play.next();
				if (next.done) return next.value;
			}
			pacer.testing = activity;
			pacer.frames.flush(false);
			await (sim.pendingModule ? pacer.factory!.load(sim.pendingModule) : yielded);
		}
		throw new Error('another world was started');
	} finally {
		pacer.testing = undefined;
		pacer.frames.flush(false);
	}
}
