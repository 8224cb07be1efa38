import type { ClusterView } from '../view/cluster.ts';
import { evaluateCheck } from './check.ts';
import { fillCommand } from './fill.ts';
import { placed } from './incident/offstage.ts';
import type { Check } from './lesson-types.ts';
import { playActions, type Machines, type Play, type Played } from './player.ts';
import type { LessonRunner } from './runner.ts';
import type { Snapshot } from './snapshot.ts';

/** Virtual time in which the last command can take effect before anything is tested. */
const SETTLE_MS = 30_000;
/** An update that's under way gets this much more. */
const UPDATE_MS = 90_000;
const UPDATING = ['updating', 'rollback_started'];
/** Virtual time between two looks at a goal. */
const LOOK_MS = 1000;

/** `test` in a goal: what has happened since this goal's test began. */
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

/** Lets the learner's last command take effect, and an update that's under way come to its end. */
export function* settle(runner: LessonRunner, machines: Machines): Play<void> {
	const isUpdating = (): boolean =>
		[...(runner.view.bestStore()?.services.values() ?? [])].some(({ updateState }) => UPDATING.includes(updateState));
	yield* machines.wait(SETTLE_MS);
	yield* machines.until(() => !isUpdating(), UPDATE_MS);
}

/**
 * Runs a goal's `test` and waits for the goal to hold. Returns why it doesn't, or nothing.
 * @param played an empty list, which gets the test's lines with their results
 */
export function* testGoal(
	check: Check,
	runner: LessonRunner,
	machines: Machines,
	played: Played[] = []
): Play<{ say: string; test: TestFacts; at: number | undefined } | undefined> {
	const start = runner.snapshots().now;
	const commands: EndedCommand[] = [];
	for (const written of check.test ?? []) {
		const action = { ...placed(written, machines.cluster) };
		// Learners read the lines of a failed test, so those have values in place of placeholders.
		if (action.type === 'command') action.text = fillCommand(action.text, action.node, machines.cluster);
		played.push(...(yield* playActions([action], machines)));
		if (action.type === 'command') commands.push({ code: played.at(-1)!.result.code, at: runner.view.now });
	}
	const results = played.map(({ result }) => result);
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
		if (waited >= check.withinMs)
			return {
				say,
				test: seen.test,
				at: failedAt(check, seen.test, commands, runner.view)
			};
		yield* machines.wait(LOOK_MS);
		yield;
	}
}

interface EndedCommand {
	code: number;
	at: number;
}

/** The time of the failed visit or command that a goal is about. By the end of the test, the cluster may have recovered. */
function failedAt(
	{ that }: Check,
	test: TestFacts,
	commands: readonly EndedCommand[],
	view: ClusterView
): number | undefined {
	if (test.failed > 0 && that.includes('test.failed'))
		return Math.max(...[...view.visitors.values()].map(({ lastFailure }) => lastFailure?.t ?? 0));
	if (test.code !== 0 && that.includes('test.code')) return commands.find(({ code }) => code !== 0)?.at;
	return that.includes('test.output') ? commands.at(-1)?.at : undefined;
}
