// Plays what's left of the solutions on a copy, which is how a trial finds out whether a step can be finished.
import type { ClusterView } from '../../view/cluster.ts';
import { diagnoseHang } from '../../view/diagnosis/hangs.ts';
import { solutionOf, type Action } from '../lesson-types.ts';
import { playActions, TIMED_OUT, waitForGoals, type Play } from '../run/player.ts';
import { isDown, isReady } from '../run/step-state.ts';
import { replay, type TestWorld, type WorldCopier } from '../run/test-alone.ts';
import { TEST_MARKS } from '../run/test-marks.ts';
import { testStep } from '../run/test-step.ts';
import { milestonesIn } from './learner-actions.ts';
import { leftOver, type RemainingWork } from './left-over.ts';
import { activityInStep, ENVIRONMENT, environmentBefore, missingActions } from './missing-actions.ts';

/** How long a finished step runs on, so that recent damage can show, in virtual ms. */
const EFFECT_MS = 30_000;
/** How long a command may wait for tasks that can't run before a trial gives up, in virtual ms. */
const HANG_MS = 45_000;

/** Does what's left of the solutions, from where a copy stands to the end of `route`, which lists steps by index. */
export function* canFinish(copy: TestWorld, route: readonly number[], copyWorld: WorldCopier): Play<boolean> {
	const { runner, machines } = copy;
	const { lesson, view } = runner;
	// The learner's `export` and `cd` only apply to their own terminals.
	yield* playActions(environmentBefore(lesson, runner.state.current), machines);
	for (const index of route.filter((one) => one >= runner.state.current)) {
		const step = lesson.steps[index]!;
		const state = runner.state.steps[index]!;
		if (index !== runner.state.current) yield* machines.enter(step.id);
		const missing = missingActions(step, activityInStep(view, machines.events));
		const shell = solutionOf(step).filter((one) => !missing.includes(one) && isShellSetting(one));
		const left = (): RemainingWork =>
			leftOver(lesson, index, {
				cluster: view,
				timeline: { moments: milestonesIn(machines.events) },
				lessonState: runner.state
			});
		const isOver = (): boolean => isReady(step, state) && !isDown(state) && left().undone.length === 0;
		yield* playActions(shell, machines);
		const wasDone = state.done && state.checks.length > 0;
		if (wasDone) yield* machines.wait(EFFECT_MS);
		const isLast = index === route.at(-1);
		// If only the test remains, try it on the learner's own solution before playing ours on top of that.
		if (isLast && !state.done && isOver() && missing.length > 0 && (yield* passesTest(copy, copyWorld))) return true;
		const isDone = wasDone && isOver();
		if (!isDone && !((yield* playUntilHang(missing, copy)) && (yield* waitForGoals(step, isOver, machines))))
			return false;
		if (isLast) return state.testRound === undefined || !(yield* testStep(runner, machines, copyWorld));
		if (state.testRound !== undefined) yield* machines.enter(TEST_MARKS.passed);
		if (!(yield* playUntilHang(left().actions, copy))) return false;
	}
	return true;
}

function* passesTest({ machines: present }: TestWorld, copyWorld: WorldCopier): Play<boolean> {
	const { runner, machines } = yield* replay(present.recording(), copyWorld);
	return !(yield* testStep(runner, machines, copyWorld));
}

function isHanging(view: ClusterView): boolean {
	const command = view.commands.at(-1);
	return (
		!!command && view.now - command.at > HANG_MS && 'service' in (diagnoseHang(view, command, view.now, false) ?? {})
	);
}

const isShellSetting = (action: Action): boolean => action.type === 'command' && ENVIRONMENT.test(action.text);

/** Plays actions, and returns false as soon as a command doesn't end. */
export function* playUntilHang(actions: readonly Action[], { machines }: TestWorld): Play<boolean> {
	machines.givesUp = () => isHanging(machines.cluster);
	for (const action of actions)
		if ((yield* playActions([action], machines))[0]!.result.code === TIMED_OUT) return false;
	machines.givesUp = undefined;
	return true;
}
