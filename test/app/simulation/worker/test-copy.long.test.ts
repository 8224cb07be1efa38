import { expect, it } from 'vitest';
import { attachRunner } from '../../../../src/core/lesson/run/attach-runner.ts';
import { testFix } from '../../../../src/core/lesson/incident/test-fix.ts';
import { variantOf } from '../../../../src/core/lesson/incident/variant.ts';
import { lessonRecording } from '../../../../src/core/lesson/run/lesson-recording.ts';
import { checksOf, solutionOf, type Check, type Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { playNow } from '../../../../src/core/lesson/run/player.ts';
import { rebootActions } from '../../../../src/core/lesson/script/read-script.ts';
import { upToMark } from '../../../../src/core/lesson/run/test-marks.ts';
import { testStep } from '../../../../src/core/lesson/run/test-step.ts';
import { WorldMachines } from '../../../../src/core/lesson/run/world-machines.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { COURSE, courseLesson } from '../../../course/course.ts';
import { Desk } from './desk.ts';

const lessonNamed = (name: string): Lesson =>
	courseLesson(COURSE.files.find(({ id, language }) => id === name && language === 'en')!);

/** Replays a recording as grading does, to get the copy of the cluster that a step's test runs on. */
function replayed(lesson: Lesson, recording: Recording) {
	const world = new World(recording);
	const runner = attachRunner(world, lesson);
	world.sim.runUntil(recording.end);
	return { world, runner, machines: new WorldMachines(world) };
}

const hashes = (desk: Desk): string[] => desk.worlds.map(({ sim }) => sim.trace.hash());

it("tests a challenge on a prepared copy, reports its progress, and matches a teacher's replay", async () => {
	const lesson = lessonNamed('first-swarm');
	const step = lesson.steps.findIndex(({ challenge }) => challenge);
	checksOf(lesson.steps[step]!)
		.at(-1)!
		.test!.push(...rebootActions(['wrk1', 'wrk2']));
	const desk = new Desk();
	await desk.driver.start({ recording: lessonRecording(lesson), lesson, step, playing: true, speed: 10 });
	for (const action of solutionOf(lesson.steps[step]!)) {
		if (action.type === 'command') void desk.driver.run(action.node, action.text);
		if (action.type === 'fault') void desk.driver.fault(action.text);
		desk.pass(60_000);
	}
	desk.driver.pause();
	const round = desk.driver.look({ at: Infinity, machines: [] }).lesson!.steps[step]!.testRound!;
	const { steps } = desk;
	desk.tick = 8;
	expect(await desk.answer(desk.driver.testStep(round))).toBe('passed');

	const { world, runner, machines } = replayed(lesson, upToMark(desk.driver.recording(), 'begun'));
	const replay = world.sim.steps;
	expect(desk.driver.hash(), "the learner's world").toBe(world.sim.trace.hash());
	playNow(testStep(runner, machines, (copy) => replayed(lesson, copy)));
	expect(hashes(desk)).toContain(world.sim.trace.hash());
	expect(desk.steps - steps - (world.sim.steps - replay), 'steps besides the test').toBeLessThan(replay / 10);
	const told = desk.posted.flatMap((message) => (message.type === 'frame' && message.status.testing) || []);
	expect(told).toContainEqual({ kind: 'reboot', machines: ['wrk1', 'wrk2'] });
});

it("gives an incident the same report as a teacher's replay, and cancels the test when another world starts", async () => {
	const lesson = variantOf(lessonNamed('incident-complaints-at-every-release'), 1);
	const start = { recording: lessonRecording(lesson), lesson, playing: false, speed: 1 };
	const desk = new Desk();
	await desk.driver.start(start);
	desk.pass(1000);
	const made = desk.worlds.length;
	const { report, tested } = await desk.driver.testFix();
	expect(desk.worlds.length).toBe(made);
	const { world, runner, machines } = replayed(lesson, tested);
	expect(report).toEqual(playNow(testFix(runner, machines, (copy) => replayed(lesson, copy))));
	expect(hashes(desk)).toContain(world.sim.trace.hash());

	desk.tick = 8;
	const second = desk.driver.testFix().catch(String);
	await expect.poll(() => desk.status.testing).toBeDefined();
	await desk.driver.start({ recording: start.recording, playing: false, speed: 1 });
	expect(await desk.answer(second)).toContain('another world');
});

it('repeats a test with `alone` on a new copy, and shows the failure in that one', async () => {
	const lesson = lessonNamed('first-swarm');
	const goal = (text: string): Check => ({
		goal: text,
		test: [{ type: 'command', node: 'mgr1', text }],
		that: 'test.code == 0',
		else: [],
		withinMs: 0,
		line: 0
	});
	const checks: Check[] = [goal('touch repaired'), { ...goal('cat repaired'), alone: true }];
	lesson.steps[0]!.blocks.push(...checks.map((check) => ({ type: 'check' as const, check })));
	const desk = new Desk();
	await desk.driver.start({ recording: lessonRecording(lesson), lesson, playing: true, speed: 10 });
	desk.driver.enterStep(0);
	void desk.driver.run('mgr1', 'docker swarm init');
	desk.pass(3000);
	desk.driver.pause();
	const round = desk.driver.look({ at: Infinity, machines: [] }).lesson!.steps[0]!.testRound!;
	const failure = JSON.stringify(await desk.answer(desk.driver.testStep(round)));
	expect(failure).toContain('cat: repaired: No such file');
	expect(failure).not.toContain('touch repaired');
});
