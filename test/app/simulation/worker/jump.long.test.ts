// Tests jumping to a step, which autoplays the earlier steps. The page autoplays in time slices and the lesson tests in one
// go. Both must produce the same run, or the lesson tests would say nothing about learners who jump.
import { expect, it } from 'vitest';
import { lessonRecording } from '../../../../src/core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { Driver } from '../../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../../src/app/simulation/worker/world-factory.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import { chosen } from '../../../course/chosen.ts';
import { guidedLessons } from '../../../course/guided.ts';
import { courseLesson } from '../../../course/course.ts';
import { Facts } from '../../../../src/app/simulation/session/facts.svelte.ts';
import { visitorsStrips } from '../../../../src/core/view/requests/visitors.ts';
import { Desk } from './desk.ts';

const { files } = guidedLessons();

/** Returns the steps to jump to: the middle one, and the last one, which autoplays all others. */
function jumpsOf({ steps }: Lesson): number[] {
	return [...new Set([Math.ceil((steps.length - 1) / 2), steps.length - 1])].filter((index) => index > 0);
}

function createDriver(): Driver {
	const real = { now: 0 };
	return new Driver(loadWorldFactory, {
		// Each read advances the clock by 1 ms, so that time slices end in the middle of the work.
		clock: () => real.now++,
		after: (_ms, run) => {
			const timer = setImmediate(run);
			return () => clearImmediate(timer);
		},
		post: () => {}
	});
}

async function jump(lesson: Lesson, index: number): Promise<Driver> {
	const driver = createDriver();
	await driver.start({ recording: lessonRecording(lesson), lesson, step: index, playing: false, speed: 1 });
	return driver;
}

it.each(chosen(files.map(courseLesson).filter(({ language }) => language === 'en')))(
	"jumping to a step of $id produces the same run as the lesson's tests",
	async (lesson) => {
		const play = new LessonPlay(lesson);
		const jumps = jumpsOf(lesson);
		for (const [index, step] of lesson.steps.entries()) {
			play.enter(index);
			if (jumps.includes(index)) {
				const driver = await jump(lesson, index);
				expect(driver.recording(), step.id).toEqual(play.world.recording());
				expect(driver.hash(), step.id).toBe(play.world.sim.trace.hash());
			}
			if (step.solutions[0]) play.attempt(step.solutions[0]);
			expect(play.untilDone(), step.id).toBe(true);
		}
		console.log(`jumps: ${jumps.length} of ${lesson.id}, each with the hash of the headless play`);
		expect(jumps.length).toBeGreaterThan(0);
	}
);

it('defers a fault that arrives during a jump until the jump has finished', async () => {
	const lesson = courseLesson(files.find(({ id, language }) => id === 'first-swarm' && language === 'en')!);
	const { inputs, end } = (await jump(lesson, 2)).recording();
	const driver = createDriver();
	void driver.start({ recording: lessonRecording(lesson), lesson, step: 2, playing: false, speed: 1 });
	expect(await driver.fault('stop wrk1')).toEqual({});
	expect(driver.recording().inputs).toEqual([...inputs, { t: end, type: 'fault', text: 'stop wrk1' }]);
});

it("an embedded step has nothing of the earlier steps in its terminals, or in its visitors' chart", async () => {
	const lesson = courseLesson(files.find(({ id, language }) => id === 'swarm-managers' && language === 'en')!);
	const step = lesson.steps.findIndex(({ id }) => id === 'survive');
	const leftovers = async (firstStep: number): Promise<unknown> => {
		const [desk, facts] = [new Desk(), new Facts()];
		const recording = lessonRecording(lesson);
		await desk.answer(desk.driver.start({ recording, lesson, step, firstStep, playing: false, speed: 1 }));
		facts.firstStep = firstStep;
		for (const message of desk.posted) if (message.type === 'frame') facts.apply(message.events, undefined);
		expect(desk.output('mgr1')).toContain('root@mgr1');
		const ticks = visitorsStrips(facts.cluster).flatMap((strip) => strip.ticks);
		return [desk.output('mgr1').includes('no power'), ticks.some(({ failed }) => failed > 0)];
	};
	expect(await leftovers(0)).toEqual([true, true]);
	expect(await leftovers(step)).toEqual([false, false]);
});
