import { checksOf } from '../lesson-types.ts';
import type { Play } from '../run/player.ts';
import type { LessonRunner } from '../run/runner.ts';
import { firstOpenGoal, noteKey } from '../run/step-state.ts';
import type { WorldMachines } from '../run/world-machines.ts';

/** What happens if the learner only waits. Times are virtual. */
export interface Future {
	/** The time of the last progress, or 0 if there is none. */
	helpsUntil: number;
	/** The time at which the open goal is reached, if it is. */
	reachedAt?: number | undefined;
}

/** The minimum virtual time without progress after which waiting counts as useless. */
const PATIENCE_MS = 90_000;

/**
 * Lets time pass on a copy of the learner's cluster, to find out how long waiting helps. It helps until the last goal is
 * reached or the last new note appears. Notes that keep alternating, as in a crash loop, don't count again.
 */
export function* lookAhead(runner: LessonRunner, machines: Pick<WorldMachines, 'now' | 'until'>): Play<Future> {
	const state = runner.state.steps[runner.state.current]!;
	const patienceMs = Math.max(PATIENCE_MS, ...checksOf(runner.step).map(({ withinMs }) => withinMs));
	const progress = (): string => {
		const goal = firstOpenGoal(runner.step, state);
		return goal === undefined ? '' : `${goal} ${noteKey(state.checks[goal])}`;
	};
	const goal = firstOpenGoal(runner.step, state) ?? -1;
	const isCountdown = !!state.checks[goal]?.waitsUntil;
	const seen = new Set([progress()]);
	const future: Future = { helpsUntil: 0 };
	// The page is waiting to show a countdown, so it gets its answer as early as possible.
	while (!seen.has('') && !(isCountdown && future.reachedAt)) {
		yield* machines.until(() => !seen.has(progress()), patienceMs);
		if (seen.has(progress())) break;
		seen.add(progress());
		future.helpsUntil = machines.now;
		if (state.checks[goal]?.passed) future.reachedAt ??= state.checks[goal].at;
	}
	return future;
}
