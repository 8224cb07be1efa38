import { lastAct } from './last-act.ts';
import type { WorldFace } from './world-face.ts';

/** A replay of fewer steps is over before anybody notices it. */
const FEW_STEPS = 2000;
/** Virtual milliseconds by which followers stay behind the present, so that none has passed a command when it begins. */
const LAG_MS = 2000;
/** Making a larger world would hold up the keys, and its followers would take too much memory. */
const LARGEST = { machines: 40, tasks: 1000 } as const;

/**
 * The virtual times at which followers should wait (standby.ts), the most important first:
 *
 * 1. Before the last command, fault or edit, for Undo.
 * 2. Just behind the present. That's the first place as soon as the learner acts again, however long they've waited.
 * 3. The same once more if a test is coming, and otherwise where a second Undo leads. Small devices go without.
 */
export function standbyPlaces(
	{ sim, view, inputs, machines }: WorldFace,
	{ expectsTest, isSmallDevice }: { expectsTest: boolean; isSmallDevice: boolean }
): number[] {
	const isLarge = machines.length > LARGEST.machines || (view.bestStore()?.tasks.size ?? 0) > LARGEST.tasks;
	if ((sim.steps < FEW_STEPS && !expectsTest) || isLarge) return [];
	const undoneFrom = (end: number): number | undefined => {
		const commands = view.commands.filter(({ at }) => at <= end);
		const act = lastAct({ inputs: inputs.filter(({ t }) => t <= end) }, commands);
		return act && act.t - 1;
	};
	const undo = undoneFrom(sim.now);
	const present = sim.now - LAG_MS;
	const third = expectsTest ? present : undo && undoneFrom(undo);
	return [undo, present, third].filter((t) => t !== undefined).slice(0, isSmallDevice ? 2 : 3);
}
