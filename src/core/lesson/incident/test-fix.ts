import { checksOf } from '../lesson-types.ts';
import type { Machines, Play } from '../player.ts';
import type { LessonRunner } from '../runner.ts';
import { settle, testGoal, type TestFacts } from '../test-goal.ts';

export interface FixReport {
	/** How many goals have passed. The tests end at the first one that fails. */
	passed: number;
	isFixed: boolean;
	/** HTML: why that goal has failed. */
	say: string;
	/** The index of that text in the goal's `else`, or -1. */
	reason: number;
	/** What its test has seen. */
	test?: TestFacts;
}

/**
 * Tests the goals of an incident, one after the other. That breaks things, so give it a copy of the learner's world.
 */
export function* testFix(runner: LessonRunner, machines: Machines): Play<FixReport> {
	const checks = checksOf(runner.step);
	yield* settle(runner, machines);
	for (const [index, check] of checks.entries()) {
		const failure = yield* testGoal(check, runner, machines);
		if (!failure) continue;
		const reason = check.else.findIndex(({ say }) => say === failure.say);
		return { passed: index, isFixed: false, reason, ...failure };
	}
	return { passed: checks.length, isFixed: true, say: '', reason: -1 };
}
