// Tries on copies of the cluster whether an input is to blame. The page only says "You did that" after such a trial.
import { isFileInput, isSameLocation } from '../../world/file-inputs.ts';
import type { Recording } from '../../world/recording.ts';
import type { ClusterView, CommandView } from '../../view/cluster.ts';
import { diagnoseHang } from '../../view/diagnosis/hangs.ts';
import { solutionOf, type Action, type Invariant } from '../lesson-types.ts';
import { playActions, TIMED_OUT, waitForGoals, type Play } from '../run/player.ts';
import { isDown, isReady } from '../run/step-state.ts';
import type { TestWorld, WorldCopier } from '../run/test-alone.ts';
import { TEST_MARKS } from '../run/test-marks.ts';
import { testStep } from '../run/test-step.ts';
import { tryInvariant } from '../run/try-invariant.ts';
import { onlyLooks } from '../script/command-effects.ts';
import { milestonesIn } from './learner-actions.ts';
import { leftOver, type RemainingWork } from './left-over.ts';
import { activityInStep, ENVIRONMENT, environmentBefore, missingActions } from './missing-actions.ts';
import { readFiles, saveAgain, writtenSince, type OwnFile } from './own-files.ts';
import { lastUndoableAction, rewoundTo } from './undoable-action.ts';

export interface BlameTrial {
	/** The index of the step that has to be finished. */
	step: number;
	/** The virtual times of the inputs that the trace points to, newest first. */
	suspects: number[];
	/** True if the learner has tried all of the step's commands, and waiting is known not to help. */
	isStuck?: true;
	/** The index of a broken invariant. It must be true before the input that gets the blame. */
	invariant?: number;
	/** True if the damage matters even if this step can be finished. */
	mattersLater?: true;
}

export type Verdict =
	/** The rest of the solution still finishes the step. */
	| { is: 'harmless' }
	/**
	 * The step can be finished from just before `backTo`, which is the suspect's time or an earlier one. `isBlocked` is
	 * false if it can also be finished from the present. `isInFiles` is true if it takes a correction of the files that
	 * the learner has written since, which going back saves again.
	 */
	| { is: 'guilty'; suspect: number; backTo: number; isBlocked: boolean; isInFiles: boolean }
	| { is: 'unproven' };

/** The most suspects that a trial tries. Each takes a replay of the lesson so far. */
export const MAX_SUSPECTS = 5;
/** How long a copy waits for a recent input to take effect, in virtual ms. */
const EFFECT_MS = 30_000;
/** How long a command may wait for tasks that can't run before a trial gives up, in virtual ms. */
const HANG_MS = 45_000;

/**
 * Finds the newest suspect before which the step can be finished.
 * @param present a copy of the learner's cluster, which the trial uses up
 */
export function* tryBlame(trial: BlameTrial, present: TestWorld, copyWorld: WorldCopier): Play<Verdict> {
	const recording = present.machines.recording();
	const commands = present.runner.view.commands.map((command) => ({ ...command }));
	const invariant = present.runner.lesson.steps[trial.step]!.always?.[trial.invariant ?? -1];
	const passedOver = present.runner.state.steps.flatMap(({ visited }, i) =>
		!visited && present.runner.lesson.steps[i]!.isSideTrip ? i : []
	);
	const route = [...present.runner.lesson.steps.keys()].filter((i) => i <= trial.step && !passedOver.includes(i));
	const changes = present.machines.fileChanges();
	const files = yield* readFiles(writtenSince(0, changes, present.runner.lesson), present.machines);
	const filesSince = (t: number): OwnFile[] =>
		writtenSince(t, changes, present.runner.lesson).flatMap((place) =>
			files.filter((file) => isSameLocation(file, place))
		);
	const isBlocked = invariant !== undefined || trial.isStuck === true || !(yield* canFinish(present, route, copyWorld));
	if (!isBlocked && !trial.mattersLater) return { is: 'harmless' };
	const before = (t: number): Play<TestWorld> =>
		replay(rewoundTo(recording, lastUndoableAction(recording, commands, t)!), copyWorld);
	/** The suspect that broke the invariant. If the step can't be finished from there, the way back leads further. */
	let culprit: number | undefined;
	for (const [suspect, t] of trial.suspects.entries()) {
		if (!lastUndoableAction(recording, commands, t)) continue;
		if (invariant && culprit === undefined) {
			if (!(yield* holdsIn(yield* before(t), invariant))) continue;
			culprit = suspect;
		}
		const guilty = { is: 'guilty', suspect: culprit ?? suspect, isBlocked } as const;
		const copy = yield* before(t);
		const hasSaved = (yield* saveAgain(filesSince(t), copy.machines)).length > 0;
		if (yield* canFinish(copy, route, copyWorld)) return { ...guilty, backTo: t, isInFiles: false };
		// A copy without the learner's edits stands for one in which they've corrected their files.
		for (const backTo of new Set([t, startOfEdits(recording, commands, t)]))
			if ((hasSaved || backTo < t) && (yield* canFinish(yield* before(backTo), route, copyWorld)))
				return { ...guilty, backTo, isInFiles: filesSince(backTo).length > 0 };
	}
	return { is: 'unproven' };
}

export function* replay(recording: Recording, copyWorld: WorldCopier): Play<TestWorld> {
	const copy = copyWorld(recording);
	yield* copy.machines.wait(Math.max(0, recording.end - copy.machines.now));
	return copy;
}

function* holdsIn(copy: TestWorld, invariant: Invariant): Play<boolean> {
	yield* copy.machines.wait(EFFECT_MS);
	return yield* tryInvariant(invariant, copy);
}

/** Returns when the learner began the edits that lead up to the command at `t`, or `t` if there are none. */
function startOfEdits({ inputs }: Recording, commands: readonly CommandView[], t: number): number {
	const earlier = commands.filter(({ at, line }) => at < t && !onlyLooks(line));
	const lastChange = Math.max(
		earlier.findLast(({ hasWritten, hasActed }) => hasWritten ?? hasActed)?.at ?? -1,
		inputs.findLast((input) => input.type === 'fault' && input.t < t)?.t ?? -1
	);
	const edits = [...inputs.filter(isFileInput).map((save) => save.t), ...earlier.map(({ at }) => at)];
	return Math.min(t, ...edits.filter((at) => at > lastChange));
}

/** Does what's left of the solutions, from where a copy stands to the end of `route`, which lists steps by index. */
function* canFinish(copy: TestWorld, route: readonly number[], copyWorld: WorldCopier): Play<boolean> {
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
		const isDone = wasDone && isOver();
		if (!isDone && !((yield* playUntilHang(missing, copy)) && (yield* waitForGoals(step, isOver, machines))))
			return false;
		if (index === route.at(-1)) return state.testRound === undefined || !(yield* testStep(runner, machines, copyWorld));
		if (state.testRound !== undefined) yield* machines.enter(TEST_MARKS.passed);
		if (!(yield* playUntilHang(left().actions, copy))) return false;
	}
	return true;
}

function isHanging(view: ClusterView): boolean {
	const command = view.commands.at(-1);
	return (
		!!command && view.now - command.at > HANG_MS && 'service' in (diagnoseHang(view, command, view.now, false) ?? {})
	);
}

const isShellSetting = (action: Action): boolean => action.type === 'command' && ENVIRONMENT.test(action.text);

/** Plays actions, and returns false as soon as a command doesn't end. */
function* playUntilHang(actions: readonly Action[], { machines }: TestWorld): Play<boolean> {
	machines.givesUp = () => isHanging(machines.cluster);
	for (const action of actions)
		if ((yield* playActions([action], machines))[0]!.result.code === TIMED_OUT) return false;
	machines.givesUp = undefined;
	return true;
}
