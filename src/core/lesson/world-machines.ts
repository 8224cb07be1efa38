import type { RunResult, World } from '../world/world.ts';
import { solutionOf, type Lesson, type LessonCommand } from './lesson-types.ts';
import { COMMAND_LIMIT_MS, playActions, UNENDED, waitForGoals, type Machines, type Play } from './player.ts';
import type { LessonState } from './runner.ts';
import { conditionOn } from './script/condition.ts';
import { lostGoals, seemsDone } from './step-state.ts';
import { TEST_MARKS } from './test-marks.ts';

/** Virtual milliseconds between two looks at whether the goals are reached. */
const LOOK_MS = 250;
/** After so many steps of the simulation, the player can pause. */
const STEPS_AT_ONCE = 64;

/** A simulated world, whose commands run beside the terminals. Its time only moves while something is played. */
export class WorldMachines implements Machines {
	constructor(
		private readonly world: Pick<World, 'sim' | 'view' | 'run' | 'fault' | 'enterStep' | 'readFile' | 'writeFile'>,
		private readonly limitMs = COMMAND_LIMIT_MS
	) {}

	get now(): number {
		return this.world.sim.now;
	}

	get cluster(): World['view'] {
		return this.world.view;
	}

	/** It's an input like any other, so that a recording has it. */
	*enter(step: string): Play {
		this.world.enterStep(step);
		yield* this.wait(0);
	}

	*run(command: LessonCommand): Play<RunResult> {
		const stderr = `still running after ${this.limitMs / 1000} s`;
		return (yield* this.runToEnd(command)) ?? { code: UNENDED, stdout: '', stderr };
	}

	/** @returns undefined if it's still running */
	*runToEnd({ node, text, typed }: LessonCommand): Play<RunResult | undefined> {
		const { sim } = this.world;
		let result: RunResult | undefined;
		this.world.run(node, text, (ended) => (result = ended), typed);
		const limit = sim.now + this.limitMs;
		// Step by step, so that the clock stops when the command ends.
		while (!result && (sim.awaited || (sim.nextAt() ?? Infinity) <= limit)) {
			// No step can be made while a part of the simulation is being loaded.
			if (!sim.step() || sim.steps % STEPS_AT_ONCE === 0) yield;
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

	/** Also finishes the last millisecond, at whose end inputs take effect and goals are checked. */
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
			yield* this.wait(Math.min(LOOK_MS, end - sim.now));
			yield;
		}
	}
}

/**
 * Plays the solutions of the steps before one.
 * @param onAction called before each line of a solution
 */
export function* playSteps(
	lesson: Lesson,
	before: number,
	machines: WorldMachines,
	runner: { readonly state: LessonState },
	onAction: () => void = () => {}
): Play {
	for (const [index, step] of lesson.steps.slice(0, before).entries()) {
		yield* machines.enter(step.id);
		for (const action of solutionOf(step)) {
			onAction();
			yield* playActions([action], machines);
		}
		const state = runner.state.steps[index]!;
		yield* waitForGoals(step, () => seemsDone(state) && lostGoals(step, state).length === 0, machines);
		if (state.testRound === undefined) continue;
		// `lesson test` has tested the solution.
		yield* machines.enter(TEST_MARKS.begun);
		yield* machines.enter(TEST_MARKS.passed);
	}
}
