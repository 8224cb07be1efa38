import { firstRunningMachine } from '../../view/running.ts';
import { holds } from '../expressions/evaluate.ts';
import type { Invariant } from '../lesson-types.ts';
import { GAP_MS, isAnswered } from './invariant-watch.ts';
import type { Play } from './player.ts';
import type { TestWorld } from './test-alone.ts';

/** How long to wait for containers to stop, in virtual ms. Those on a node that's cut off never do. */
const STOP_MS = 60_000;

/** Returns true if an invariant is true, or becomes so within a short gap. It sends requests, so pass a copy. */
export function* tryInvariant({ that, site }: Invariant, { runner, machines }: TestWorld): Play<boolean> {
	const isTrue = (): boolean => {
		const { now, before } = runner.snapshots();
		return holds(that, now, before);
	};
	const isTooEarly = (): boolean => runner.invariants?.isTooEarly(runner.snapshots().now) ?? false;
	if (site !== undefined && isTooEarly()) yield* machines.until(() => !isTooEarly(), STOP_MS);
	yield* machines.until(isTrue, GAP_MS);
	if (site === undefined || !isTrue()) return isTrue();
	const { visitors, machines: all } = runner.view;
	const node = firstRunningMachine(all);
	if (node === undefined) return false;
	const hasVisitors = (visitors.get(site)?.everyMs ?? 0) > 0;
	let hasAnswered = false;
	const stop = runner.sim.trace.listen((event) => {
		hasAnswered ||= event.type === 'visit' && event.site === site && isAnswered(event);
	});
	if (!hasVisitors) yield* machines.run({ node, text: `visitors ${site}` });
	yield* machines.until(() => hasAnswered, GAP_MS);
	stop();
	if (!hasVisitors) yield* machines.run({ node, text: `visitors off ${site}` });
	return hasAnswered;
}
