import { evaluateCheck } from '../check.ts';
import { checksOf, type Check } from '../lesson-types.ts';
import type { Machines, Play } from '../player.ts';
import type { LessonRunner } from '../runner.ts';
import type { Snapshot } from '../snapshot.ts';
import { playOffstage } from './offstage.ts';

/** Virtual time in which the last command can take effect before anything is tested. */
const SETTLE_MS = 30_000;
/** An update that's under way gets this much more. */
const UPDATE_MS = 90_000;
const UPDATING = ['updating', 'rollback_started'];
/** Virtual time between two looks at a goal. */
const LOOK_MS = 1000;

/** `test` in an incident's goals: what has happened since this goal's test began. */
export interface TestFacts {
	/** Virtual seconds at which it began. */
	since: number;
	/** Visitors who have got the page since then. */
	served: number;
	/** Visitors who haven't. */
	failed: number;
	/** What its commands have printed. */
	output: string;
	/** The first of their exit codes that isn't 0. */
	code: number;
}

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
	const isUpdating = (): boolean =>
		[...(runner.view.bestStore()?.services.values() ?? [])].some(({ updateState }) => UPDATING.includes(updateState));
	yield* machines.wait(SETTLE_MS);
	yield* machines.until(() => !isUpdating(), UPDATE_MS);
	for (const [index, check] of checks.entries()) {
		const failure = yield* testGoal(check, runner, machines);
		if (!failure) continue;
		const reason = check.else.findIndex(({ say }) => say === failure.say);
		return { passed: index, isFixed: false, reason, ...failure };
	}
	return { passed: checks.length, isFixed: true, say: '', reason: -1 };
}

function* testGoal(
	check: Check,
	runner: LessonRunner,
	machines: Machines
): Play<{ say: string; test: TestFacts } | undefined> {
	const start = runner.snapshots().now;
	const results = (yield* playOffstage(check.test ?? [], machines)).map(({ result }) => result);
	const factsAt = ({ visitors }: Snapshot): TestFacts => ({
		since: start.time,
		served: visitors.served - start.visitors.served,
		failed: visitors.failed - start.visitors.failed,
		output: results.map(({ stdout, stderr }) => stdout + stderr).join(''),
		code: results.find(({ code }) => code !== 0)?.code ?? 0
	});
	for (let waited = 0; ; waited += LOOK_MS) {
		const { now, before } = runner.snapshots();
		const seen = { ...now, test: factsAt(now) };
		const { passed, say } = evaluateCheck(check, seen, before);
		if (passed) return undefined;
		if (waited >= check.withinMs) return { say, test: seen.test };
		yield* machines.wait(LOOK_MS);
		yield;
	}
}
