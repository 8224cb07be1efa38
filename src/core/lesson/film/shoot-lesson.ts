import { addressOf } from '../../world/cluster-shape.ts';
import type { World } from '../../world/world.ts';
import { solutionOf, type Action, type Lesson, type Step } from '../lesson-types.ts';
import { attachRunner } from '../run/attach-runner.ts';
import { waitForGoals, type Play } from '../run/player.ts';
import type { LessonRunner } from '../run/runner.ts';
import { lostGoals, seemsDone } from '../run/step-state.ts';
import { TEST_MARKS } from '../run/test-marks.ts';
import { Camera } from './camera.ts';
import type { Footage, StepFootage } from './footage.ts';

/** The indexes of a film's first and last step. */
export interface StepRange {
	first: number;
	last: number;
}

/** How long the cluster runs on after a step's result, so that it's alive behind the caption. In virtual ms. */
const TAIL_MS = 6000;

/**
 * Returns the steps of the film that has the step `index`. Challenges divide a lesson into films. One that has a
 * caption is the last step of the film before it.
 */
export function filmRange({ steps }: Lesson, index: number, within?: StepRange): StepRange {
	const before = steps.findLastIndex(({ challenge }, i) => challenge && i < index);
	const next = steps.findIndex(({ challenge }, i) => challenge && i >= index);
	const last = next < 0 ? steps.length - 1 : steps[next]!.caption ? next : next - 1;
	return { first: Math.max(before + 1, within?.first ?? 0), last: Math.min(last, within?.last ?? Infinity) };
}

/**
 * Plays a lesson's solutions in a new world, and returns the footage of the steps in `range`.
 * @param onStep called with each step's index before it's played
 */
export function* shootLesson(
	lesson: Lesson,
	range: StepRange,
	world: World,
	onStep: (index: number) => void = () => {}
): Play<Footage> {
	const runner = attachRunner(world, lesson);
	const camera = new Camera(world);
	const steps: StepFootage[] = [];
	yield* camera.machines.wait(0);
	for (let index = 0; index <= range.last; index++) {
		onStep(index);
		const isShown = index >= range.first;
		const footage = yield* shootStep(index, isShown && lesson.steps[index]!.challenge, camera, runner);
		if (isShown) steps.push(footage);
	}
	const { cluster } = lesson;
	const machines = cluster.machines.map((shape) => {
		return { name: shape.name, role: shape.role, address: shape.public ?? addressOf(cluster, shape) };
	});
	return { machines, events: camera.events, steps };
}

/** @param isSecret true if only the step's cards may be played, and not its solution */
function* shootStep(index: number, isSecret: boolean, camera: Camera, runner: LessonRunner): Play<StepFootage> {
	const { machines } = camera;
	const step = runner.lesson.steps[index]!;
	yield* machines.enter(step.id);
	const state = () => runner.state.steps[index]!;
	const reached = (): number => state().checks.filter(({ passed }) => passed).length;
	const from = camera.point;
	const takes: StepFootage['takes'] = [];
	for (const action of isSecret ? openCardsOf(step) : solutionOf(step)) {
		const before = reached();
		const take = yield* camera.play(action);
		if (take) takes.push(Object.assign(take, { reachesGoal: reached() > before }));
	}
	const isDone = (): boolean =>
		isSecret ? state().verdicts.every(Boolean) : seemsDone(state()) && lostGoals(step, state()).length === 0;
	const hasSucceeded = yield* waitForGoals(step, isDone, machines);
	yield* camera.settle();
	camera.cut();
	const settled = camera.point;
	// The tests aren't run, because `lesson test` verifies the solutions.
	if (!isSecret && state().testRound !== undefined)
		for (const mark of [TEST_MARKS.begun, TEST_MARKS.passed]) yield* machines.enter(mark);
	yield* machines.wait(TAIL_MS);
	return { index, from, settled, to: camera.point, takes, isDone: hasSucceeded };
}

/** Returns the commands and faults that a learner sees as soon as a step opens. */
function openCardsOf({ blocks, gates }: Step): Action[] {
	return blocks.slice(0, gates?.[0]?.from).flatMap((block): Action | [] => {
		if (block.turn) return [];
		if (block.type === 'fault') return { type: 'fault', text: block.text };
		return block.type === 'command' ? { type: 'command', ...block.command } : [];
	});
}
