// Runs tests, look-aheads and trials on copies of the learner's cluster. This module is loaded on demand.
import { tryBlame, type BlameTrial, type Verdict } from '../../../core/lesson/guide/blame-trial.ts';
import { tryCauses } from '../../../core/lesson/guide/cause-trial.ts';
import { lookAhead, type Future } from '../../../core/lesson/guide/look-ahead.ts';
import { TestLog } from '../../../core/lesson/report/test-log.ts';
import type { Play } from '../../../core/lesson/run/player.ts';
import type { LessonRunner } from '../../../core/lesson/run/runner.ts';
import { WorldMachines } from '../../../core/lesson/run/world-machines.ts';
import { activityAfter, type TestActivity } from '../../../core/lesson/run/test-activity.ts';
import type { WorldCopier } from '../../../core/lesson/run/test-alone.ts';
import type { Problem } from '../../../core/view/diagnosis/problem.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { Host } from './host.ts';
import type { WorldInstance } from './world-instance.ts';
import type { Pacer } from './pacer.ts';

export { TestRecord } from './test-record.ts';
export { runSolutions } from '../../../core/lesson/guide/solution-run.ts';
export { testFix } from '../../../core/lesson/incident/test-fix.ts';
export { testStep } from '../../../core/lesson/run/test-step.ts';

/** How long a copy may run before yielding to the learner's simulation and keystrokes, in real ms. */
const SLICE_MS = 16;

/** Beyond this many simulation steps, replays take so long that nothing is tried, and so nothing is blamed. */
const MAX_TRIAL_STEPS = 2_000_000;

type BackgroundPlay<Result> = (runner: LessonRunner, machines: WorldMachines, copyWorld: WorldCopier) => Play<Result>;

/**
 * Runs `play` on a separate world, in time slices. An error doesn't stop the learner's simulation.
 * @throws if `play` throws, or if the learner's simulation is replaced in the meantime
 */
export async function runInBackground<Result>(
	{ world, lesson }: WorldInstance,
	play: BackgroundPlay<Result>,
	pacer: Pacer,
	host: Host,
	afterSlice: () => void = () => {}
): Promise<Result> {
	const { generation } = pacer;
	let { sim } = world;
	const playing = play(lesson!, new WorldMachines(world), (recording) => {
		const copy = pacer.createInstance({ recording, hasHistory: false });
		({ sim } = copy.world);
		return { runner: copy.lesson!, machines: new WorldMachines(copy.world) };
	});
	while (generation === pacer.generation) {
		const begun = host.clock();
		// Start the timer before the slice, so that the browser's minimum delay of 4 ms overlaps with the work.
		const yielded = pacer.yieldToEventLoop();
		while (!sim.pendingModule && host.clock() - begun < SLICE_MS) {
			const next = playing.next();
			if (next.done) return next.value;
		}
		afterSlice();
		await (sim.pendingModule ? pacer.factory!.load(sim.pendingModule) : yielded);
	}
	throw new Error('another world was started');
}

/**
 * Runs a standby world up to the present, and then runs `test` on it. The page shows what the test is doing.
 * @returns the result, the recording of the world in which the test ended, and the test's log
 */
export async function testCopy<Result>(
	copy: WorldInstance,
	test: (...args: [...Parameters<BackgroundPlay<Result>>, TestLog]) => Play<Result>,
	pacer: Pacer,
	host: Host
): Promise<{ result: Result; recording: Recording; log: TestLog }> {
	const log = new TestLog((view) => structuredClone(view));
	const { now } = pacer.requireWorld().sim;
	let activity: TestActivity = { kind: 'copy', machines: [] };
	const play: BackgroundPlay<{ result: Result; recording: Recording }> = function* (runner, machines, copyWorld) {
		yield* machines.wait(now - machines.now);
		activity = { kind: 'settle', machines: [] };
		copy.world.sim.trace.listen((event) => (activity = activityAfter(activity, event, runner.step)));
		let last = machines;
		const result = yield* test(
			runner,
			machines,
			(recording) => {
				activity = { kind: 'repeat', machines: [] };
				const another = copyWorld(recording);
				last = another.machines;
				return another;
			},
			log
		);
		return { result, recording: last.recording() };
	};
	const show = (testing: TestActivity | undefined): void => {
		pacer.testing = testing;
		pacer.frames.flush(false);
	};
	try {
		return { ...(await runInBackground(copy, play, pacer, host, () => show(activity))), log };
	} finally {
		show(undefined);
	}
}

/** Runs a standby world up to the present, and then runs `play` on it. */
export function continueOnCopy<Result>(
	copy: WorldInstance,
	play: BackgroundPlay<Result>,
	pacer: Pacer,
	host: Host
): Promise<Result> {
	const { now } = pacer.requireWorld().sim;
	const fromPresent: BackgroundPlay<Result> = function* (runner, machines, copyWorld) {
		yield* machines.wait(now - machines.now);
		return yield* play(runner, machines, copyWorld);
	};
	return runInBackground(copy, fromPresent, pacer, host);
}

export const lookAheadOnCopy = (copy: WorldInstance, pacer: Pacer, host: Host): Promise<Future> =>
	continueOnCopy(copy, lookAhead, pacer, host);

const isTooLong = (pacer: Pacer): boolean => pacer.requireWorld().sim.steps > MAX_TRIAL_STEPS;

export async function tryBlameOnCopy(
	trial: BlameTrial,
	takeCopy: () => WorldInstance,
	pacer: Pacer,
	host: Host
): Promise<Verdict> {
	if (isTooLong(pacer)) return { is: 'unproven' };
	return continueOnCopy(
		takeCopy(),
		(runner, machines, copyWorld) => tryBlame(trial, { runner, machines }, copyWorld),
		pacer,
		host
	);
}

export async function tryCausesOnCopies(problems: readonly Problem[], pacer: Pacer, host: Host): Promise<Problem[]> {
	if (isTooLong(pacer)) return problems.map(({ chain }) => ({ chain, input: undefined }));
	return runInBackground(
		pacer.requireInstance(),
		(_, machines, copyWorld) => tryCauses(problems, machines, copyWorld),
		pacer,
		host
	);
}
