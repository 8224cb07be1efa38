import type { ClusterView } from './cluster.ts';
import type { NodeSummary } from '../trace-events.ts';
import { isElsewhere } from './reducers/rafts.ts';

/** The display state of a machine, shared by all diagrams. */
export interface MachineMark {
	machine: string;
	shape: 'manager' | 'worker';
	leader: boolean;
	/** True if the manager thinks that it leads, but can't reach a majority or has been replaced. */
	isStranded?: true;
	/** True if 'down' only means that the manager whose point of view this is has lost contact with the machine. */
	isPresumed?: true;
	/** True for a node that has failed while there's no running leader that could notice it. */
	isUnwatched?: true;
	condition: 'up' | 'down' | 'off' | 'paused' | 'locked';
	/**
	 * Why a running machine is out of contact with this swarm, or '' if it isn't or is already marked down:
	 * - 'left': it has left the swarm.
	 * - 'cut': a partition separates it from the leader.
	 * - 'other': it's in another swarm.
	 * - 'removed': a manager has removed its node, but it hasn't left.
	 * - 'alone': it isn't a listed node, and there's no leader.
	 */
	away: '' | 'left' | 'cut' | 'other' | 'removed' | 'alone';
	/** The node's state in the store, or 'none' if the machine isn't a node. */
	state: NodeSummary['state'] | 'none';
	/** The manager status that `docker node ls` shows. '' for a worker, or if there's no leader. */
	manager: 'Leader' | 'Reachable' | 'Unreachable' | '';
	availability: NodeSummary['availability'];
	nodeId: string;
	/** True if this node is stale, because its machine has left and rejoined with a new node ID. */
	isFormer: boolean;
	/** Set if the machine isn't a member because it's still joining, or is in another swarm. */
	instead?: 'joining' | 'other';
	address: string;
	/** Sequence number of the last event that changed the machine or its node. */
	seq: number | undefined;
	/** Faults that affect the machine without stopping it. Omitted if there are none. */
	troubles?: MachineFault[];
}

export type MachineFault = 'disk' | 'clock' | 'port';

/** Returns the shape to draw for a machine that isn't in a swarm. */
export type ShapeOf = (machine: string) => 'manager' | 'worker';

/**
 * Builds a machine's display state.
 * @param node the machine's node in the displayed store, if it has one
 */
export function markMachine(
	view: ClusterView,
	name: string,
	node: NodeSummary | undefined,
	shapeOf: ShapeOf
): MachineMark {
	const machine = view.machines.get(name);
	const leader = view.leader();
	const isLeader = leader?.machine === name;
	const condition = conditionOf(view, name);
	const away = awayOf(view, name, node);
	const isWatched = leader !== undefined && conditionOf(view, leader.machine) === 'up';
	return {
		machine: name,
		shape: node ? node.role : machine?.isOutside ? 'worker' : shapeOf(name),
		leader: isLeader && condition === 'up' && !(node && isFormer(view, name, node)),
		...(condition === 'up' && isStranded(view, name) && !(node && isFormer(view, name, node)) && { isStranded: true }),
		...(condition === 'down' && view.seenBy !== '' && view.seenBy !== name && { isPresumed: true }),
		condition,
		away,
		...(node && !isWatched && (condition !== 'up' || away !== '') && { isUnwatched: true }),
		state: node?.state ?? 'none',
		manager:
			// A promoted node only gets a manager status once it's a Raft voter.
			node?.role !== 'manager' || !leader?.voters.includes(name) || isFormer(view, name, node)
				? ''
				: isLeader
					? 'Leader'
					: leader.inactivePeers.has(name) || (condition !== 'up' && !leader.metPeers.has(name))
						? 'Unreachable'
						: 'Reachable',
		availability: node?.availability ?? 'active',
		nodeId: node?.id ?? '',
		isFormer: node !== undefined && isFormer(view, name, node),
		address: node?.address || (machine?.address ?? ''),
		seq: newest(view.seqOf(`machine ${name}`), view.seqOf(`raft ${name}`), node && view.seqOf(`node ${node.id}`)),
		...(condition === 'up' && insteadOf(view, name)),
		...faultsOf(view, name)
	};
}

function isStranded(view: ClusterView, name: string): boolean {
	const raft = view.rafts.get(name);
	if (raft?.role !== 'leader' || view.seenBy !== '' || isElsewhere(view.rafts, name)) return false;
	if (view.leader() !== raft) return true;
	const side = view.partition.find((machines) => machines.includes(name));
	const isCut = (other: string): boolean =>
		view.faults.links.some((link) => link.isCut && [link.a, link.b].sort().join() === [name, other].sort().join());
	const reached = raft.voters.filter(
		(other) =>
			conditionOf(view, other) === 'up' &&
			view.machines.get(other)?.swarm !== 'inactive' &&
			(side?.includes(other) ?? true) &&
			!isCut(other)
	);
	return raft.voters.length > 1 && reached.length <= raft.voters.length / 2;
}

/** Returns a machine's node if it's a member of this swarm, including while it reconnects after a restart. */
export function memberNode(view: ClusterView, name: string): NodeSummary | undefined {
	if (hasOtherLeader(view, name)) return undefined;
	const machine = view.machines.get(name);
	const node = machine && view.bestStore()?.nodes.get(machine.nodeId);
	return machine?.swarm === 'active' || (machine?.swarm === 'pending' && node?.hostname) ? node : undefined;
}

/** Returns true if a dropped manager leads or follows a second swarm. Its node may still be listed in this one. */
export function hasOtherLeader({ rafts }: ClusterView, name: string): boolean {
	const raft = rafts.get(name);
	return (raft?.role === 'leader' || Boolean(raft?.leader)) && isElsewhere(rafts, name);
}

function insteadOf(view: ClusterView, name: string): Pick<MachineMark, 'instead'> {
	const machine = view.machines.get(name);
	if (hasOtherLeader(view, name)) return { instead: 'other' };
	if (memberNode(view, name) || isRemoved(view, name)) return {};
	if (machine?.swarm === 'pending') return { instead: 'joining' };
	return machine?.swarm === 'active' && view.leader() ? { instead: 'other' } : {};
}

function isRemoved({ machines, removedNodes }: ClusterView, name: string): boolean {
	const machine = machines.get(name);
	return machine?.swarm === 'active' && removedNodes.has(machine.nodeId);
}

function faultsOf(view: ClusterView, name: string): Pick<MachineMark, 'troubles'> {
	const { faults } = view;
	const isClosed = faults.firewalls?.[name]?.closed.some(
		(port) => port !== '2377/tcp' || view.managers().includes(name)
	);
	const isBlocked = isClosed || faults.ports.some(({ machine }) => machine === name);
	const troubles: MachineFault[] = [
		...(faults.fullDisks.includes(name) ? (['disk'] as const) : []),
		...(faults.clocks.some(({ machine }) => machine === name) ? (['clock'] as const) : []),
		...(isBlocked && !view.isVeiled ? (['port'] as const) : [])
	];
	return troubles.length > 0 ? { troubles } : {};
}

/** Returns true if the node is stopped or unreachable, but the managers haven't marked it down yet. */
export function isUnnoticed({ state, condition, away }: MachineMark): boolean {
	return state !== 'none' && state !== 'down' && (condition !== 'up' || away !== '');
}

function awayOf(view: ClusterView, name: string, node: NodeSummary | undefined): MachineMark['away'] {
	if (view.seenBy !== '' || node?.state === 'down') return '';
	const machine = view.machines.get(name);
	if (hasOtherLeader(view, name)) return 'other';
	if (!node && isRemoved(view, name)) return 'removed';
	if (!node) return machine?.swarm !== 'active' ? '' : view.leader() ? 'other' : 'alone';
	if (machine?.swarm === 'inactive' || isFormer(view, name, node)) return 'left';
	const side = view.partition.find((machines) => machines.includes(name));
	const leader = view.leader()?.machine;
	return side && leader && !side.includes(leader) ? 'cut' : '';
}

/** Returns true if the machine has since left the swarm and rejoined with a different node ID. */
function isFormer(view: ClusterView, name: string, { id }: NodeSummary): boolean {
	const now = view.machines.get(name)?.nodeId;
	return now !== undefined && now !== '' && now !== id;
}

/** Builds a machine's display state from its current node, ignoring any earlier memberships. */
export function markOfMachine(view: ClusterView, name: string, shape: MachineMark['shape']): MachineMark {
	const machine = view.machines.get(name);
	const inSwarm = machine?.swarm === 'active' || machine?.swarm === 'locked';
	const node = inSwarm ? view.bestStore()?.nodes.get(machine.nodeId) : undefined;
	return markMachine(view, name, node, () => shape);
}

export function conditionOf(view: ClusterView, name: string): MachineMark['condition'] {
	const machine = view.machines.get(name);
	if (!machine) return 'up';
	if (machine.power === 'off') return 'off';
	if (machine.daemon === 'down') return 'down';
	if (machine.paused) return 'paused';
	return machine.swarm === 'locked' ? 'locked' : 'up';
}

function newest(...seqs: (number | undefined)[]): number | undefined {
	const known = seqs.filter((seq) => seq !== undefined);
	return known.length > 0 ? Math.max(...known) : undefined;
}
