// Finds out with requests whether a lesson's app works. It doesn't read the lesson's invariants, so it can check them.
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { playStep } from '../../../src/core/lesson/run/world-machines.ts';

/** Returns the HTTP statuses that a port gives through the machines, one request each. */
function statusesAt(copy: LessonPlay, port: number): string[] {
	const machines = [...copy.world.view.machines.values()].filter(({ power, paused }) => power === 'on' && !paused);
	const text = `curl -s -m 3 -o /dev/null -w '%{http_code}' 127.0.0.1:${port}`;
	const actions = machines.map(({ name }) => ({ type: 'command' as const, node: name, text }));
	return copy.attempt({ actions }).map(({ result }) => result.stdout);
}

/** Returns, for each step, the ports that serve a page both before and after its solution. */
function pagesOf(lesson: Lesson): number[][] {
	const play = new LessonPlay(lesson);
	let before: number[] = [];
	return lesson.steps.map((_, index) => {
		playNow(playStep(lesson, index, play.machines, play.runner));
		const ports = Object.values(play.runner.snapshots().now.services).flatMap((service) => service.ports);
		const copy = ports.length > 0 ? play.copy() : play;
		const after = ports.filter((port) => statusesAt(copy, port).every((status) => status === '200'));
		const both = after.filter((port) => before.includes(port));
		before = after;
		return both;
	});
}

const pages = new WeakMap<Lesson, number[][]>();

/** Requests each page that the solution keeps up throughout the current step, and returns which ports serve it. */
export function appAnswers(play: LessonPlay): { port: number; isUp: boolean }[] {
	const { lesson } = play;
	if (!pages.has(lesson)) pages.set(lesson, pagesOf(lesson));
	const ports = pages.get(lesson)![play.runner.state.current]!;
	const copy = ports.length > 0 ? play.copy() : play;
	return ports.map((port) => ({ port, isUp: [1, 2, 3].some(() => statusesAt(copy, port).includes('200')) }));
}
