import type { ClusterView } from '../cluster.ts';
import type { MachineMark } from '../machine-mark.ts';
import { majorityIn } from '../sides.ts';

/**
 * The connection between a machine and the managers:
 * - 'none': the machine isn't in the swarm.
 * - 'silent': nothing is known to be broken on the way, but the machine is joining or Down, or there's no leader.
 * - 'machine': the machine or its Docker engine has stopped.
 * - 'network': a partition or a cut link is in the way.
 */
export type ManagerLink = 'none' | 'up' | 'silent' | 'machine' | 'network';

/** Returns a function that gives each machine's connection to the managers. */
export function managerLinks(view: ClusterView): (mark: MachineMark) => ManagerLink {
	const leader = view.leader()?.machine;
	const managers = view.managers();
	const inCharge = leader ?? majorityIn(view)?.[0];
	const side = view.partition.find((machines) => machines.includes(inCharge ?? ''));
	const isCut = (one: string, other: string | undefined): boolean =>
		view.faults.links.some(({ a, b, isCut }) => isCut && ((a === one && b === other) || (a === other && b === one)));
	return ({ machine, state, condition, away, instead, isFormer, shape }) => {
		if (instead === 'joining') return 'silent';
		if (state === 'none' || isFormer || instead || away === 'left') return 'none';
		if (condition !== 'up') return 'machine';
		// The managers still list a node that has left, as Down.
		if (view.seenBy === '' && view.machines.get(machine)?.swarm === 'inactive') return 'none';
		// A worker can reach the leader through any manager.
		const hasNoWay = (shape === 'manager' ? [leader] : managers).every((manager) => isCut(machine, manager));
		if ((side && !side.includes(machine)) || (hasNoWay && managers.length > 0)) return 'network';
		return leader && state === 'ready' ? 'up' : 'silent';
	};
}
