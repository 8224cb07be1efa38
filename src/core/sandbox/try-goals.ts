// Tries a puzzle's goals on a copy. The sender's list and the solver's verdict both come from here.
import { takeSnapshot } from '../lesson/snapshot/snapshot.ts';
import { STREAMS_MAX } from '../world/outside/visitors-args.ts';
import type { PuzzleGoal } from '../world/puzzle.ts';
import type { World } from '../world/world.ts';
import type { GoalCheck, Shortfall } from './goal-check.ts';
import { Traffic } from './traffic.ts';

export interface WatchedGoal {
	goal: PuzzleGoal;
	check: GoalCheck;
}

/** How long a goal has to stay true, in virtual ms. It's longer than Swarm takes to notice a lost node. */
export const HOLD_MS = 30_000;
const POLL_MS = 1000;
/** A port is judged by its visits in this many virtual ms, which is longer than a visitor waits. */
const RECENT_MS = 5000;

export const portsOf = (goals: readonly PuzzleGoal[]): number[] =>
	[...new Set(goals.flatMap((goal) => (goal.kind === 'port' ? goal.port : [])))].slice(0, STREAMS_MAX);

/**
 * Lets a world run for up to `limitMs`, until all goals have been true for `HOLD_MS` and no update is running.
 * @param titles the text that each port's page has to contain
 * @returns what's wrong with each goal at the end
 */
export function tryGoals(
	world: World,
	watched: readonly WatchedGoal[],
	limitMs: number,
	titles = new Map<number, string>()
): (Shortfall | undefined)[] {
	const { sim, view } = world;
	const traffic = new Traffic(world);
	traffic.stop();
	for (const port of portsOf(watched.map(({ goal }) => goal))) traffic.start(port, titles.get(port));
	const failureOf = (port: number): Shortfall | undefined => {
		if (traffic.isServed(port, RECENT_MS)) return undefined;
		const isOtherPage = traffic.since(port, sim.now - RECENT_MS).some(({ failure }) => failure?.why === 'content');
		return { kind: isOtherPage ? 'otherPage' : 'silent' };
	};
	const end = sim.now + limitMs;
	const wrongAt = watched.map(() => sim.now);
	for (;;) {
		sim.runUntil(sim.now + POLL_MS);
		const now = takeSnapshot(view);
		const shortfalls = watched.map(({ goal, check }, i): Shortfall | undefined => {
			const shortfall = check(now) ?? (goal.kind === 'port' ? failureOf(goal.port) : undefined);
			if (shortfall) wrongAt[i] = sim.now;
			return shortfall ?? (sim.now - wrongAt[i]! < HOLD_MS ? { kind: 'unsteady' } : undefined);
		});
		const isUpdating = Object.values(now.services).some(({ update }) => /^(updating|rollback_started)$/.test(update));
		if (sim.now >= end || (!isUpdating && shortfalls.every((one) => !one))) return shortfalls;
	}
}
