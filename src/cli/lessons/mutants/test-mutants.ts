// Looks for wrong solutions that reach a lesson's goals (`lesson test --mutate`).
import { isDeepStrictEqual } from 'node:util';
import { variantOf } from '../../../core/lesson/incident/variant.ts';
import { checksOf, solutionOf, type Lesson } from '../../../core/lesson/lesson-types.ts';
import { onlyLooks } from '../../../core/lesson/script/command-effects.ts';
import type { ActionResult } from '../../../core/lesson/run/player.ts';
import type { Snapshot } from '../../../core/lesson/snapshot/snapshot.ts';
import { seemsDone } from '../../../core/lesson/run/step-state.ts';
import { formatProblem } from '../lint.ts';
import { LessonPlay } from '../play.ts';
import { brokenAgain, emptyResults, hollowed } from './damage.ts';
import { sampleEvenly, type Mutant, type Solved } from './mutant.ts';
import { leftOut, otherOrders, wrongMachines, wrongValues } from './edits.ts';

/**
 * Maximum number of mutants of each kind. Challenges and incidents get more, because learners write their own commands
 * there.
 */
const MAX_MUTANTS = { step: 1, challenge: 3 } as const;
/** Virtual time allowed for a fix or damage to take effect. */
const EFFECT_MS = 20_000;
/** A mutant's command times out after the whole solution's duration plus this margin. */
const TIMEOUT_MARGIN_MS = 90_000;

export interface MutationResult {
	mutants: number;
	/** Descriptions of the mutants that reached the goals, with file and line. */
	survivors: string[];
}

/** Tests a lesson's goals against mutated solutions. The unmodified solutions must already pass. */
export function testMutants(lesson: Lesson, isWanted: (step: string) => boolean = () => true): MutationResult {
	const totals: MutationResult = { mutants: 0, survivors: [] };
	if (lesson.incident) {
		for (const nth of lesson.incident.causes.keys()) {
			const play = new LessonPlay(variantOf(lesson, nth + 1));
			const { id } = play.lesson.incident!.causes[0]!.step;
			if (!isWanted(id)) continue;
			play.begin();
			pass(play);
			testStepMutants(play, `cause \`${id}\``, totals);
		}
		return totals;
	}
	const play = new LessonPlay(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		if (isWanted(step.id) && checksOf(step).length > 0) testStepMutants(play, `step \`${step.id}\``, totals);
		else play.attempt({ actions: [...solutionOf(step)] });
		play.untilDone();
	}
	return totals;
}

const pass = (play: LessonPlay): unknown => play.attempt({ actions: [{ type: 'wait', ms: EFFECT_MS }] });

/** Advances time until the goals appear to be reached, without running their test commands. */
function takeEffect(play: LessonPlay): void {
	const { step, state } = play.runner;
	const limit = play.lesson.incident ? EFFECT_MS : Math.max(...checksOf(step).map(({ withinMs }) => withinMs));
	play.until(() => seemsDone(state.steps[state.current]), limit);
}

/** Runs the current step's solution in `play`, and each mutant in a separate simulation. */
function testStepMutants(play: LessonPlay, name: string, totals: MutationResult): void {
	const { lesson, runner } = play;
	const { actions, line } = runner.step.solutions[0]!;
	const entry = play.world.recording();
	const before = runner.snapshots().now;
	const played = play.attempt({ actions });
	takeEffect(play);
	const after = runner.snapshots().now;
	const effective = played.flatMap(({ action, result }, i) =>
		result.code !== 0 || action.type === 'wait' || (action.type === 'command' && onlyLooks(action.text)) ? [] : i
	);
	// Set a timeout, because a deploy that waits for a broken service never ends.
	const limitMs = Math.round((after.clock - before.clock) * 1000) + TIMEOUT_MARGIN_MS;
	for (const mutant of mutantsOf({ actions, effective, before, after }, !!lesson.incident, runner.step.challenge)) {
		const copy = new LessonPlay(lesson, entry, limitMs);
		const own = playMutant(copy, mutant);
		if (!own) continue;
		if (mutant.kind === 'other order') {
			takeEffect(copy);
			const isAlike = isDeepStrictEqual(outcomeOf(own, copy.runner.snapshots().now), outcomeOf(played, after));
			// Swapping two independent commands isn't a wrong solution, so skip it.
			if (isAlike && !runner.step.challenge && !lesson.incident) continue;
		}
		totals.mutants++;
		if (isAccepted(copy)) totals.survivors.push(formatProblem(lesson, line, `${name}, ${mutant.kind}: ${mutant.what}`));
	}
}

function mutantsOf(solved: Solved, isIncident: boolean, isChallenge: boolean): Mutant[] {
	const isOwnWork = isIncident || isChallenge;
	const kinds = [wrongMachines, wrongValues, otherOrders, brokenAgain, emptyResults].map((kind) => kind(solved));
	// Only omit commands for incidents. For ordinary lessons, mutate.ts already tests that.
	if (isIncident && solved.effective.length > 1) kinds.push(leftOut(solved));
	if (isOwnWork) kinds.push(hollowed(solved, isIncident));
	return kinds.flatMap((all) => sampleEvenly(all, isOwnWork ? MAX_MUTANTS.challenge : MAX_MUTANTS.step));
}

/**
 * Runs a mutant's actions. Returns undefined if the damaging command failed, for example because an old Docker version
 * lacks a flag.
 */
function playMutant(play: LessonPlay, { actions, damage }: Mutant): ActionResult[] | undefined {
	const played: ActionResult[] = [];
	for (const action of actions.slice(0, damage)) {
		played.push(...play.attempt({ actions: [action] }));
		if (played.at(-1)!.result.code < 0) return played;
	}
	if (damage === undefined) return played;
	if (damage === actions.length - 1) takeEffect(play);
	else pass(play);
	const rest = play.attempt({ actions: actions.slice(damage) });
	if (!play.lesson.incident) pass(play);
	return rest[0]!.result.code === 0 ? [...played, ...rest] : undefined;
}

/**
 * True if the lesson accepts the attempt. A goal that was reached and then lost counts as a rejection, because the page
 * warns about it.
 */
function isAccepted(play: LessonPlay): boolean {
	if (play.lesson.incident) return play.testFix().isFixed;
	return play.goals.every(({ lostAt }) => lostAt === undefined) && play.untilDone('here');
}

/** Returns the parts of a run's outcome that don't depend on timing, for comparing runs. */
const outcomeOf = (played: readonly ActionResult[], { services, machines, secrets, configs }: Snapshot): unknown => [
	played.filter(({ result }) => result.code !== 0).length,
	Object.fromEntries(Object.entries(services).map(([name, one]) => [name, { ...one, id: '', on: {} }])),
	Object.values(machines).map(({ up, swarm, manager }) => [up, swarm, manager]),
	secrets,
	configs
];
