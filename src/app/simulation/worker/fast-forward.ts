// Takes a new world to where the learner begins, as fast as it can.
import { historyOf as pastOf, playHistory } from '../../../core/lesson/incident/offstage.ts';
import { solutionOf, type Lesson } from '../../../core/lesson/lesson-types.ts';
import { playSteps, WorldMachines } from '../../../core/lesson/world-machines.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { Host } from './host.ts';
import { REPLAY_SLICE_MS, type Pacer } from './pacer.ts';

/** Lives through a recording: the world gives itself its inputs when they are due. */
export async function replay(pacer: Pacer, host: Host, { inputs, end }: Recording, generation: number): Promise<void> {
	const sim = pacer.theWorld().sim;
	let done = 0;
	for (let arrived: boolean | undefined = false; arrived === false;) {
		const begun = host.clock();
		arrived = pacer.guard(() => sim.runUntil(end, () => host.clock() - begun >= REPLAY_SLICE_MS));
		while (done < inputs.length && inputs[done]!.t <= sim.now) done++;
		pacer.replaying = { done, of: inputs.length };
		// The page must be able to tell what was replayed from what happens afterwards.
		pacer.frames.flush(arrived !== false);
		if (arrived === false) await pacer.rest();
		if (generation !== pacer.generation) return;
	}
}

/** Plays an incident's history, or the solutions of the steps before one. */
export async function jump(pacer: Pacer, host: Host, script: Lesson, step: number, generation: number): Promise<void> {
	const { world, lesson } = pacer;
	if (!world || !lesson) return;
	const machines = new WorldMachines(world);
	const of = [...pastOf(script), ...script.steps.slice(0, step).map(solutionOf)].flat().length;
	let done = 0;
	const play = (function* (onAction: () => void) {
		yield* playHistory(script, machines, onAction);
		yield* playSteps(script, step, machines, lesson, onAction);
		yield* machines.enter(script.steps[step]!.id);
	})(() => (pacer.replaying = { done: done++, of }));
	const slice = (): boolean => {
		const begun = host.clock();
		while (host.clock() - begun < REPLAY_SLICE_MS) if (play.next().done) return true;
		return false;
	};
	while (generation === pacer.generation && pacer.guard(slice) === false) {
		pacer.frames.flush(false);
		await pacer.rest();
	}
}
