import { MOMENTS } from '../lesson/incident/incident.ts';
import { playHistory } from '../lesson/incident/offstage.ts';
import { testFix } from '../lesson/incident/test-fix.ts';
import { checksOf, type Lesson } from '../lesson/lesson-types.ts';
import type { Play } from '../lesson/player.ts';
import type { LessonRunner } from '../lesson/runner.ts';
import { entersStep, isMark } from '../lesson/test-marks.ts';
import { testStep } from '../lesson/test-step.ts';
import { DAY_MS, type Input, type Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';
import { onLessonsMachines, stepId, unconfirmed, type Attempt, type Doubt, type Replayed } from './attempt.ts';
import { chooseEdition, type OtherEditions } from './choose-edition.ts';
import { ownSteps } from './own-steps.ts';
import { rhythmOf } from './rhythm.ts';
import { SIMULATION_NAME } from './simulation-name.ts';
import { Stages, type Stage } from './stages.ts';
import { replayEnd, WORK_LIMIT, type WorkLimit } from './work-limit.ts';

/** Virtual milliseconds between two looks at whether there's anything left to confirm. */
const LOOK_MS = 1000;
/** How much longer a recording of another simulation is played. */
const GRACE_MS = 30_000;

/** What has changed since an attempt was made, so that it may fail through no fault of the learner's. */
type Excuse = 'edition' | 'simulation' | undefined;
/** What one attempt has shown, with the IDs of its own edition. */
type Found = Pick<Replayed, 'done' | 'assisted' | 'doubts'>;

export interface Replayer {
	createWorld(beginning: Recording): World;
	/** Default: `WORK_LIMIT`. */
	limit?: WorkLimit;
	/** Whether the real time is up that the teacher has allowed. */
	isOverdue?(): boolean;
	editions?: OtherEditions;
}

/**
 * Works out what a learner has done in a lesson. Of their recordings, only the inputs are used: machines, files, images and goals
 * are the teacher's, in the edition that each attempt names.
 * @param written the teacher's lesson
 * @param seed what `assignedSeed` gives this learner
 * @param attempts undefined if they can't be read
 */
export function* replayAttempts(
	written: Lesson,
	seed: number,
	attempts: readonly Attempt[] | undefined,
	replayer: Replayer
): Play<Replayed> {
	if (!attempts) return unconfirmed({ kind: 'unreadable' });
	const result: Replayed = {
		done: [],
		assisted: [],
		doubts: [],
		rhythm: rhythmOf(attempts.map((one) => one.recording))
	};
	const { done, assisted, doubts } = result;
	const todays = (step: string): string => stepId(written, step);
	/** The steps that attempts claim, each with the excuse if it isn't confirmed. */
	const claimed = new Map<string, Excuse>();
	const graded: { steps: string[]; isKnown: boolean }[] = [];
	const { limit = WORK_LIMIT } = replayer;
	const stages = new Stages((beginning) => replayer.createWorld(beginning));
	const totalMs = attempts.reduce((sum, one) => sum + (one.done.length > 0 ? replayEnd(one.recording, limit) : 0), 0);
	/** Why a replay couldn't get to a step, by the step's ID. */
	const cutShort = new Map<string, Doubt>();
	const exhausted = (): Doubt | undefined => {
		if (stages.events > limit.events) return { kind: 'busy' };
		return replayer.isOverdue?.() ? { kind: 'slow' } : undefined;
	};
	try {
		for (const attempt of attempts) {
			const { recording } = attempt;
			const { lesson, isKnown, fitting } = chooseEdition(written, replayer.editions ?? [], attempt);
			// Whether another seed means a copy only shows next to the rest of the class.
			if (recording.seed !== (lesson.seedFixed ? lesson.seed : seed))
				doubts.push({ kind: 'seed', seed: recording.seed });
			if (attempt.done.length === 0) continue;
			if (isKnown && fitting.length === 0) doubts.push({ kind: 'machines' });
			const ids = lesson.steps.map(({ id }) => id);
			graded.push({ steps: ids.map(todays), isKnown });
			// What the learner's page hasn't counted may have been played in a way that leaves no trace in the inputs.
			const counted = attempt.done.map((step) => stepId(lesson, step));
			const wanted = ids.filter((step) => counted.includes(step) && !done.includes(todays(step)));
			const own = onLessonsMachines(recording, fitting[0] ?? lesson);
			const hasChanged = fitting.length > 0 && attempt.simulation !== SIMULATION_NAME;
			const excuse = !isKnown ? 'edition' : hasChanged ? 'simulation' : undefined;
			for (const step of wanted) {
				// No change to the simulation explains a step that the learner has never been at.
				const isVisited = indexOf(own.inputs, lesson.incident ? MOMENTS.fixed : step) >= 0;
				claimed.set(todays(step), isVisited || !isKnown ? excuse : undefined);
			}
			if (wanted.length === 0) continue;
			const end = replayEnd(own, limit);
			const isShortened = end < own.end;
			const inputs = own.inputs.filter(({ t }) => t <= end);
			const tooLong: Doubt = { kind: 'long', days: Math.round(Math.max(own.end, totalMs) / DAY_MS) };
			const isOutOfReach = isShortened && wanted.some((step) => indexOf(inputs, step) < 0);
			let stop = isOutOfReach || totalMs > limit.totalMs ? tooLong : exhausted();
			const found: Found = { done: [], assisted: [], doubts: [] };
			const play = lesson.incident
				? replayIncident(fitting.length > 0 ? fitting : [lesson], stages, inputs, found)
				: replayLesson(fitting[0] ?? lesson, stages, { inputs, end }, wanted, found, hasChanged);
			try {
				while (!stop && !play.next().done) {
					stages.trimTraces();
					yield;
					stop = exhausted();
				}
				if (stop || isShortened) for (const step of wanted) cutShort.set(todays(step), stop ?? tooLong);
			} finally {
				stages.closeAll();
				done.push(...new Set(found.done.map(todays)));
				assisted.push(...found.assisted.map(todays));
				// Other machines take another time to start, so early inputs prove nothing there.
				if (!excuse && fitting.length > 0) doubts.push(...found.doubts);
			}
		}
		const missed = [...claimed].filter(([step]) => !done.includes(step)).map(([, excuse]) => excuse);
		const steps = missed.filter((excuse) => !excuse).length;
		const [, cut] = [...cutShort].find(([step]) => !done.includes(step)) ?? [];
		if (cut) doubts.push(cut);
		else {
			if (steps > 0) doubts.push({ kind: 'missed', steps });
			if (missed.includes('simulation')) doubts.push({ kind: 'simulation' });
		}
	} catch (error) {
		doubts.push({ kind: 'failed', message: String(error) });
	}
	// A learner who has worked in several editions gets the one in which they've come furthest.
	const shareOf = (steps: readonly string[]): number =>
		steps.filter((step) => done.includes(step)).length / steps.length;
	const best = graded
		.map(({ steps }) => [...new Set(steps)])
		.sort((a, b) => shareOf(a) - shareOf(b))
		.at(-1);
	if (!best) return result;
	// An unknown edition may also have had fewer steps than today's.
	if (shareOf(best) < 1 && graded.some(({ isKnown }) => !isKnown))
		doubts.push({ kind: replayer.editions === 'unavailable' ? 'offline' : 'edition' });
	return { ...result, steps: best };
}

const indexOf = (inputs: readonly Input[], step: string): number =>
	inputs.findIndex((input) => input.type === 'step' && input.step === step);

/**
 * It ends as soon as there's nothing left to confirm.
 * @param hasChanged it's another simulation, in which machines may take longer to start, and goals to be reached
 */
function* replayLesson(
	lesson: Lesson,
	stages: Stages,
	recorded: Pick<Recording, 'inputs' | 'end'>,
	wanted: readonly string[],
	result: Found,
	hasChanged: boolean
): Play {
	const { world, runner, machines } = stages.open(lesson);
	const { sim } = world;
	const delay = Math.max(0, sim.now - (recorded.inputs[0]?.t ?? sim.now));
	if (delay > 0 && !hasChanged) return void result.doubts.push({ kind: 'inputs' });
	const inputs = recorded.inputs.map((input) => ({ ...input, t: input.t + delay }));
	const reached = (): string[] => runner.state.steps.flatMap(({ id, done }) => (done && wanted.includes(id) ? id : []));
	const judged = new Set<string>();
	let count = 0;

	function* confirmUntil(end: number): Play {
		do {
			yield* machines.wait(Math.max(0, Math.min(LOOK_MS, end - sim.now)));
			// It may be stopped at any time.
			if (reached().length > count) {
				count = reached().length;
				const own = ownSteps(runner.lesson, world.inputs, runner.state);
				for (const step of reached().filter((id) => own.includes(id) && !judged.has(id))) {
					judged.add(step);
					if (yield* passesTests(lesson, step, world.inputs, stages)) result.done.push(step);
				}
			}
			yield;
		} while (sim.now < end && count < wanted.length);
	}

	// A copy costs another replay of everything. If only the last step's test is left, it can break this world instead.
	const last = wanted.at(-1)!;
	const { begun, passed } = testMarks(lesson, last, inputs);
	const endsWithTest =
		hasTests(lesson, last) && begun >= 0 && passed >= 0 && !inputs.slice(begun, passed).some(entersStep);
	if (endsWithTest) {
		for (const input of inputs.slice(0, begun + 1)) world.plan(input);
		yield* confirmUntil(inputs[begun]!.t);
		if (wanted.every((step) => step === last || judged.has(step))) {
			const isOwn = isOwnOncePassed(runner, last, inputs, inputs[passed]!.t);
			if (isOwn && (yield* testStep(runner, machines)) === undefined) result.done.push(last);
			return;
		}
	}
	for (const input of inputs.slice(endsWithTest ? begun + 1 : 0)) world.plan(input);
	yield* confirmUntil(recorded.end + delay + (hasChanged ? GRACE_MS : 0));
}

/** Whether a step counts as the learner's own work if its tests pass at this virtual time. */
function isOwnOncePassed({ lesson, state }: LessonRunner, id: string, inputs: readonly Input[], at: number): boolean {
	const steps = state.steps.map((step) =>
		step.id === id ? { ...step, done: true, checks: step.checks.map((check) => ({ ...check, at })) } : step
	);
	return ownSteps(
		lesson,
		inputs.filter(({ t }) => t <= at),
		{ ...state, steps }
	).includes(id);
}

const hasTests = ({ steps }: Lesson, id: string): boolean =>
	steps.some((step) => step.id === id && checksOf(step).some(({ test }) => test));

/** The indexes of the inputs at which a step's tests first passed, and at which that try began; -1 if there's none. */
function testMarks(lesson: Lesson, id: string, inputs: readonly Input[]): { begun: number; passed: number } {
	let current = '';
	let begun = -1;
	for (const [index, input] of inputs.entries()) {
		if (input.type === 'step' && lesson.steps.some((step) => step.id === input.step)) current = input.step;
		if (current !== id) continue;
		if (isMark(input, 'passed')) return { begun, passed: index };
		if (isMark(input, 'begun')) begun = index;
	}
	return { begun, passed: -1 };
}

/** A recording says that a copy has passed a step's tests. They're run again, on a copy of the same moment. */
function* passesTests(lesson: Lesson, id: string, inputs: readonly Input[], stages: Stages): Play<boolean> {
	if (!hasTests(lesson, id)) return true;
	const { begun } = testMarks(lesson, id, inputs);
	if (begun < 0) return false;
	const { world, runner, machines } = stages.open(lesson);
	for (const input of inputs.slice(0, begun + 1)) world.plan(input);
	yield* machines.wait(inputs[begun]!.t - world.sim.now);
	const failure = yield* testStep(runner, machines);
	stages.close(world);
	return failure === undefined;
}

/** A recording has the incident's history, and says when the fix passed its tests. Neither is believed. */
function* replayIncident(lessons: readonly Lesson[], stages: Stages, inputs: readonly Input[], result: Found): Play {
	const { id } = lessons[0]!.steps[0]!;
	const [arrival, fixed] = [indexOf(inputs, id), indexOf(inputs, MOMENTS.fixed)];
	if (arrival < 0 || fixed < arrival) return;
	const { world, runner, machines } = yield* afterHistory(lessons, stages, inputs.slice(0, arrival), result);
	const { lesson } = runner;
	const delay = Math.max(0, world.sim.now - inputs[arrival]!.t);
	for (const input of inputs.slice(arrival, fixed + 1)) world.plan({ ...input, t: input.t + delay });
	yield* machines.wait(inputs[fixed]!.t + delay - world.sim.now);
	// The tests are inputs, too.
	const isOwn = ownSteps(lesson, world.inputs, runner.state).includes(id);
	if (!isOwn || !(yield* testFix(runner, machines)).isFixed) return;
	result.done.push(id);
	if (runner.state.moments?.debrief !== undefined) result.assisted.push(id);
}

/** Plays the history of the lesson that has the recorded one, or else that of the first. */
function* afterHistory(
	lessons: readonly Lesson[],
	stages: Stages,
	recorded: readonly Input[],
	result: Found
): Play<Stage> {
	let first: Stage | undefined;
	for (const lesson of lessons) {
		const stage = stages.open(lesson);
		yield* playHistory(lesson, stage.machines);
		if (textOf(stage.world.inputs) === textOf(recorded)) return stage;
		first ??= stage;
	}
	result.doubts.push({ kind: 'machines' });
	return first!;
}

/** The order of an input's keys depends on who made it. */
const textOf = (inputs: readonly Input[]): string =>
	JSON.stringify(inputs.filter(({ type }) => type !== 'size').map((input) => Object.entries(input).sort()));
