// Plays a step's solutions, and picks the one that's nearest to the learner's work.
import type { Recording } from '../../world/recording.ts';
import { falseParts, type FalsePart } from '../explain/false-parts.ts';
import { evaluate } from '../expressions/evaluate.ts';
import { checksOf, formatAction, type Action, type Attempt, type Block, type Lesson } from '../lesson-types.ts';
import type { Play } from '../run/player.ts';
import type { LessonRunner } from '../run/runner.ts';
import { replay, type WorldCopier } from '../run/test-alone.ts';
import { playStep } from '../run/world-machines.ts';
import { declaredState, type DeclaredState } from './declared-state.ts';
import type { Difference, Visible } from './difference.ts';
import { listDifferences } from './list-differences.ts';

type Playing = ReturnType<WorldCopier>;

/** A solution's state before each of its actions and at its end, with the number of leading goals that it has reached. */
type Stages = (DeclaredState & { goals: number })[];

interface Cache {
	/** The recording of the main solutions up to the step. */
	earlier?: Recording;
	solutions: Stages[];
	/** The learner's state when they began the step. `inputs` identifies that moment, which going back can replace. */
	start?: { inputs: string; state: DeclaredState };
}

const caches = new WeakMap<Lesson, Map<string, Cache>>();

const stateOf = ({ machines, runner }: Playing): DeclaredState =>
	declaredState(machines.inside, runner.lostFiles?.present ?? []);

/** Compares the learner's present with the current step's solutions, and returns the likeliest cause first. */
export function* compare(learner: Playing, copyWorld: WorldCopier, visible?: Visible): Play<Difference[]> {
	const { lesson, step, state } = learner.runner;
	const index = state.current;
	const recording = learner.machines.recording();
	const route = [...lesson.steps.keys()].filter(
		(i) => i < index && (!lesson.steps[i]!.isSideTrip || state.steps[i]!.visited)
	);
	const known = caches.get(lesson) ?? caches.set(lesson, new Map()).get(lesson)!;
	const key = JSON.stringify([recording.seed, recording.era, index, route]);
	const cache = known.get(key) ?? known.set(key, { solutions: [] }).get(key)!;
	function* play(solution: Attempt): Play<Stages> {
		const copy = yield* replay(cache.earlier ?? { ...recording, inputs: [], end: 0 }, copyWorld);
		if (!cache.earlier) for (const i of route) yield* playStep(lesson, i, copy.machines, copy.runner);
		cache.earlier ??= copy.machines.recording();
		const stages: Stages = [];
		const record = (): void => {
			const goals = [...copy.runner.state.steps[index]!.checks, undefined].findIndex((check) => !check?.passed);
			stages.push({ ...stateOf(copy), goals });
		};
		const steps = lesson.steps.with(index, { ...step, solutions: [solution] });
		yield* playStep({ ...lesson, steps }, index, copy.machines, copy.runner, record);
		record();
		return stages;
	}
	const entry = recording.inputs.findIndex((input) => input.type === 'step' && input.step === step.id);
	const before = { ...recording, inputs: recording.inputs.slice(0, entry), end: recording.inputs[entry]!.t };
	const inputs = JSON.stringify([before.inputs, before.end]);
	const own = { now: stateOf(learner), parts: falsePartsOf(learner.runner, visible?.goals) };
	if (cache.start?.inputs !== inputs) cache.start = { inputs, state: stateOf(yield* replay(before, copyWorld)) };
	const start = cache.start.state;
	let nearest: Difference[] | undefined;
	for (const [i, solution] of step.solutions.entries()) {
		const stages = (cache.solutions[i] ??= yield* play(solution));
		const end = stages[visible ? visibleActions(learner.runner, solution, stages, visible) : stages.length - 1]!;
		const list = listDifferences(
			{ ...own, start },
			{ start: stages[0]!, end, script: solution.actions.map(formatAction).join('\n') }
		);
		if (list.length < (nearest?.length ?? Infinity)) nearest = list;
		if (list.length === 0) break;
	}
	return nearest ?? [];
}

function falsePartsOf(runner: LessonRunner, goals: number | undefined): FalsePart[] {
	const { step, state } = runner;
	const { checks } = state.steps[state.current]!;
	const { now, before } = runner.snapshots();
	const open = checksOf(step)
		.slice(0, goals)
		.filter((_, i) => !checks[i]!.passed || checks[i]!.lostAt !== undefined);
	return [...open, ...(step.always ?? [])].flatMap(({ that }) =>
		falseParts(that, (part) => evaluate(part, now, before))
	);
}

/** Returns how many of a solution's actions belong to the part of the step that the learner can see. */
function visibleActions({ step }: LessonRunner, { actions }: Attempt, stages: Stages, visible: Visible): number {
	const linesOf = (blocks: Block[]): string[] => blocks.flatMap(actionsOf).map(formatAction);
	const [shown, hidden] = [linesOf(step.blocks.slice(0, visible.blocks)), linesOf(step.blocks.slice(visible.blocks))];
	const count = actions.map(formatAction).findIndex((line, i) => {
		if (shown.includes(line)) return void shown.splice(shown.indexOf(line), 1);
		return hidden.includes(line) || (visible.goals < checksOf(step).length && stages[i]!.goals >= visible.goals);
	});
	return count < 0 ? actions.length : count;
}

function actionsOf(block: Block): Action[] {
	if (block.type === 'command') return [{ type: 'command', ...block.command }];
	if (block.type === 'change') return [{ type: 'change', ...block.change }];
	return block.type === 'fault' ? [block] : [];
}
