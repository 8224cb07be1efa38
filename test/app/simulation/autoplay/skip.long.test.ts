// Tests that the next step's commands still work after a learner skips a step. Each lesson is played once skipping the odd
// steps, and once skipping the even ones. Steps are skipped either untouched or halfway through their commands.
import { expect, it } from 'vitest';
import type { AutoplayTarget } from '../../../../src/app/simulation/session/session.svelte.ts';
import { solutionOf, type Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { waitForGoals } from '../../../../src/core/lesson/run/player.ts';
import { playInTerminals } from '../../../../src/app/simulation/autoplay/terminal-machines.ts';
import { finishStep, typeActions, type AutoplaySession } from '../../../../src/app/simulation/autoplay/finish-step.ts';
import { Timeline } from '../../../../src/app/simulation/session/timeline.ts';
import { findLessons, readLesson } from '../../../../src/site/find-lessons.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import { isChosen } from '../../../course/chosen.ts';
import { guidedLessons } from '../../../course/guided.ts';
import { courseLesson } from '../../../course/course.ts';

const { files } = guidedLessons();
const withFiles = findLessons(['test/support/data/lessons/with-files']);
const lessons = [
	...files.map(courseLesson),
	...withFiles.files.map((file) => readLesson(file, withFiles.course))
].filter(({ language, id }) => language === 'en' && isChosen(id));

class Learner {
	readonly play: LessonPlay;
	readonly stage: AutoplayTarget;
	readonly session: AutoplaySession;

	constructor(readonly lesson: Lesson) {
		const play = new LessonPlay(lesson);
		const { world } = play;
		const { sim, view } = world;
		const timeline = new Timeline();
		for (const event of sim.trace.retained) timeline.apply(event);
		sim.trace.listen((event) => timeline.apply(event));
		const settle = (): void => void sim.runUntil(sim.now);
		this.play = play;
		this.stage = {
			cluster: view,
			input(machine, keys) {
				world.terminal(machine).input(keys);
				settle();
			},
			fault(text) {
				const { error } = world.fault(text);
				settle();
				expect(error, text).toBeUndefined();
				return Promise.resolve({});
			},
			files: {
				read: (machine, path) => Promise.resolve(world.readFile(machine, path)),
				write: (machine, path, text) =>
					new Promise((resolve) => {
						world.writeFile(machine, path, text, resolve);
						settle();
					})
			},
			until(isTrue, ms) {
				const end = sim.now + ms;
				while (!isTrue() && sim.now < end) sim.runUntil(Math.min(end, sim.now + 100));
				return Promise.resolve(isTrue());
			},
			isOver: () => false
		};
		this.session = {
			facts: { lessonState: play.runner.state, timeline, cluster: view },
			stopped: undefined,
			notes: { played: {}, skipped: {} },
			fastForward: (run) => run(this.stage)
		};
	}

	isDone(index: number): boolean {
		const state = this.play.runner.state.steps[index]!;
		// The page runs a step's tests automatically, so run them here too.
		return state.testRound === undefined ? state.done : this.play.untilDone();
	}

	/** Types the step's solution into the terminals. `share` is the fraction of it to play. */
	async follow(index: number, share = 1): Promise<void> {
		const actions = solutionOf(this.lesson.steps[index]!);
		await typeActions(this.session, actions.slice(0, Math.ceil(actions.length * share)));
	}

	waitsFor(index: number): Promise<boolean | undefined> {
		return playInTerminals(this.stage, (machines) =>
			waitForGoals(this.lesson.steps[index]!, () => this.isDone(index), machines)
		);
	}

	/** Restarts at a step, as the page does when a step can no longer be finished. */
	async restarted(index: number): Promise<Learner> {
		const other = new Learner(this.lesson);
		for (let i = 0; i < index; i++) {
			other.play.enter(i);
			await other.follow(i);
			await other.waitsFor(i);
		}
		return other;
	}
}

it.each(lessons)('$id: the step after a skipped one works', async (lesson) => {
	let skipped = 0;
	const restarts: string[] = [];
	for (const [begun, share] of [
		['untouched', 0],
		['half done', 0.5]
	] as const) {
		for (const parity of [0, 1]) {
			let learner = new Learner(lesson);
			for (const [index, step] of lesson.steps.entries()) {
				learner.play.enter(index);
				const where = `${step.id}, the ones before ${begun}`;
				if (index % 2 !== parity) {
					await learner.follow(index);
					expect(await learner.waitsFor(index), where).toBe(true);
					expect(learner.session.notes.skipped, where).not.toHaveProperty(step.id);
					continue;
				}
				await learner.follow(index, share);
				const isReached = learner.isDone(index);
				skipped++;
				if (!(await finishStep(learner.session, lesson, index))) {
					restarts.push(where);
					learner = await learner.restarted(index + 1);
				} else expect(learner.session.notes.skipped[step.id] ?? false, where).toBe(!isReached);
			}
		}
	}
	console.log(`${skipped} steps of ${lesson.id} skipped; machines restarted for: ${restarts.join('; ') || 'none'}`);
	// Skipping an untouched step must never require a restart.
	expect(restarts.filter((where) => where.endsWith('untouched'))).toEqual([]);
});

it("doesn't repeat a command that has failed as it was meant to", async () => {
	const lesson = courseLesson(files.find(({ id, language }) => id === 'access-updates' && language === 'en')!);
	const index = lesson.steps.findIndex(({ id }) => id === 'fail');
	const learner = await new Learner(lesson).restarted(index);
	learner.play.enter(index);
	await learner.follow(index, 0.5);
	await finishStep(learner.session, lesson, index);
	const updates = learner.play.world.view.commands.filter(({ line }) => line.includes('httpd:2.4.16'));
	expect(updates.map(({ code }) => code)).toEqual([1]);
});
