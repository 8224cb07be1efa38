// Runs the tests of a challenge or an incident on a copy of the learner's world. It's loaded with the first step that has some.
import type { Play } from '../../../core/lesson/player.ts';
import type { LessonRunner } from '../../../core/lesson/runner.ts';
import { WorldMachines } from '../../../core/lesson/world-machines.ts';
import { activityAfter, type TestActivity } from '../../../core/lesson/test-activity.ts';
import type { Host } from './host.ts';
import type { Life } from './life.ts';
import type { Pacer } from './pacer.ts';

export { testFix } from '../../../core/lesson/incident/test-fix.ts';
export { testStep } from '../../../core/lesson/test-step.ts';

/** Real milliseconds after which the learner's own world and keys get a turn. */
const SLICE_MS = 16;

/**
 * Brings a follower up to the present, and tests it. An error only ends the test, not the learner's world.
 * @throws also if the learner's world is replaced in the meantime
 */
export async function testCopy<Result>(
	{ world, lesson }: Life,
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
	})(pacer.theWorld().sim.now);
	try {
		while (generation === pacer.generation) {
			const begun = host.clock();
			// A browser's timer takes at least 4 ms, which can pass during the slice.
			const rested = pacer.rest();
			while (!sim.awaited && host.clock() - begun < SLICE_MS) {
				const next = play.next();
				if (next.done) return next.value;
			}
			pacer.testing = activity;
			pacer.frames.flush(false);
			await (sim.awaited ? pacer.makers!.load(sim.awaited) : rested);
		}
		throw new Error('another world was started');
	} finally {
		pacer.testing = undefined;
		pacer.frames.flush(false);
	}
}
