import { checksOf } from './lesson-types.ts';
import { waitForGoals, type Play, type Played } from './player.ts';
import type { LessonRunner } from './runner.ts';
import { settle, testGoal, type TestFacts } from './test-goal.ts';
import { TEST_MARKS } from './test-marks.ts';
import type { WorldMachines } from './world-machines.ts';

export interface TestFailure {
	/** The index of the goal. One without a `test` has stopped being true while the copy was left alone. */
	goal: number;
	/** HTML: why it has failed. */
	say: string;
	/** Virtual milliseconds from which it's worth watching. */
	from: number;
	/** Virtual milliseconds at which the failure can be seen. */
	at: number;
	/** What the goal's test has done and seen. */
	played: Played[];
	test?: TestFacts;
}

/**
 * Runs the tests of the current step, until one fails. That breaks things, so give it a copy of the learner's world.
 * @returns undefined if they've all passed
 */
export function* testStep(runner: LessonRunner, machines: WorldMachines): Play<TestFailure | undefined> {
	const checks = checksOf(runner.step);
	const state = runner.state.steps[runner.state.current]!;
	const firstOpen = (): number => checks.findIndex(({ test }, i) => !test && !state.checks[i]!.passed);
	const begun = machines.now;
	yield* machines.enter(TEST_MARKS.copy);
	yield* settle(runner, machines);
	if (!(yield* waitForGoals(runner.step, () => firstOpen() < 0, machines)))
		return { goal: firstOpen(), say: state.checks[firstOpen()]!.say, from: begun, at: machines.now, played: [] };
	for (const [goal, check] of checks.entries()) {
		if (!check.test) continue;
		const from = machines.now;
		const played: Played[] = [];
		const failure = yield* testGoal(check, runner, machines, played);
		if (failure) return { goal, from, played, ...failure, at: failure.at ?? machines.now };
	}
	return undefined;
}
