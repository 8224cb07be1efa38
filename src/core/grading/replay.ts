import { MILESTONES } from '../lesson/incident/incident.ts';
import { playHistory } from '../lesson/incident/automatic-actions.ts';
import { testFix } from '../lesson/incident/test-fix.ts';
import { checksOf, type Lesson } from '../lesson/lesson-types.ts';
import type { Play } from '../lesson/run/player.ts';
import type { LessonRunner } from '../lesson/run/runner.ts';
import { entersStep, isMark } from '../lesson/run/test-marks.ts';
import { testStep } from '../lesson/run/test-step.ts';
import { currentStepId, renamedStepId, withMerges } from '../lesson/step-ids.ts';
import { DAY_MS, type Input, type Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';
import { withLessonCluster, unconfirmed, type Attempt, type Doubt, type ReplayResult } from './attempt.ts';
import { chooseEdition, type OtherEditions } from './choose-edition.ts';
import { stepLists } from './edition.ts';
import { ownSteps } from './own-steps.ts';
import { keystrokeSamples } from './rhythm.ts';
import { SIMULATION_NAME } from './simulation-name.ts';
import { ReplayWorlds, type ReplayWorld } from './replay-worlds.ts';
import { replayEnd, WORK_LIMIT, type WorkLimit } from './work-limit.ts';

/** Interval, in virtual ms, at which a replay checks for newly completed steps. */
const POLL_MS = 1000;
/** Extra replay time, in virtual ms, for recordings made with another version of the simulation. */
const GRACE_MS = 30_000;

/** A change since the attempt was recorded that could make an honest attempt fail to replay. */
type Excuse = 'edition' | 'simulation' | undefined;
/** The result of replaying one attempt. Step IDs refer to the attempt's lesson edition. */
type AttemptResult = Pick<ReplayResult, 'done' | 'assisted' | 'doubts'>;

export interface ReplayOptions {
	createWorld(beginning: Recording): World;
	/** Limits how much is simulated. Defaults to `WORK_LIMIT`. */
	limit?: WorkLimit;
	/** Returns true once the teacher's real-time limit has passed. */
	isOverdue?(): boolean;
	editions?: OtherEditions;
}

/**
 * Replays a learner's attempts to find out which steps they completed. Only the inputs are taken from the recordings.
 * Machines, files, images and goals come from the teacher's lesson.
 * @param written the teacher's lesson
 * @param seed the seed assigned to this learner
 * @param attempts the learner's attempts, or undefined if they couldn't be parsed
 */
export function* replayAttempts(
	written: Lesson,
	seed: number,
	attempts: readonly Attempt[] | undefined,
	options: ReplayOptions
): Play<ReplayResult> {
	if (!attempts) return unconfirmed({ kind: 'unreadable' });
	const result: ReplayResult = {
		done: [],
		assisted: [],
		doubts: [],
		rhythm: keystrokeSamples(attempts.map((one) => one.recording))
	};
	const { done, assisted, doubts } = result;
	const { editions = [] } = options;
	const today = withMerges(written.steps, editions === 'unavailable' ? [] : stepLists(editions));
	const currentId = (step: string): string => renamedStepId(today, step);
	/** Maps each claimed step to the version change, if any, that could explain a failed replay. */
	const claimed = new Map<string, Excuse>();
	const graded: { steps: string[]; isKnown: boolean }[] = [];
	const { limit = WORK_LIMIT } = options;
	const worlds = new ReplayWorlds((beginning) => options.createWorld(beginning));
	const totalMs = attempts.reduce((sum, one) => sum + (one.done.length > 0 ? replayEnd(one.recording, limit) : 0), 0);
	/** Maps a step's ID to the reason why the replay stopped before that step. */
	const cutShort = new Map<string, Doubt>();
	const exhausted = (): Doubt | undefined => {
		if (worlds.events > limit.events) return { kind: 'busy' };
		return options.isOverdue?.() ? { kind: 'slow' } : undefined;
	};
	try {
		for (const attempt of attempts) {
			const { recording } = attempt;
			const { lesson, isKnown, fitting } = chooseEdition(written, editions, attempt);
			// Only note a wrong seed here. `compareClass` later checks whether it belongs to a classmate.
			if (recording.seed !== (lesson.seedFixed ? lesson.seed : seed))
				doubts.push({ kind: 'seed', seed: recording.seed });
			if (attempt.done.length === 0) continue;
			if (isKnown && fitting.length === 0) doubts.push({ kind: 'machines' });
			const ids = lesson.steps.map(({ id }) => id);
			graded.push({ steps: ids.map(currentId), isKnown });
			// Only confirm steps that the learner's browser marked as done. Other steps may have been played automatically,
			// which the inputs don't always show.
			const counted = attempt.done.map((step) => currentStepId(lesson.steps, step));
			const wanted = ids.filter((step) => counted.includes(step) && !done.includes(currentId(step)));
			const own = withLessonCluster(recording, fitting[0] ?? lesson);
			const hasChanged = fitting.length > 0 && attempt.simulation !== SIMULATION_NAME;
			worlds.isOfOtherVersion = attempt.simulation !== SIMULATION_NAME;
			const excuse = !isKnown ? 'edition' : hasChanged ? 'simulation' : undefined;
			for (const step of wanted) {
				// A changed simulation only excuses steps that the learner actually opened.
				const isVisited = indexOf(own.inputs, lesson.incident ? MILESTONES.fixed : step) >= 0;
				claimed.set(currentId(step), isVisited || !isKnown ? excuse : undefined);
			}
			if (wanted.length === 0) continue;
			const end = replayEnd(own, limit);
			const isShortened = end < own.end;
			const inputs = own.inputs.filter(({ t }) => t <= end);
			const tooLong: Doubt = { kind: 'long', days: Math.round(Math.max(own.end, totalMs) / DAY_MS) };
			const isOutOfReach = isShortened && wanted.some((step) => indexOf(inputs, step) < 0);
			let stop = isOutOfReach || totalMs > limit.totalMs ? tooLong : exhausted();
			const found: AttemptResult = { done: [], assisted: [], doubts: [] };
			const play = lesson.incident
				? replayIncident(fitting.length > 0 ? fitting : [lesson], worlds, inputs, found)
				: replayLesson(fitting[0] ?? lesson, worlds, { inputs, end }, wanted, found, hasChanged);
			try {
				while (!stop && !play.next().done) {
					worlds.trimTraces();
					yield;
					stop = exhausted();
				}
				if (stop || isShortened) for (const step of wanted) cutShort.set(currentId(step), stop ?? tooLong);
			} finally {
				worlds.closeAll();
				done.push(...new Set(found.done.map(currentId)));
				assisted.push(...found.assisted.map(currentId));
				// Ignore these doubts if the cluster or the version differs. Boot times differ then, so early inputs aren't
				// evidence of forgery.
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
	// If the learner used several lesson editions, grade the edition with the largest share of completed steps.
	const shareOf = (steps: readonly string[]): number =>
		steps.filter((step) => done.includes(step)).length / steps.length;
	const best = graded
		.map(({ steps }) => [...new Set(steps)])
		.sort((a, b) => shareOf(a) - shareOf(b))
		.at(-1);
	if (!best) return result;
	// Flag an incomplete result if an edition is unknown, because that edition may have had fewer steps.
	if (shareOf(best) < 1 && graded.some(({ isKnown }) => !isKnown))
		doubts.push({ kind: editions === 'unavailable' ? 'offline' : 'edition' });
	return { ...result, steps: best };
}

const indexOf = (inputs: readonly Input[], step: string): number =>
	inputs.findIndex((input) => input.type === 'step' && input.step === step);

/**
 * Replays one attempt, and stops as soon as all wanted steps are reached.
 * @param hasChanged true if the attempt was made with another version of the simulation, so timings may differ
 */
function* replayLesson(
	lesson: Lesson,
	worlds: ReplayWorlds,
	recorded: Pick<Recording, 'inputs' | 'end'>,
	wanted: readonly string[],
	result: AttemptResult,
	hasChanged: boolean
): Play {
	const { world, runner, machines } = worlds.open(lesson);
	const { sim } = world;
	const delay = Math.max(0, sim.now - (recorded.inputs[0]?.t ?? sim.now));
	if (delay > 0 && !hasChanged) return void result.doubts.push({ kind: 'inputs' });
	const inputs = recorded.inputs.map((input) => ({ ...input, t: input.t + delay }));
	const reached = (): string[] => runner.state.steps.flatMap(({ id, done }) => (done && wanted.includes(id) ? id : []));
	const judged = new Set<string>();
	let count = 0;

	function* confirmUntil(end: number): Play {
		do {
			yield* machines.wait(Math.max(0, Math.min(POLL_MS, end - sim.now)));
			// Record confirmed steps right away, because the caller can stop the replay at any time.
			if (reached().length > count) {
				count = reached().length;
				const own = ownSteps(runner.lesson, world.inputs, runner.state);
				for (const step of reached().filter((id) => own.includes(id) && !judged.has(id))) {
					judged.add(step);
					if (yield* passesTests(lesson, step, world.inputs, worlds)) result.done.push(step);
				}
			}
			yield;
		} while (sim.now < end && count < wanted.length);
	}

	// Tests normally run on a copy of the world, which costs another full replay. If only the last step's test remains,
	// run it on this world instead.
	const last = wanted.at(-1)!;
	const { begun, passed } = testMarks(lesson, last, inputs);
	const endsWithTest =
		hasTests(lesson, last) && begun >= 0 && passed >= 0 && !inputs.slice(begun, passed).some(entersStep);
	if (endsWithTest) {
		for (const input of inputs.slice(0, begun + 1)) world.plan(input);
		yield* confirmUntil(inputs[begun]!.t);
		if (wanted.every((step) => step === last || judged.has(step))) {
			const isOwn = isOwnOncePassed(runner, last, inputs, inputs[passed]!.t);
			if (isOwn && (yield* worlds.test({ world, runner, machines }, testStep)) === undefined) result.done.push(last);
			return;
		}
	}
	for (const input of inputs.slice(endsWithTest ? begun + 1 : 0)) world.plan(input);
	yield* confirmUntil(recorded.end + delay + (hasChanged ? GRACE_MS : 0));
}

/**
 * Returns true if the step would count as the learner's own work, assuming that its tests pass at virtual time `at`.
 */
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

/**
 * Returns the indexes of the inputs that mark the start and the end of a step's first successful test run. An index is
 * -1 if the marker is missing.
 */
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

/** Verifies that a step's tests pass, by replaying to the recorded start of the test and running them again. */
function* passesTests(lesson: Lesson, id: string, inputs: readonly Input[], worlds: ReplayWorlds): Play<boolean> {
	const { begun, passed } = testMarks(lesson, id, inputs);
	// An invariant's site is only tested when it's in doubt, and the step can't be done without the marker then.
	const hasSites = lesson.steps.some((step) => step.id === id && step.always?.some(({ site }) => site));
	if (!hasTests(lesson, id) && !(hasSites && passed >= 0)) return true;
	if (begun < 0) return false;
	const { world, runner, machines } = worlds.open(lesson);
	for (const input of inputs.slice(0, begun + 1)) world.plan(input);
	yield* machines.wait(inputs[begun]!.t - world.sim.now);
	return (yield* worlds.test({ world, runner, machines }, testStep)) === undefined;
}

/**
 * Replays an attempt at an incident. The incident's setup and tests are run again, because the recorded ones could be
 * forged.
 */
function* replayIncident(
	lessons: readonly Lesson[],
	worlds: ReplayWorlds,
	inputs: readonly Input[],
	result: AttemptResult
): Play {
	const { id } = lessons[0]!.steps[0]!;
	const [arrival, fixed] = [indexOf(inputs, id), indexOf(inputs, MILESTONES.fixed)];
	if (arrival < 0 || fixed < arrival) return;
	const { world, runner, machines } = yield* afterHistory(lessons, worlds, inputs.slice(0, arrival), result);
	const { lesson } = runner;
	const delay = Math.max(0, world.sim.now - inputs[arrival]!.t);
	for (const input of inputs.slice(arrival, fixed + 1)) world.plan({ ...input, t: input.t + delay });
	yield* machines.wait(inputs[fixed]!.t + delay - world.sim.now);
	// Check this before running the tests, because they add inputs that look like automatic help.
	const isOwn = ownSteps(lesson, world.inputs, runner.state).includes(id);
	if (!isOwn || !(yield* worlds.test({ world, runner, machines }, testFix)).isFixed) return;
	result.done.push(id);
	if (runner.state.moments?.debrief !== undefined) result.assisted.push(id);
}

/**
 * Plays each candidate lesson's incident history, and returns the first world whose inputs match the recording. Falls
 * back to the first candidate.
 */
function* afterHistory(
	lessons: readonly Lesson[],
	worlds: ReplayWorlds,
	recorded: readonly Input[],
	result: AttemptResult
): Play<ReplayWorld> {
	let first: ReplayWorld | undefined;
	for (const lesson of lessons) {
		const stage = worlds.open(lesson);
		yield* playHistory(lesson, stage.machines);
		if (serializeInputs(stage.world.inputs) === serializeInputs(recorded)) return stage;
		first ??= stage;
	}
	result.doubts.push({ kind: 'machines' });
	return first!;
}

/** Serializes inputs for comparison. Object keys are sorted, because their order varies. */
const serializeInputs = (inputs: readonly Input[]): string =>
	JSON.stringify(inputs.filter(({ type }) => type !== 'size').map((input) => Object.entries(input).sort()));
