import type { ClusterView } from './cluster.ts';
import type { NodeSummary } from '../trace-events.ts';

/** A machine as every diagram draws it: shape, condition, and the words Docker has for it. */
export interface MachineMark {
	machine: string;
	shape: 'manager' | 'worker';
	leader: boolean;
	condition: 'up' | 'down' | 'off' | 'paused' | 'locked';
	/**
	 * Why the managers hear nothing of a node whose machine is running, as long as they haven't noticed; else ''. A machine
	 * that isn't listed may be in an 'other' swarm, or 'alone' in one that has no managers any more.
	 */
	away: '' | 'left' | 'cut' | 'other' | 'alone';
	/** As the store has it; 'none' for a machine that is no node. */
	state: NodeSummary['state'] | 'none';
	/** As `docker node ls` says; '' for a worker, and while nobody leads who could say. */
	manager: 'Leader' | 'Reachable' | 'Unreachable' | '';
	availability: NodeSummary['availability'];
	nodeId: string;
	/** The machine has left since, and joined again as another node. */
	isFormer: boolean;
	/** What the machine is doing instead of being a member of this swarm; left out for nothing. */
	instead?: 'joining' | 'other';
	address: string;
	/** What explains it. */
	seq: number | undefined;
	/** What a fault has done to the machine although it's running; left out for nothing. */
	troubles?: Trouble[];
}

export type Trouble = 'disk' | 'clock' | 'port';

/** The shape of a machine that is in no swarm. */
export type ShapeOf = (machine: string) => 'manager' | 'worker';

/** @param node its entry in the store in view, if it has one */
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
	return {
		machine: name,
		shape: node ? node.role : machine?.isOutside ? 'worker' : shapeOf(name),
		leader: isLeader && condition === 'up' && !(node && isFormer(view, name, node)),
		condition,
		away: awayOf(view, name, node),
		state: node?.state ?? 'none',
		manager:
			// Who has been promoted is a manager as soon as it takes part in Raft.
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
		...troublesOf(view, name)
	};
}

/** The node that a running machine is in this swarm. It stays one while it reconnects after a restart. */
export function memberNode(view: ClusterView, name: string): NodeSummary | undefined {
	const machine = view.machines.get(name);
	const node = machine && view.bestStore()?.nodes.get(machine.nodeId);
	return machine?.swarm === 'active' || (machine?.swarm === 'pending' && node?.hostname) ? node : undefined;
}

function insteadOf(view: ClusterView, name: string): Pick<MachineMark, 'instead'> {
	const machine = view.machines.get(name);
	if (memberNode(view, name)) return {};
	if (machine?.swarm === 'pending') return { instead: 'joining' };
	return machine?.swarm === 'active' && view.leader() ? { instead: 'other' } : {};
}

function troublesOf(view: ClusterView, name: string): Pick<MachineMark, 'troubles'> {
	const { faults } = view;
	const isClosed = faults.firewalls?.[name]?.closed.some(
		(port) => port !== '2377/tcp' || view.managers().includes(name)
	);
	const troubles: Trouble[] = [
		...(faults.fullDisks.includes(name) ? (['disk'] as const) : []),
		...(faults.clocks.some(({ machine }) => machine === name) ? (['clock'] as const) : []),
		...(isClosed || faults.ports.some(({ machine }) => machine === name) ? (['port'] as const) : [])
	];
	return troubles.length > 0 ? { troubles } : {};
}

/** What's listed of the node isn't true any more, but no manager knows that yet. */
export function isUnnoticed({ state, condition, away }: MachineMark): boolean {
	return state !== 'none' && state !== 'down' && (condition !== 'up' || away !== '');
}

function awayOf(view: ClusterView, name: string, node: NodeSummary | undefined): MachineMark['away'] {
	if (view.seenBy !== '' || node?.state === 'down') return '';
	const machine = view.machines.get(name);
	if (!node) return machine?.swarm !== 'active' ? '' : view.leader() ? 'other' : 'alone';
	if (machine?.swarm === 'inactive' || isFormer(view, name, node)) return 'left';
	const side = view.partition.find((machines) => machines.includes(name));
	const leader = view.leader()?.machine;
	return side && leader && !side.includes(leader) ? 'cut' : '';
}

/** The machine has left since, and joined again as another node. */
function isFormer(view: ClusterView, name: string, { id }: NodeSummary): boolean {
	const now = view.machines.get(name)?.nodeId;
	return now !== undefined && now !== '' && now !== id;
}

/** A machine by its name: as the node that it is now, whatever nodes it has been before. */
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
