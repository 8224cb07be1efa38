import { milestonesIn, type Milestone, type TracedFacts } from '../../core/lesson/guide/learner-actions.ts';
import { attachRunner } from '../../core/lesson/run/attach-runner.ts';
import { explainGoal, onlyLooks } from '../../core/lesson/explain/explain-goal.ts';
import { readClueValues } from '../../core/lesson/incident/clues.ts';
import type { Clue } from '../../core/lesson/incident/incident.ts';
import { playHistory } from '../../core/lesson/incident/automatic-actions.ts';
import { findRisks, type Risk } from '../../core/lesson/incident/remarks.ts';
import { testFix, type FixReport } from '../../core/lesson/incident/test-fix.ts';
import { lessonRecording } from '../../core/lesson/run/lesson-recording.ts';
import type { Attempt, Invariant, Lesson } from '../../core/lesson/lesson-types.ts';
import { playActions, playNow, waitForGoals, type ActionResult } from '../../core/lesson/run/player.ts';
import type { CheckState, LessonRunner } from '../../core/lesson/run/runner.ts';
import type { Snapshot } from '../../core/lesson/snapshot/snapshot.ts';
import { isReady, lostGoals } from '../../core/lesson/run/step-state.ts';
import { TEST_MARKS } from '../../core/lesson/run/test-marks.ts';
import { testStep, type TestFailure } from '../../core/lesson/run/test-step.ts';
import { WorldMachines } from '../../core/lesson/run/world-machines.ts';
import type { Recording } from '../../core/world/recording.ts';
import { World } from '../../common/eager-world.ts';

/** Runs a lesson headlessly in its own simulation. Virtual time only advances during method calls. */
export class LessonPlay {
	private readonly moments: Milestone[] = [];
	private seen = 0;
	readonly world: World;
	readonly runner: LessonRunner;
	/**
	 * Details of the test that failed in the last `untilDone` call, if any: goal states before the test, and snapshots
	 * after it.
	 */
	failure: (TestFailure & { checks: CheckState[]; now: Snapshot; before: Snapshot }) | undefined;
	readonly machines: WorldMachines;

	constructor(
		readonly lesson: Lesson,
		recording: Recording = lessonRecording(lesson),
		commandLimitMs?: number
	) {
		this.world = new World(recording);
		this.machines = new WorldMachines(this.world, commandLimitMs);
		this.runner = attachRunner(this.world, lesson);
		this.runner.explain = (goal) => explainGoal(this.runner, goal, this.world);
		this.runner.onlyLooks = onlyLooks;
		this.world.sim.runUntil(recording.end);
		if (recording.inputs.length === 0) playNow(this.machines.wait(0));
	}

	/** Creates an independent copy by replaying the run so far. */
	copy(): LessonPlay {
		return new LessonPlay(this.lesson, this.world.recording());
	}

	enter(index: number): void {
		this.failure = undefined;
		playNow(this.machines.enter(this.lesson.steps[index]!.id));
	}

	/** Runs an incident's setup commands (its `history`), and enters the first step. */
	begin(): ActionResult[] {
		const played = playNow(playHistory(this.lesson, this.machines));
		this.enter(0);
		return played;
	}

	/** Tests an incident's goals. The tests are destructive, so don't reuse this simulation afterwards. */
	testFix(): FixReport {
		return playNow(testFix(this.runner, this.machines, (recording) => new LessonPlay(this.lesson, recording)));
	}

	/** Finds the risks that remain after an incident has been fixed. Like `testFix`, this is destructive. */
	findRisks(): Risk[] {
		return playNow(findRisks(this.runner, this.machines));
	}

	/** Evaluates the clues to an incident's cause, and returns the clues that produce no output. */
	emptyClues(): Clue[] {
		const empty: Clue[] = [];
		playNow(readClueValues(this.lesson.incident!.causes[0]!.clues ?? [], this.machines, (clue) => empty.push(clue)));
		return empty;
	}

	until(isDone: () => boolean, ms: number): boolean {
		playNow(this.machines.until(isDone, ms));
		return isDone();
	}

	attempt({ actions }: Pick<Attempt, 'actions'>): ActionResult[] {
		return playNow(playActions(actions, this.machines));
	}

	/**
	 * Advances time until the current step's goals are reached, and then runs their tests.
	 * @param where 'copy' runs the destructive tests on a copy; 'here' is faster, but damages this simulation
	 * @returns false on timeout, or if a test fails
	 */
	untilDone(where: 'copy' | 'here' = 'copy'): boolean {
		const { runner, machines } = this;
		const { step } = runner;
		const state = runner.state.steps[runner.state.current]!;
		this.failure = undefined;
		if (!playNow(waitForGoals(step, () => isReady(step, state), machines))) return false;
		if (state.testRound === undefined) return true;
		playNow(machines.enter(TEST_MARKS.begun));
		let tested = where === 'here' ? this : this.copy();
		const checks = [...state.checks];
		const failure = playNow(
			testStep(tested.runner, tested.machines, (recording) => (tested = new LessonPlay(this.lesson, recording)))
		);
		if (failure) this.failure = { ...failure, checks, ...tested.runner.snapshots() };
		else playNow(machines.enter(TEST_MARKS.passed));
		return !failure;
	}

	/** What the page would know about the present. */
	get facts(): TracedFacts {
		const { retained } = this.world.sim.trace;
		this.moments.push(...milestonesIn(retained.slice(this.seen)));
		this.seen = retained.length;
		return {
			cluster: this.world.view,
			events: retained,
			timeline: { moments: this.moments },
			lessonState: this.runner.state
		};
	}

	/** The invariants of the current step that are false now, or whose site didn't answer in the last test. */
	get falseInvariants(): Invariant[] {
		const { failure, runner } = this;
		const states = runner.state.steps[runner.state.current]!.always ?? [];
		return runner.step.always?.filter((_, i) => states[i]?.downAt !== undefined || i === failure?.invariant) ?? [];
	}

	/** The state of the current step's goals. A goal counts as failed if it no longer holds or its test failed. */
	get goals(): CheckState[] {
		const { failure, runner } = this;
		const state = runner.state.steps[runner.state.current]!;
		const lost = lostGoals(runner.step, state);
		return (failure ?? state).checks.map((check, i) => {
			if (i === failure?.goal) return { passed: false, say: failure.say, at: undefined };
			return lost.includes(i) ? { ...check, passed: false } : check;
		});
	}
}
