import { expect } from 'vitest';
import { checksOf, faultOf, type Action } from '../../../src/core/lesson/lesson-types.ts';
import { brokenInvariant, isDown } from '../../../src/core/lesson/run/step-state.ts';
import { isInvariantInTrouble } from '../../../src/core/view/ingress/invariant-requests.ts';
import type { Checker } from './checked-play.ts';

/** Steps whose solution changes a service while a site has no visitors, so that only a copy can show that it answers. */
const TESTED: Readonly<Record<string, string[]>> = { 'ship-secrets': ['config: tested'] };

/**
 * Checks that invariants cost a learner nothing if they follow the text: none is ever broken, none delays a step's end,
 * and none needs a copy of the cluster in a step that has no tests anyway. A step that stops an invariant's service, or makes
 * the learner's requests to it fail, has to say `breaks`, even if its solution is quick enough to get away with it.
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
	const afterAction = (action: Action): void => {
		look();
		const { id, always = [] } = runner.step;
		const { now, before } = runner.snapshots();
		for (const one of always) {
			const isStopped = (name: string): boolean => (now.services[name]?.desired ?? 0) === 0;
			const isKilled = (name: string): boolean =>
				now.services[name]?.desired === 1 && (faultOf(action)?.startsWith(`kill task ${name}.`) ?? false);
			const services = one.that.split(/[^\w-]+/).filter((word) => word in before.services);
			if (services.some((name) => isStopped(name) || isKilled(name))) costs.add(`${id}: stops ${one.name}`);
			if (!now.visitors.on && isInvariantInTrouble(one, world.view)) costs.add(`${id}: requests fail at ${one.name}`);
		}
	};
	world.sim.trace.listen(look);
	return { afterAction, atEnd: () => expect.soft([...costs], lesson.id).toEqual(TESTED[lesson.id] ?? []) };
};
