import type { SeenEvent } from '../../view/cluster.ts';
import type { FileChange } from '../../world/file-changes.ts';
import type { Recording } from '../../world/recording.ts';
import type { RunResult, World } from '../../world/world.ts';
import { solutionOf, type Lesson, type LessonCommand } from '../lesson-types.ts';
import { COMMAND_LIMIT_MS, playActions, TIMED_OUT, waitForGoals, type Machines, type Play } from './player.ts';
import type { LessonState } from './runner.ts';
import { conditionOn } from '../script/condition.ts';
import { isReady } from './step-state.ts';
import { TEST_MARKS } from './test-marks.ts';

/** Interval, in virtual ms, at which `until` checks its condition. */
const POLL_MS = 250;
/** Number of simulation steps between yields, which let the caller pause. */
const STEPS_PER_YIELD = 64;

/**
 * Plays actions on a simulated world, without using its terminals. Virtual time only advances while an action is
 * playing.
 */
export class WorldMachines implements Machines {
	/** If set, it's asked from time to time whether to stop waiting for the running command before the time limit. */
	givesUp: (() => boolean) | undefined;

	constructor(
		private readonly world: Pick<
			World,
			'sim' | 'view' | 'run' | 'fault' | 'enterStep' | 'readFile' | 'writeFile' | 'fileChanges' | 'recording'
		> & { inside?: World },
		private readonly limitMs = COMMAND_LIMIT_MS
	) {}

	get now(): number {
		return this.world.sim.now;
	}

	get cluster(): World['view'] {
		return this.world.view;
	}

	/** The whole world, which the page's worker passes in a wrapper. It must only be read. */
	get inside(): World {
		return this.world.inside ?? (this.world as World);
	}

	/** The retained trace. */
	get events(): readonly SeenEvent[] {
		return this.world.sim.trace.retained;
	}

	recording(): Recording {
		return this.world.recording();
	}

	fileChanges(): FileChange[] {
		return this.world.fileChanges();
	}

	/** Enters a lesson step. This is recorded as an input, so that replays enter the step too. */
	*enter(step: string): Play {
		this.world.enterStep(step);
		yield* this.wait(0);
	}

	*run(command: LessonCommand): Play<RunResult> {
		const stderr = `still running after ${this.limitMs / 1000} s`;
		return (yield* this.runToEnd(command)) ?? { code: TIMED_OUT, stdout: '', stderr };
	}

	/** Runs a command and returns its result, or undefined on timeout. */
	*runToEnd({ node, text, typed }: LessonCommand): Play<RunResult | undefined> {
		const { sim } = this.world;
		let result: RunResult | undefined;
		this.world.run(node, text, (ended) => (result = ended), typed);
		const limit = sim.now + this.limitMs;
		// Advance one event at a time, so that the clock stops exactly when the command exits.
		while (!result && (sim.pendingModule || (sim.nextAt() ?? Infinity) <= limit)) {
			// Yield periodically, and whenever the simulation is blocked on loading a lazy module.
			if (sim.step() && sim.steps % STEPS_PER_YIELD !== 0) continue;
			if (this.givesUp?.()) break;
			yield;
		}
		yield* this.wait(0);
		return result;
	}

	*fault(text: string): Play<string | undefined> {
		const { error } = this.world.fault(text);
		yield* this.wait(0);
		return error;
	}

	*readFile(machine: string, path: string): Play<string | undefined> {
		return this.world.readFile(machine, path);
	}

	*writeFile(machine: string, path: string, text: string): Play<string | undefined> {
		let problem: string | undefined;
		this.world.writeFile(machine, path, text, (refusal) => (problem = refusal?.text));
		yield* this.wait(0);
		return problem;
	}

	/**
	 * Advances virtual time by `ms`. The last millisecond is run to its end, so pending inputs and goal checks are
	 * processed.
	 */
	*wait(ms: number): Play {
		const { sim } = this.world;
		const end = sim.now + ms;
		while (!sim.runUntil(end, () => true)) yield;
	}

	*condition(expression: string): Play<() => boolean> {
		return conditionOn(this.cluster, expression);
	}

	*until(isDone: () => boolean, ms: number): Play {
		const { sim } = this.world;
		const end = sim.now + ms;
		while (!isDone() && sim.now < end) {
			yield* this.wait(Math.min(POLL_MS, end - sim.now));
			yield;
		}
	}
}

/**
 * Plays the solutions of all steps before index `before`.
 * @param onAction called before each action
 */
export function* playSteps(
	lesson: Lesson,
	before: number,
	machines: WorldMachines,
	runner: { readonly state: LessonState },
	onAction: () => void = () => {}
): Play {
	for (const index of lesson.steps.slice(0, before).keys()) yield* playStep(lesson, index, machines, runner, onAction);
}

/** Enters a step, plays its solution and waits for its goals. */
export function* playStep(
	lesson: Lesson,
	index: number,
	machines: WorldMachines,
	runner: { readonly state: LessonState },
	onAction: () => void = () => {}
): Play {
	const step = lesson.steps[index]!;
	yield* machines.enter(step.id);
	for (const action of solutionOf(step)) {
		onAction();
		yield* playActions([action], machines);
	}
	const state = runner.state.steps[index]!;
	yield* waitForGoals(step, () => isReady(step, state), machines);
	if (state.testRound === undefined) return;
	// Mark the tests as passed without running them, because `lesson test` already verifies solutions.
	yield* machines.enter(TEST_MARKS.begun);
	yield* machines.enter(TEST_MARKS.passed);
}
