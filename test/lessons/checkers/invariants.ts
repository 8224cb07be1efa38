import { expect } from 'vitest';
import { checksOf } from '../../../src/core/lesson/lesson-types.ts';
import { brokenInvariant, isDown } from '../../../src/core/lesson/run/step-state.ts';
import type { Checker } from './checked-play.ts';

/** Steps whose solution changes a service while a site has no visitors, so that only a copy can show that it answers. */
const TESTED: Readonly<Record<string, string[]>> = { 'ship-secrets': ['config: tested'] };

/**
 * Checks that invariants cost a learner nothing if they follow the text: none is ever broken, none delays a step's end,
 * and none needs a copy of the cluster in a step that has no tests anyway.
 */
export const freeInvariants: Checker = ({ lesson, world, runner }) => {
	const costs = new Set<string>();
	const look = (): void => {
		const state = runner.state.steps[runner.state.current];
		if (!state?.always) return;
		const checks = checksOf(runner.step);
		if (brokenInvariant(state) >= 0) costs.add(`${state.id}: broken`);
		const isReached = checks.every(({ test }, i) => test ?? state.checks[i]!.passed);
		if (isReached && !state.done && isDown(state)) costs.add(`${state.id}: delayed`);
		if (state.testRound !== undefined && !checks.some(({ test }) => test)) costs.add(`${state.id}: tested`);
	};
	world.sim.trace.listen(look);
	return { afterAction: look, atEnd: () => expect.soft([...costs], lesson.id).toEqual(TESTED[lesson.id] ?? []) };
};
