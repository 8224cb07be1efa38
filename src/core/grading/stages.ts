import { followWorld } from '../lesson/follow-world.ts';
import { lessonRecording } from '../lesson/lesson-recording.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import type { LessonRunner } from '../lesson/runner.ts';
import { WorldMachines } from '../lesson/world-machines.ts';
import type { Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';

/** A crash loop adds 100,000 events to the trace each hour, which would be gigabytes after a weekend. */
export const MOST_TRACED = 5000;

/** A world of the teacher's lesson. */
export interface Stage {
	world: World;
	runner: LessonRunner;
	machines: WorldMachines;
}

/** Makes the worlds for one learner's lesson, counts their work, and keeps them small. */
export class Stages {
	private readonly worlds = new Set<World>();
	private closedEvents = 0;

	constructor(private readonly createWorld: (beginning: Recording) => World) {}

	/** The events that all worlds have simulated, also the closed ones. */
	get events(): number {
		let events = this.closedEvents;
		for (const { sim } of this.worlds) events += sim.steps;
		return events;
	}

	open(lesson: Lesson): Stage {
		const world = this.createWorld(lessonRecording(lesson));
		this.worlds.add(world);
		return { world, runner: followWorld(world, lesson), machines: new WorldMachines(world) };
	}

	close(world: World): void {
		if (this.worlds.delete(world)) this.closedEvents += world.sim.steps;
	}

	closeAll(): void {
		for (const world of this.worlds) this.close(world);
	}

	/** Inside the simulation, only the journals read past events. Once they've caught up, the trace can be dropped. */
	trimTraces(): void {
		for (const { sim, machines } of this.worlds) {
			if (sim.trace.kept.length < MOST_TRACED) continue;
			for (const { unit } of machines) unit.journal.catchUp();
			sim.trace.dropKept();
		}
	}
}
