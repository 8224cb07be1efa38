import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { Trace, type TracedEvent } from '../../../src/core/sim/trace.ts';
import { ClusterView } from '../../../src/core/view/cluster.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { differencesOf } from '../../../src/cli/lessons/differences.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { testLesson } from '../../../src/cli/lessons/test.ts';
import { median } from './figures.ts';

export interface Idle {
	nodes: number;
	/** Virtual seconds for each real second. */
	perRealSecond: number;
	/** Virtual seconds per CPU second, which is more reliable on a busy machine. */
	perCpuSecond: number;
	eventsPerVirtualSecond: number;
}

const HOUR_MS = 3_600_000;

function idleWorld(): World {
	return new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: DEFAULT_ERA,
		cluster: { machines: numberedMachines(3, 3), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
}

/** Measures a swarm of three managers and three workers that has nothing to do. */
export function idle(): Idle {
	const world = idleWorld();
	world.sim.runUntil(world.sim.now + HOUR_MS / 6);
	const real: number[] = [];
	const cpu: number[] = [];
	const before = world.sim.trace.count;
	for (let i = 0; i < 3; i++) {
		const begun = performance.now();
		const used = process.cpuUsage();
		world.sim.runUntil(world.sim.now + HOUR_MS);
		const { user, system } = process.cpuUsage(used);
		real.push(HOUR_MS / (performance.now() - begun));
		cpu.push(HOUR_MS / ((user + system) / 1000));
	}
	return {
		nodes: world.machines.length,
		perRealSecond: median(real),
		perCpuSecond: median(cpu),
		eventsPerVirtualSecond: (world.sim.trace.count - before) / ((3 * HOUR_MS) / 1000)
	};
}

export interface EventCost {
	events: number;
	/** Microseconds to emit and hash an event. */
	emit: number;
	/** Microseconds to apply an event to the diagrams' state. */
	fold: number;
}

/**
 * Measures the cost per trace event, by capturing events from an idle swarm and a lesson, and processing them again in isolation.
 */
export function eventCost(lesson: Lesson): EventCost {
	const events: TracedEvent[] = [];
	const world = idleWorld();
	world.sim.trace.listen((event) => events.push(event));
	world.sim.runUntil(world.sim.now + HOUR_MS / 6);
	playAll(lesson, (event) => events.push(event));
	const emits: number[] = [];
	const folds: number[] = [];
	for (let i = 0; i < 5; i++) {
		const trace = new Trace({ now: 0 });
		let begun = performance.now();
		for (const event of events) trace.emit(event);
		emits.push(((performance.now() - begun) * 1000) / events.length);
		const view = new ClusterView();
		begun = performance.now();
		for (const event of events) view.apply(event);
		folds.push(((performance.now() - begun) * 1000) / events.length);
	}
	return { events: events.length, emit: median(emits), fold: median(folds) };
}

export interface LessonCost {
	/** Real milliseconds to run all solutions once. */
	play: number;
	/** Real milliseconds to test the lesson with 32 seeds. */
	test: number;
	/** Real milliseconds for the first "Compare with a solution" in the last step, which plays the solutions, and for the next. */
	compare: number[];
	commands: number;
}

export function lessonCost(lesson: Lesson): LessonCost {
	const begun = performance.now();
	const report = testLesson(lesson, { seeds: 32 });
	const test = performance.now() - begun;
	const plays = Array.from({ length: 5 }, () => {
		const begun = performance.now();
		playAll(lesson);
		return performance.now() - begun;
	});
	const solved = playAll(lesson);
	const compare = [1, 2].map(() => {
		const begun = performance.now();
		differencesOf(solved);
		return performance.now() - begun;
	});
	return { play: median(plays), test, compare, commands: report.commands };
}

function playAll(lesson: Lesson, listener: (event: TracedEvent) => void = () => {}): LessonPlay {
	const play = new LessonPlay(lesson);
	play.world.sim.trace.listen(listener);
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		if (step.solutions[0]) play.attempt(step.solutions[0]);
		play.untilDone();
	}
	return play;
}
