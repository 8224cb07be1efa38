import { attachRunner } from '../lesson/run/attach-runner.ts';
import { lessonRecording } from '../lesson/run/lesson-recording.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import type { Play } from '../lesson/run/player.ts';
import type { LessonRunner } from '../lesson/run/runner.ts';
import type { TestWorld, WorldCopier } from '../lesson/run/test-alone.ts';
import { WorldMachines } from '../lesson/run/world-machines.ts';
import type { Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';

/**
 * Number of trace events at which a replay discards its trace. A crash loop adds 100,000 events per hour, which would
 * take gigabytes over a weekend.
 */
export const MAX_TRACE_EVENTS = 5000;

/** A simulated cluster in which an attempt is replayed. */
export interface ReplayWorld extends TestWorld {
	world: World;
}

/** Creates the worlds for replaying one learner's lesson, counts their events, and limits their memory use. */
export class ReplayWorlds {
	/** True while replaying an attempt from another version, whose page may have tried an invariant's site less often. */
	isOfOtherVersion = false;
	private readonly worlds = new Set<World>();
	private closedEvents = 0;

	constructor(private readonly createWorld: (beginning: Recording) => World) {}

	/** Total number of events simulated in all worlds, including closed ones. */
	get events(): number {
		let events = this.closedEvents;
		for (const { sim } of this.worlds) events += sim.steps;
		return events;
	}

	open(lesson: Lesson): ReplayWorld {
		const world = this.createWorld(lessonRecording(lesson));
		this.worlds.add(world);
		const runner = attachRunner(world, lesson);
		if (runner.invariants) runner.invariants.onlyNamedServices = this.isOfOtherVersion;
		return { world, runner, machines: new WorldMachines(world) };
	}

	/** Runs a step's or an incident's tests in a world, and closes it. Only one of their copies is open at a time. */
	*test<Result>(
		first: ReplayWorld,
		tests: (runner: LessonRunner, machines: WorldMachines, copyWorld: WorldCopier) => Play<Result>
	): Play<Result> {
		let last = first;
		const result = yield* tests(first.runner, first.machines, ({ inputs }) => {
			this.close(last.world);
			last = this.open(first.runner.lesson);
			for (const input of inputs) last.world.plan(input);
			return last;
		});
		this.close(last.world);
		return result;
	}

	private close(world: World): void {
		if (this.worlds.delete(world)) this.closedEvents += world.sim.steps;
	}

	closeAll(): void {
		for (const world of this.worlds) this.close(world);
	}

	/**
	 * Discards long traces to save memory. The systemd journals are updated first, because they're the only readers of
	 * past events.
	 */
	trimTraces(): void {
		for (const { sim, machines } of this.worlds) {
			if (sim.trace.retained.length < MAX_TRACE_EVENTS) continue;
			for (const { unit } of machines) unit.journal.catchUp();
			sim.trace.dropEvents();
		}
	}
}
