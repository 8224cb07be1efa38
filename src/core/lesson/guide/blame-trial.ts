// Tries on copies of the cluster what gets a learner out of trouble: a repair, a way back, or a restart. The page only
// says "You did that", or recommends one of these, after such a trial.
import { isFileInput, isSameLocation } from '../../world/file-inputs.ts';
import type { Recording } from '../../world/recording.ts';
import type { CommandView } from '../../view/cluster.ts';
import { diagnose } from '../../view/diagnosis/diagnose.ts';
import { factKey, rootOf } from '../../view/diagnosis/problem.ts';
import type { Action, Invariant } from '../lesson-types.ts';
import { waitForGoals, type Play } from '../run/player.ts';
import { seemsDone } from '../run/step-state.ts';
import { replay, type TestWorld, type WorldCopier } from '../run/test-alone.ts';
import { tryInvariant } from '../run/try-invariant.ts';
import { onlyLooks } from '../script/command-effects.ts';
import { canFinish, playUntilHang } from './can-finish.ts';
import type { Restart } from './finding.ts';
import { environmentBefore } from './missing-actions.ts';
import { readFiles, saveAgain, writtenSince, type OwnFile } from './own-files.ts';
import { lastUndoableAction, ownStart, rewoundTo } from './undoable-action.ts';

export interface BlameTrial {
	/** The index of the step that has to be finished. */
	step: number;
	/** The virtual times of the inputs that the trace points to, newest first. */
	suspects: number[];
	/** The repairs to try first, each with the key of the fact that it has to end. */
	repairs: { action: Action; ends: string }[];
	/** The index of a broken invariant. It must be true before the input that gets the blame. */
	invariant?: number;
	/** True if the trouble matters even if this step can be finished. */
	mattersAnyway?: true;
	/**
	 * Set if the learner has tried the whole step. 'settling' means that the attempt gets time to work before our solution
	 * is played on top of it. 'stuck' means that nothing is left to run, and waiting is known not to help.
	 */
	attempt?: 'settling' | 'stuck';
	/** True to try restarts if nothing else helps. */
	mayRestart?: true;
	/** The time of the learner's last change, if an earlier verdict may no longer hold. It makes this another trial. */
	after?: number;
}

/** `isBlocked` is false if the step can also be finished from the present. */
type Result =
	/** The rest of the solution still finishes the step. */
	| { is: 'harmless' }
	/** The step can be finished after one of the repairs. */
	| { is: 'repaired'; repair: number; isBlocked: boolean }
	/**
	 * The step can be finished from just before `backTo`, which is the suspect's time or an earlier one. `isInFiles` is
	 * true if it takes a correction of the files that the learner has written since, which going back saves again.
	 */
	| { is: 'guilty'; suspect: number; backTo: number; isBlocked: boolean; isInFiles: boolean }
	/** Nothing is to blame. The step can be finished after `restart`, if that's set. */
	| { is: 'unproven'; restart?: Restart };

/** A trial's result. `at` is the virtual time at which the learner's cluster was copied. */
export type Verdict = Result & { at?: number };

/** The most suspects that a trial tries. Each takes a replay of the lesson so far. */
export const MAX_SUSPECTS = 5;
/** How long a copy waits for a recent input to take effect, in virtual ms. */
const EFFECT_MS = 30_000;
/** How long the learner takes to go on after a repair, in virtual ms. */
export const REPAIR_MS = 15_000;

/**
 * Finds the first repair after which the step can be finished, or else the newest suspect before which it can.
 * @param present a copy of the learner's cluster, which the trial uses up
 */
export function* tryBlame(trial: BlameTrial, present: TestWorld, copyWorld: WorldCopier): Play<Verdict> {
	const at = present.machines.now;
	return { ...(yield* tryWaysOut(trial, present, copyWorld)), at };
}

function* tryWaysOut(trial: BlameTrial, present: TestWorld, copyWorld: WorldCopier): Play<Result> {
	const { lesson, view, state } = present.runner;
	const recording = present.machines.recording();
	const commands = view.commands.map((command) => ({ ...command }));
	const invariant = lesson.steps[trial.step]!.always?.[trial.invariant ?? -1];
	const route = [...lesson.steps.keys()].filter(
		(i) => i <= trial.step && (state.steps[i]!.visited || !lesson.steps[i]!.isSideTrip)
	);
	const finishes = (copy: TestWorld): Play<boolean> => canFinish(copy, route, copyWorld);
	const changes = present.machines.fileChanges();
	const files = yield* readFiles(writtenSince(0, changes, lesson), present.machines);
	const filesSince = (t: number): OwnFile[] =>
		writtenSince(t, changes, lesson).flatMap((place) => files.filter((file) => isSameLocation(file, place)));
	if (trial.attempt === 'settling' && !invariant)
		yield* waitForGoals(present.runner.step, () => seemsDone(state.steps[trial.step]), present.machines);
	const isBlocked =
		(trial.attempt === 'stuck' && !invariant) || !(yield* invariant ? holdsIn(present, invariant) : finishes(present));
	if (!isBlocked && !invariant && !trial.mattersAnyway) return { is: 'harmless' };

	// If the trouble passes by itself, any repair would seem to help. The loss of what a later step needs doesn't pass.
	const isLasting = isBlocked || (!invariant && trial.suspects.length > 0);
	for (const [repair, { action, ends }] of isLasting ? trial.repairs.entries() : []) {
		const copy = yield* replay(recording, copyWorld);
		if (!(yield* playUntilHang([...environmentBefore(lesson, trial.step), action], copy))) continue;
		yield* copy.machines.wait(REPAIR_MS);
		if (diagnose(copy.machines.cluster, copy.machines.events).some((one) => factKey(rootOf(one)) === ends)) continue;
		if (invariant && !(yield* holdsIn(copy, invariant))) continue;
		if (yield* finishes(copy)) return { is: 'repaired', repair, isBlocked };
	}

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
		if (yield* finishes(copy)) return { ...guilty, backTo: t, isInFiles: false };
		// A copy without the learner's edits stands for one in which they've corrected their files.
		for (const backTo of new Set([t, startOfEdits(recording, commands, t)]))
			if ((hasSaved || backTo < t) && (yield* finishes(yield* before(backTo))))
				return { ...guilty, backTo, isInFiles: filesSince(backTo).length > 0 };
	}

	if (!trial.mayRestart) return { is: 'unproven' };
	const start = ownStart(recording.inputs, lesson, trial.step);
	if (start && (yield* finishes(yield* replay(rewoundTo(recording, start), copyWorld))))
		return { is: 'unproven', restart: 'own' };
	// Our solutions would replace a learner's own design.
	if (lesson.project) return { is: 'unproven' };
	const fresh = yield* replay(rewoundTo(recording, { t: 0, before: [] }), copyWorld);
	yield* fresh.machines.enter(lesson.steps[0]!.id);
	return { is: 'unproven', ...((yield* finishes(fresh)) && { restart: 'ours' }) };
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
