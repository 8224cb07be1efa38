// Tests that a learner who deviates from the instructions in every step can still finish. Whenever a goal passes, the
// containers and ports that it describes must exist, and the actions that it requires must have happened in that step.
// Whenever a step is complete, the lesson's app must answer.
// `LESSON=id,id` plays only some lessons, and `PLAYS=1,2` chooses the runs.
import { afterAll, expect, test } from 'vitest';
import { testCurious } from '../../../src/cli/lessons/curious/curious-learner.ts';
import type { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { checksOf } from '../../../src/core/lesson/lesson-types.ts';
import { isChosen } from '../chosen.ts';
import { claimsOf, falseClaims } from '../claims.ts';
import { courseLesson } from '../course.ts';
import { guidedLessons } from '../guided.ts';
import { appAnswers } from './app-answers.ts';
import { isAboutLearner } from './false-ticks.ts';

const PLAYS = process.env['PLAYS']?.split(',').map(Number) ?? [2, 3, 16];
const tally = {
	detours: 0,
	restores: 0,
	blames: 0,
	repairs: 0,
	pages: 0,
	ticks: 0,
	claims: 0,
	evidence: 0,
	blocked: 0,
	insisted: 0
};
const unexplained: string[] = [];

function checkTicks({ world, lesson }: LessonPlay, problems: string[]): void {
	world.sim.trace.listen((event) => {
		if (event.type !== 'check.pass') return;
		const index = lesson.steps.findIndex(({ id }) => id === event.step);
		const check = checksOf(lesson.steps[index]!)[event.index]!;
		const report = (text: string): number =>
			problems.push(`${event.step}, goal ${event.index + 1}: ticked, but ${text}`);
		// Skip goals that have a `test`: it runs on a copy of the cluster, so its containers don't exist in this world.
		const claims = check.test ? [] : claimsOf(check.that);
		tally.ticks++;
		tally.claims += claims.length;
		falseClaims(world, claims).forEach(report);
		if (!isAboutLearner(check)) return;
		tally.evidence++;
		const entry = world.sim.trace.retained.find((one) => one.type === 'lesson.step' && one.step === event.step)!;
		// A goal about a power cut can be reached with faults alone.
		const isCut =
			check.that.includes('.powered') &&
			world.sim.trace.retained.some(({ type, seq }) => type === 'fault' && seq > entry.seq);
		if (!isCut && !world.view.commands.some(({ seq }) => seq > entry.seq))
			report('nothing has run since the step began');
	});
}

function checkApp(play: LessonPlay, problems: string[]): void {
	for (const { port, isUp } of appAnswers(play)) {
		tally.pages++;
		const last = play.world.view.commands.slice(-5).map(({ line }) => line);
		if (!isUp) problems.push(`${play.runner.step.id}: complete, but port ${port} has no page after ${last.join('; ')}`);
	}
}

const lessons = guidedLessons()
	.files.filter(({ id, language }) => language === 'en' && isChosen(id))
	.map(courseLesson)
	.filter(({ project }) => !project);

test.each(lessons)('$id: the curious learner reaches the end', (lesson) => {
	const falseTicks: string[] = [];
	const { detours, obstacles, blames, repairs, problems, ...stops } = testCurious(lesson, PLAYS, {
		begin: (play) => checkTicks(play, falseTicks),
		complete: (play) => checkApp(play, falseTicks)
	});
	tally.insisted += stops.promises.attempts[0];
	tally.blocked += stops.blocked;
	unexplained.push(...stops.unexplained);
	tally.blames += blames;
	tally.repairs += repairs;
	tally.detours += detours;
	tally.restores += Object.values(obstacles).reduce((sum, count) => sum + count, 0);
	expect([...problems, ...falseTicks]).toEqual([]);
});

afterAll(() => {
	console.log(
		`${lessons.length} lessons, ${tally.detours} detours, ${tally.restores} ways back, ${tally.blames} of them to before a blamed input. Blocked in ${tally.blocked} steps, ${unexplained.length} of them without a message. ${tally.repairs} repairs. ${tally.pages} pages requested in complete steps. Of ${tally.ticks} ticks, ${tally.claims} claims about containers and ports and ${tally.evidence} about the learner were compared with what had happened.`
	);
	for (const [name, count] of Object.entries(tally)) expect(count, name).toBeGreaterThan(0);
});
