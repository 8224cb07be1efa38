// A step's tests share one copy of the cluster, so an earlier test can repair what a later one looks for. A goal with
// `alone` is therefore tested once more, on a copy that no other test has touched.
import type { Recording } from '../../world/recording.ts';
import { checksOf, type Check } from '../lesson-types.ts';
import type { Play } from './player.ts';
import type { LessonRunner } from './runner.ts';
import type { WorldMachines } from './world-machines.ts';

/** A world that tests may damage. */
export interface TestWorld {
	runner: LessonRunner;
	machines: WorldMachines;
}

/** Creates a world that has a recording's inputs scheduled. It may still have to run up to the recording's end. */
export type WorldCopier = (recording: Recording) => TestWorld;

/** Creates a copy, and runs it up to the recording's end. */
export function* replay(recording: Recording, copyWorld: WorldCopier): Play<TestWorld> {
	const copy = copyWorld(recording);
	yield* copy.machines.wait(Math.max(0, recording.end - copy.machines.now));
	return copy;
}

/**
 * Calls `test` for each goal of the current step, in order, and then again on a new copy for each goal with `alone`.
 * @returns the first failure
 */
export function* firstFailure<Failure>(
	shared: TestWorld,
	copyWorld: WorldCopier,
	test: (check: Check, index: number, world: TestWorld) => Play<Failure | undefined>
): Play<Failure | undefined> {
	const checks = [...checksOf(shared.runner.step).entries()];
	const untested = shared.machines.recording();
	for (const [index, check] of checks) {
		const failure = yield* test(check, index, shared);
		if (failure) return failure;
	}
	for (const [index, check] of checks.filter(([, { alone }]) => alone)) {
		const failure = yield* test(check, index, yield* replay(untested, copyWorld));
		if (failure) return failure;
	}
	return undefined;
}
