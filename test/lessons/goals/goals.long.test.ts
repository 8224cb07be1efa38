// Whether goals are ticked exactly when they're true, over all lessons. Two restless learners play each of them. One is
// always ahead: they run the next step's commands before they turn to that step, and again when they're there. The other one
// runs a step's commands in the wrong order and leaves one out, before they do it right. Whenever a goal is ticked, what it
// says about containers and ports must be true on the machines themselves, and what it says about the learner must have
// happened since the step began. `LESSON=id,id` plays only some lessons, and `PRINT=1` shows what's done and ticked.
import { afterAll, expect, test } from 'vitest';
import {
	checksOf,
	formatAction,
	type Attempt,
	type Lesson,
	type LessonCommand
} from '../../../src/core/lesson/lesson-types.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { SAMPLES } from '../../tiers.ts';
import { claimsOf, falseClaims } from '../claims.ts';
import { isChosen } from '../chosen.ts';
import { findFalseTicks, isAboutLearner } from './false-ticks.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';

const tally = { lessons: 0, goals: 0, ticks: 0, claims: 0, evidence: 0, early: 0, finished: 0, steps: 0 };
let slips = 0;

/** A learner, and everything they've typed since the step began. */
class Learner {
	readonly problems: string[] = [];
	private readonly play: LessonPlay;
	private typed: LessonCommand[] = [];

	constructor(private readonly lesson: Lesson) {
		this.play = new LessonPlay(lesson);
		this.play.world.sim.trace.listen((event) => {
			if (event.type === 'check.pass') this.ticked(event.step, event.index);
		});
	}

	/** Turns to a step. Nothing has been done in it, so no goal about the learner may be ticked yet. */
	enter(index: number): void {
		this.typed = [];
		this.play.enter(index);
	}

	run({ actions }: Attempt): void {
		for (const action of actions) {
			if (action.type === 'command') this.typed.push(action);
			if (process.env['PRINT']) console.log(`${this.play.world.sim.now / 1000} s ${formatAction(action)}`);
			this.play.attempt({ actions: [action] });
		}
	}

	/** Gives the swarm the time that the step allows. @returns whether all goals are ticked */
	waits(): boolean {
		return this.play.untilDone();
	}

	private ticked(id: string, index: number): void {
		const check = checksOf(this.lesson.steps.find((step) => step.id === id)!)[index]!;
		const problem = (text: string): void => {
			this.problems.push(`${id}, goal ${index + 1} (${check.goal}): ${text}, at ${this.play.world.sim.now / 1000} s`);
		};
		tally.ticks++;
		if (process.env['PRINT']) console.log(`  ticked: ${check.goal}`);
		// A test's containers only ever ran on a copy of these machines.
		const claims = check.test ? [] : claimsOf(check.that);
		tally.claims += claims.length;
		for (const claim of falseClaims(this.play.world, claims)) problem(`ticked, but ${claim}`);
		if (!isAboutLearner(check)) return;
		tally.evidence++;
		if (this.typed.length === 0) problem('ticked for something that was done before the step began');
	}
}

const { files } = guidedLessons();
const lessons = files.filter(({ id, language }) => language === 'en' && isChosen(id)).map(courseLesson);

test.each(lessons)('$id: a learner who is always ahead', (lesson) => {
	const learner = new Learner(lesson);
	tally.lessons++;
	lesson.steps.forEach((step, index) => {
		learner.enter(index);
		tally.goals += checksOf(step).length;
		const next = lesson.steps[index + 1]?.solutions[0];
		if (step.solutions[0]) learner.run(step.solutions[0]);
		learner.waits();
		if (next) learner.run(next);
		tally.early++;
	});
	expect(learner.problems).toEqual([]);
});

test.each(lessons)('$id: a learner who mixes up commands', (lesson) => {
	const learner = new Learner(lesson);
	lesson.steps.forEach((step, index) => {
		learner.enter(index);
		const solution = step.solutions[0];
		if (!solution) return;
		const [, ...others] = [...solution.actions].reverse();
		learner.run({ actions: others, line: 0 });
		learner.run(solution);
		tally.steps++;
		if (learner.waits()) tally.finished++;
	});
	expect(learner.problems).toEqual([]);
});

/** These goals only say that something has answered, and it has, whatever became of the answer. */
const TRUE_ANYWAY = [
	'quick-start-pitfalls restart, goal 1: mistyped',
	'ship-images registry, goal 2: mistyped',
	// The registry refuses a request without a password, also for a mistyped path.
	'live-registry lock, goal 2: mistyped',
	// The typo only breaks `grep`, after curl has received the payment key.
	'live-running dashboard, goal 2: mistyped'
];
const slipped = files
	.filter(({ id, language }) => language === 'en' && isChosen(id, SAMPLES.slipped))
	.map(courseLesson);

test.each(slipped)('$id: a look that is too early or mistyped ticks nothing', (lesson) => {
	const found = findFalseTicks(lesson);
	slips += found.slips;
	expect(found.falseTicks.filter((one) => !TRUE_ANYWAY.some((known) => one.startsWith(known)))).toEqual([]);
	if (SAMPLES.slipped.includes(lesson.id)) expect(found.slips).toBeGreaterThan(0);
});

afterAll(() => {
	console.log(`${slips} looks in ${slipped.length} lessons were too early, mistyped, or lacked an earlier command.`);
	console.log(
		`${tally.lessons} lessons with ${tally.goals} goals, ticked ${tally.ticks} times. ${tally.claims} claims about containers and ports and ${tally.evidence} about the learner were compared with what had happened. The learner who mixes up commands finished ${tally.finished} of ${tally.steps} steps.`
	);
	for (const [name, count] of Object.entries(tally)) expect(count, name).toBeGreaterThan(0);
});
