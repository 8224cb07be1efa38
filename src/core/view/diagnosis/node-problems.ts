// Finds out why machines can't reach each other, and why the swarm has no leader.
import type { ClusterView } from '../cluster.ts';
import { majorityIn } from '../sides.ts';
import type { Conditions } from './conditions.ts';
import { causedBy, OUTAGES, rootOf, type Problem } from './problem.ts';

/** What a diagnosis reads. */
export interface Situation {
	view: ClusterView;
	conditions: Conditions;
}

/** Returns what separates two machines: a partition, a cut link, or a firewall in front of one of `ports` on `to`. */
function barriers({ view, conditions }: Situation, from: string, to: string, ports: string[]): Problem[] {
	if (from === to || from === '' || to === '') return [];
	const sideOf = (name: string): number => view.partition.findIndex((side) => side.includes(name));
	return conditions.all.filter((one) => {
		const { kind, name, detail = '' } = rootOf(one);
		if (kind === 'split') return sideOf(from) !== sideOf(to);
		if (kind === 'cut') return [from, to].includes(name) && [from, to].includes(detail);
		return kind === 'blocked' && name === to && ports.includes(detail);
	});
}

/** Like `barriers`, for traffic that has to arrive at `ports` on both machines. */
export const barriersBetween = (situation: Situation, a: string, b: string, ports: string[]): Problem[] => [
	...new Set([...barriers(situation, a, b, ports), ...barriers(situation, b, a, ports)])
];

/** Returns why a node is out of contact with the managers, or [] if nothing is known to be in its way. */
export function nodeProblems(situation: Situation, name: string): Problem[] {
	const { view, conditions } = situation;
	const outages = conditions.find(OUTAGES, name);
	const { swarm, nodeId } = view.machines.get(name) ?? {};
	const isJoining = swarm === 'pending' && !view.bestStore()?.nodes.get(nodeId ?? '')?.hostname;
	if (outages.some((one) => !isJoining || rootOf(one).kind !== 'left')) return outages;
	if (swarm !== 'active' && swarm !== 'pending') return [];
	const majority = majorityIn(view) ?? [];
	const ways = view
		.managers()
		.flatMap((one) => (majority.includes(one) ? [barriers(situation, name, one, ['2377'])] : []));
	// A node falls back to any manager that it knows, but a joining machine only knows one.
	if (!isJoining && ways.some((way) => way.length === 0)) return [];
	return causedBy({ kind: isJoining ? 'joining' : 'isolated', name }, [...new Set(ways.flat())]);
}

/** Returns why no leader can be elected, newest cause first, or [] if a majority of the managers is in contact. */
export function leaderProblems(situation: Situation): Problem[] {
	const { view, conditions } = situation;
	const managers = view.managers();
	const up = managers.filter((name) => conditions.find(OUTAGES, name).length === 0);
	const between = (a: string, b: string): Problem[] => barriersBetween(situation, a, b, ['2377']);
	const contacts = (name: string): number => up.filter((other) => between(name, other).length === 0).length;
	if (up.some((name) => contacts(name) > managers.length / 2)) return [];
	const causes = new Set([
		...managers.flatMap((name) => conditions.find(OUTAGES, name)),
		...up.flatMap((a) => up.flatMap((b) => between(a, b)))
	]);
	return causedBy({ kind: 'noLeader', name: '' }, conditions.all.filter((one) => causes.has(one)).reverse());
}
