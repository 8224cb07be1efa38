import type { ClusterView } from '../cluster.ts';
import { noFaults } from '../reducers/faults.ts';
import { noImages } from '../reducers/images.ts';
import type { MachineView } from '../reducers/machines.ts';
import type { RaftState } from '../reducers/rafts.ts';
import type { StoreView } from '../reducers/stores.ts';
import { noExchanges } from '../reducers/exchanges.ts';

/**
 * Returns the cluster from one manager's point of view, based on its own store and Raft state. Faults only appear once
 * that manager has detected them. Requests are unchanged, because clients observe those.
 * @param name the manager's machine; for any other machine, `view` is returned as is
 */
export function managerView(view: ClusterView, name: string): ClusterView {
	const own = view.rafts.get(name);
	if (!own) return view;
	const store = view.stores.get(name);
	const rafts = new Map<string, RaftState>();
	for (const peer of new Set([name, ...own.voters])) rafts.set(peer, peer === name ? own : peerOf(own, peer));
	const machines = new Map<string, MachineView>();
	for (const [key, machine] of view.machines) {
		machines.set(key, key === name ? machine : machineIn(store, machine));
	}
	return Object.assign(Object.create(Object.getPrototypeOf(view) as object) as ClusterView, view, {
		seenBy: name,
		rafts,
		machines,
		stores: new Map(store ? [[name, store]] : []),
		rollouts: undefined,
		images: noImages(),
		partition: [],
		exchanges: noExchanges(),
		faults: noFaults(),
		messages: view.messages.filter(({ from, to }) => from === name || to === name)
	});
}

/**
 * Infers a peer's Raft state from the local state `own`. If there's a known leader, all other active peers are assumed
 * to be followers.
 */
function peerOf(own: RaftState, peer: string): RaftState {
	const leads = own.role === 'leader' ? own.machine : own.leader;
	const heard = own.role !== 'stopped' && leads !== '' && !own.inactivePeers.has(peer);
	const role = peer === leads ? 'leader' : heard ? 'follower' : 'unknown';
	return {
		machine: peer,
		role,
		term: role === 'unknown' ? 0 : own.term,
		leader: role === 'unknown' ? '' : leads,
		why: '',
		since: own.since,
		timerFrom: 0,
		timerMs: 0,
		votesGranted: 0,
		votesRejected: 0,
		votesNeeded: 0,
		votesOf: 0,
		votedFor: '',
		log: [],
		commit: 0,
		snapshotTo: 0,
		voters: own.voters,
		inactivePeers: own.inactivePeers,
		metPeers: own.metPeers,
		overwritten: []
	};
}

/**
 * Derives a machine's state from a manager's store: it's down if its node is, and it has the ports that the stored
 * services publish.
 */
function machineIn(store: StoreView | undefined, machine: MachineView): MachineView {
	const nodes = [...(store?.nodes.values() ?? [])].filter(({ hostname }) => hostname === machine.name);
	const node = nodes.find(({ state }) => state !== 'down') ?? nodes.at(-1);
	const runs = (serviceId: string): boolean =>
		[...(store?.tasks.values() ?? [])].some(
			(task) => task.serviceId === serviceId && task.nodeId === node?.id && task.state === 'running'
		);
	const services = node && node.state !== 'down' ? [...(store?.services.values() ?? [])] : [];
	return {
		...machine,
		power: 'on',
		paused: false,
		hasLostPorts: false,
		daemon: node?.state === 'down' ? 'down' : 'up',
		swarm: node ? 'active' : 'inactive',
		nodeId: node?.id ?? '',
		ports: services.flatMap(({ id, name, ports }) =>
			ports
				.filter(({ mode }) => mode === 'ingress' || runs(id))
				.map(({ published, protocol, mode }) => ({ port: published, protocol, service: name, serviceId: id, mode }))
		)
	};
}
