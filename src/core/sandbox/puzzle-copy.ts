import { takeSnapshot } from '../lesson/snapshot/snapshot.ts';
import { puzzleIn } from '../world/puzzle.ts';
import type { Recording } from '../world/recording.ts';
import { World } from '../world/world.ts';
import { checkOf, type Shortfall } from './goal-check.ts';
import { probePorts } from './probe-ports.ts';
import { tryGoals, type WatchedGoal } from './try-goals.ts';

/** How long a fix has to take effect and hold, in virtual ms. */
const FIX_MS = 180_000;

/** Returns a puzzle's recording as the solver received it, without their inputs. */
export function unsolved({ outcome: _, ...recording }: Recording): Recording {
	const puzzle = puzzleIn(recording.inputs)!;
	const inputs = recording.inputs.slice(0, recording.inputs.lastIndexOf(puzzle) + 1);
	return { ...recording, inputs, end: puzzle.t };
}

/** A copy that has replayed a puzzle's history, and can then test one fix. */
export class PuzzleCopy {
	private readonly world: World;
	private readonly watched: WatchedGoal[] = [];
	private readonly titles: Map<number, string>;

	/** @param puzzle the result of `unsolved` */
	constructor(readonly puzzle: Recording) {
		const { goals } = puzzleIn(puzzle.inputs)!;
		const world = (this.world = new World(puzzle));
		for (const [i, goal] of [...goals.entries()].sort(([, a], [, b]) => a.workedAt - b.workedAt)) {
			world.sim.runUntil(Math.max(world.sim.now, goal.workedAt));
			this.watched[i] = { goal, check: checkOf(goal, world, takeSnapshot(world.view)) };
		}
		world.sim.runUntil(puzzle.end);
		this.titles = new Map(
			goals.flatMap((goal) => (goal.kind === 'port' ? [...probePorts(puzzle, goal.workedAt, [goal.port])] : []))
		);
	}

	/** Replays the solver's inputs, and returns what's still wrong with each of the puzzle's goals. */
	testFix({ inputs, end }: Recording): (Shortfall | undefined)[] {
		const { world } = this;
		for (const input of inputs.slice(this.puzzle.inputs.length)) world.plan(input);
		world.sim.runUntil(end);
		return tryGoals(world, this.watched, FIX_MS, this.titles);
	}
}
