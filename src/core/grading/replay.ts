import { followWorld } from '../lesson/follow-world.ts';
import { MOMENTS } from '../lesson/incident/incident.ts';
import { playHistory } from '../lesson/incident/offstage.ts';
import { testFix } from '../lesson/incident/test-fix.ts';
import { lessonRecording } from '../lesson/lesson-recording.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import type { Play } from '../lesson/player.ts';
import type { LessonRunner } from '../lesson/runner.ts';
import { WorldMachines } from '../lesson/world-machines.ts';
import { readRecording, type Input, type Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';
import { onLessonsMachines, seededLesson, stepId, type Attempt, type Replayed } from './attempt.ts';
import { ownSteps } from './own-steps.ts';
import { rhythmOf } from './rhythm.ts';

/** Virtual milliseconds between two looks at whether there's anything left to confirm. */
const LOOK_MS = 1000;

export interface Replayer {
	createWorld(beginning: Recording): World;
	/** The replays have had their time. A few bytes can ask for days of simulation. */
	isOverdue(): boolean;
}

/**
 * Works out what a learner has done in a lesson. Of their recordings, only the inputs are used: machines, files, images and goals
 * are the teacher's.
 * @param written the teacher's lesson
 * @param seed what `assignedSeed` gives this learner
 * @param attempts undefined if they can't be read
 */
export function replayAttempts(
	written: Lesson,
	seed: number,
	attempts: readonly Attempt[] | undefined,
	replayer: Replayer
): Replayed {
	if (!attempts) return { done: [], assisted: [], doubts: [{ kind: 'unreadable' }], rhythm: [] };
	const result: Replayed = {
		done: [],
		assisted: [],
		doubts: [],
		rhythm: rhythmOf(attempts.map((one) => one.recording))
	};
	const { done, doubts } = result;
	try {
		const claimed = new Set<string>();
		for (const attempt of attempts) {
			const { recording } = attempt;
			// Whether another seed means a copy only shows next to the rest of the class.
			if (recording.seed !== (written.seedFixed ? written.seed : seed))
				doubts.push({ kind: 'seed', seed: recording.seed });
			const lesson = seededLesson(written, recording.seed);
			if (!hasSameStart(recording, lesson)) doubts.push({ kind: 'machines' });
			// What the learner's page hasn't counted may have been played in a way that leaves no trace in the inputs.
			const wanted = attempt.done.map((step) => stepId(lesson, step)).filter((step) => !done.includes(step));
			for (const step of wanted) claimed.add(step);
			if (wanted.length === 0 || replayer.isOverdue()) continue;
			const stage = stageOf(lesson, replayer);
			const play = (lesson.incident ? replayIncident : replayLesson)(
				stage,
				onLessonsMachines(recording, lesson),
				wanted,
				result
			);
			while (!play.next().done && !replayer.isOverdue());
		}
		const steps = written.steps.filter(({ id }) => claimed.has(id) && !done.includes(id)).length;
		if (steps > 0) doubts.push(replayer.isOverdue() ? { kind: 'slow' } : { kind: 'missed', steps });
	} catch (error) {
		doubts.push({ kind: 'failed', message: String(error) });
	}
	return result;
}

function hasSameStart(recording: Recording, lesson: Lesson): boolean {
	const start = ({ lesson: id, era, client, commandsTakeTimeFrom, cluster }: Recording): string =>
		JSON.stringify([id, era, client, commandsTakeTimeFrom, cluster]);
	// Reading puts the keys in the same order.
	return start(recording) === start(readRecording(JSON.stringify(lessonRecording(lesson))));
}

/** A new world of the teacher's lesson. */
interface Stage {
	world: World;
	runner: LessonRunner;
	machines: WorldMachines;
}

function stageOf(lesson: Lesson, { createWorld }: Replayer): Stage {
	const world = createWorld(lessonRecording(lesson));
	return { world, runner: followWorld(world, lesson), machines: new WorldMachines(world) };
}

/** It ends as soon as there's nothing left to confirm. */
function* replayLesson(
	{ world, runner, machines }: Stage,
	{ inputs, end }: Recording,
	wanted: readonly string[],
	result: Replayed
): Play {
	const { sim } = world;
	if (inputs.some(({ t }) => t < sim.now)) return void result.doubts.push({ kind: 'inputs' });
	for (const input of inputs) world.plan(input);
	const reached = (): string[] => runner.state.steps.flatMap(({ id, done }) => (done && wanted.includes(id) ? id : []));
	let count = 0;
	do {
		yield* machines.wait(Math.max(0, Math.min(LOOK_MS, end - sim.now)));
		// It may be stopped at any time.
		if (reached().length > count) {
			count = reached().length;
			const own = ownSteps(runner.lesson, world.inputs, runner.state);
			result.done.push(...reached().filter((step) => own.includes(step) && !result.done.includes(step)));
		}
		yield;
	} while (sim.now < end && count < wanted.length);
}

/** A recording has the incident's history, and says when the fix passed its tests. Neither is believed. */
function* replayIncident(
	{ world, runner, machines }: Stage,
	{ inputs }: Recording,
	wanted: readonly string[],
	result: Replayed
): Play {
	const { lesson } = runner;
	const { id } = lesson.steps[0]!;
	const indexOf = (step: string): number => inputs.findIndex((input) => input.type === 'step' && input.step === step);
	const [arrival, fixed] = [indexOf(id), indexOf(MOMENTS.fixed)];
	if (!wanted.includes(id) || arrival < 0 || fixed < arrival) return;
	yield* playHistory(lesson, machines);
	if (textOf(world.inputs) !== textOf(inputs.slice(0, arrival))) result.doubts.push({ kind: 'machines' });
	const delay = Math.max(0, world.sim.now - inputs[arrival]!.t);
	for (const input of inputs.slice(arrival, fixed + 1)) world.plan({ ...input, t: input.t + delay });
	yield* machines.wait(inputs[fixed]!.t + delay - world.sim.now);
	// The tests are inputs, too.
	const isOwn = ownSteps(lesson, world.inputs, runner.state).includes(id);
	if (!isOwn || !(yield* testFix(runner, machines)).isFixed) return;
	result.done.push(id);
	if (runner.state.moments?.debrief !== undefined) result.assisted.push(id);
}

/** The order of an input's keys depends on who made it. */
const textOf = (inputs: readonly Input[]): string =>
	JSON.stringify(inputs.filter(({ type }) => type !== 'size').map((input) => Object.entries(input).sort()));
