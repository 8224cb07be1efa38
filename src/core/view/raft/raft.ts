import { disksOf, type Disk } from './disks.ts';
import { byName } from '../by-name.ts';
import type { ClusterView } from '../cluster.ts';
import type { Exchange } from '../reducers/exchanges.ts';
import type { LinkFault } from '../reducers/faults.ts';
import type { MessageView } from '../reducers/messages.ts';
import { isElsewhere, type RaftState } from '../reducers/rafts.ts';
import type { StoreView } from '../reducers/stores.ts';
import { conditionOf, markMachine, memberNode, type MachineMark, type ShapeOf } from '../machine-mark.ts';
import { isLed } from './leaders.ts';
import { standingOf } from '../lifetime.ts';
import { isWanted } from '../task-states.ts';
import { isInRaft, sidesOf, type Side } from '../sides.ts';
import { replicasView, type ReplicasViewModel } from '../replicas/replicas.ts';

/** View model of the Raft diagram and its text alternative. Times are in virtual ms. */
export interface RaftViewModel {
	/** The manager whose point of view this is, or '' for the actual state. */
	seenBy: string;
	/** Time of the last event. Timers in the diagram are drawn relative to it. */
	now: number;
	/** The managers, sorted by name. */
	managers: RaftManager[];
	workers: { mark: MachineMark; side: number }[];
	/** Machines with Docker that aren't swarm members, even if the managers still list them. */
	outsiders: { mark: MachineMark; side: number }[];
	/** True if any machine has ever been a manager. */
	hadManagers: boolean;
	leader: string;
	/** The leader's term or, without a leader, the highest term of any manager. */
	term: number;
	/** The machines with their tasks, for the rows. */
	replicas: ReplicasViewModel;
	/** The latest exchange on each side of the network, until its lifetime is over. */
	exchanges: Exchange[];
	/** See `ClusterView.ownSince`. */
	ownSince?: number;
	messages: MessageView[];
	log: RaftLog;
	quorum: Quorum;
	/** The current network partition, or undefined if there's none. */
	partition: { at: number; sides: Side[]; seq: number | undefined } | undefined;
	beliefs: ManagerSummary[];
	/** Faults on individual links between machines. */
	troubles: LinkFault[];
	/** Fraction of Raft's messages that every link loses, from 0 to 1. */
	loss: number;
	/** The last request that a follower has forwarded to the leader, in this step and since the last fault. */
	forwarded: { from: string; to: string } | undefined;
	/** True if autolock is on. It's false in a single manager's view, which incidents use. */
	hasAutolock: boolean;
	/** The disks of the swarm's machines. A single manager's view has none. */
	disks: Disk[];
}

export interface RaftManager {
	machine: string;
	mark: MachineMark;
	/** The Raft role. 'unknown' only occurs in another manager's view of this one. */
	role: 'leader' | 'follower' | 'candidate' | 'stopped' | 'unknown';
	term: number;
	/** The leader that this manager follows, or '' if there's none. */
	follows: string;
	/** Time at which the role or term last changed. */
	since: number;
	/** The vote count of this manager's last election. `isPast` is true if the number of managers has changed since. */
	votes: { granted: number; rejected: number; needed: number; of: number; isPast: boolean };
	/** The candidate that this manager voted for in the current term, or ''. */
	votedFor: string;
	/** The election timer, or undefined if the manager is the leader or is stopped, or if it isn't known. */
	timer: { from: number; ms: number } | undefined;
	/** True if the manager is running, is on the main side of any partition, and is in touch with that side's leader. */
	reachable: boolean;
	/** Index into `partition.sides`, or 0 if there's no partition. */
	side: number;
	/** True if the manager is on a side of a partition that has no quorum. */
	isMinority: boolean;
	lastIndex: number;
	commit: number;
	seq: number | undefined;
}

export interface RaftLog {
	/** The log indices to show, in ascending order. */
	indices: number[];
	/** Indices of the oldest and the newest known entry. Both are 0 if the logs are empty. */
	first: number;
	last: number;
	/** One row for each manager whose log is visible, sorted by name. */
	rows: LogRow[];
}

export interface LogRow {
	machine: string;
	/** Index of the manager's newest log entry. */
	lastIndex: number;
	cells: LogMark[];
	commit: number;
	/** Index of the last entry that a snapshot covers, or 0 if there's no snapshot. */
	snapshotTo: number;
	seq: number | undefined;
}

export interface LogMark {
	index: number;
	term: number;
	label: string;
	state: 'committed' | 'open' | 'overwritten';
	/** Time at which the entry was overwritten, or 0 if it wasn't. */
	at: number;
}

export interface Quorum {
	/**
	 * True if there's a leader. Always true in a single manager's view, because that can't prove that no leader exists.
	 */
	hasLeader: boolean;
	of: number;
	needed: number;
	reachable: number;
	/** Number of managers that can fail without losing the quorum. */
	tolerates: number;
	holds: boolean;
	marks: { machine: string; reachable: boolean }[];
}

/** A summary of the swarm according to one manager's Raft state and store. */
export interface ManagerSummary {
	machine: string;
	role: RaftManager['role'];
	term: number;
	leader: string;
	since: number;
	/** Time at which the manager's election timer was last reset, usually by a leader's message. 0 if it never was. */
	heardAt: number;
	isMinority: boolean;
	readyNodes: number;
	otherNodes: { name: string; state: string }[];
	services: { name: string; running: number; wanted: number }[];
	/** The last log index that the manager's store reflects. */
	storeIndex: number;
	can: { kind: 'leads' | 'passes' | 'votes' | 'alone' | 'stopped'; to: string; have: number; needed: number };
	/** Which parts of this summary differ from the leader's. */
	differs: { leader: boolean; nodes: boolean; services: boolean };
}

/** The range of log entries to show. */
export interface LogWindow {
	/** Number of entries to show. */
	count: number;
	/** Index of the last entry to show. Defaults to the newest entry. */
	to?: number;
}

const LOG_SHOWN: LogWindow = { count: 5 };
/** How long a delivered or lost message stays visible, so that its animation can finish. */
const MESSAGE_STAYS_MS = 1200;
const OVERWRITTEN_STAYS_MS = 2000;
/** Failed tasks leave the rows as time passes, so even unchanged rows are rebuilt this often. */
const ROWS_STAY_MS = 5000;

export function raftView(view: ClusterView, shapeOf: ShapeOf, window: LogWindow = LOG_SHOWN): RaftViewModel {
	const names = view.managers().sort(byName);
	const store = view.bestStore();
	const nodeOf = (name: string) => nodeNamed(store, name);
	const leader = view.leader();
	const partition = view.partition.length > 0 ? sidesOf(view) : [];
	const sideOf = (name: string): number =>
		Math.max(
			0,
			partition.findIndex((side) => side.machines.includes(name))
		);
	const runs = (name: string): boolean => isInRaft(view, name);
	const needed = Math.floor(names.length / 2) + 1;
	// The main side of a partition is the one with the quorum, or else the one with the most managers.
	const weightOf = ({ isMajority, managers }: Side): number => (isMajority ? Infinity : managers.length);
	const main = partition.reduce((best, side, i) => (weightOf(side) > weightOf(partition[best]!) ? i : best), 0);
	// Reconnecting takes a while after a partition heals. Until then, the leader lists a peer as inactive, or hasn't seen its term.
	const isApart = (name: string): boolean =>
		leader !== undefined &&
		sideOf(leader.machine) === main &&
		(leader.inactivePeers.has(name) || (view.seenBy === '' && (view.rafts.get(name)?.term ?? 0) > leader.term));
	const managers = names.map((name): RaftManager => {
		const raft = view.rafts.get(name);
		const side = sideOf(name);
		const role = runs(name) && raft ? raft.role : 'stopped';
		return {
			machine: name,
			mark: markMachine(view, name, nodeOf(name), shapeOf),
			role,
			term: raft?.term ?? 0,
			follows: role === 'follower' ? (raft?.leader ?? '') : '',
			since: raft?.since ?? 0,
			votes: {
				granted: raft?.votesGranted ?? 0,
				rejected: raft?.votesRejected ?? 0,
				needed: raft?.votesNeeded || needed,
				of: raft?.votesOf || names.length,
				isPast: Boolean(raft?.votesOf) && raft?.votesOf !== names.length
			},
			votedFor: raft?.votedFor ?? '',
			timer:
				// The trace has no timer for a leader that has just stepped down.
				raft &&
				raft.timerMs > 0 &&
				(raft.timerFrom >= raft.since || raft.leader !== '') &&
				(role === 'follower' || role === 'candidate')
					? { from: raft.timerFrom, ms: raft.timerMs }
					: undefined,
			reachable: runs(name) && role !== 'unknown' && side === main && !isApart(name),
			side,
			isMinority: partition.length > 0 && !partition[side]?.isMajority,
			lastIndex: lastIndexOf(raft),
			commit: raft?.commit ?? 0,
			seq: view.seqOf(`raft ${name}`) ?? view.seqOf(`machine ${name}`)
		};
	});
	const reachable = managers.filter((manager) => manager.reachable).length;
	const beliefs = names.map((name) =>
		managerSummaryOf(
			view,
			managers.find((m) => m.machine === name)!,
			needed
		)
	);
	const reference = beliefs.find((belief) => belief.machine === leader?.machine);
	if (reference) for (const belief of beliefs) compare(belief, reference);
	const others = othersOf(view, store, names, shapeOf).map((mark) => ({ mark, side: sideOf(mark.machine) }));
	const workers = others.filter(({ mark }) => mark.state !== 'none');
	return {
		seenBy: view.seenBy,
		now: view.now,
		managers,
		workers,
		outsiders: others.filter(({ mark }) => mark.state === 'none'),
		hadManagers: [...view.machines.keys()].some((name) => view.seqOf(`raft ${name}`) !== undefined),
		leader: leader?.machine ?? '',
		term: leader?.term ?? Math.max(0, ...managers.map((manager) => manager.term)),
		replicas: rowsIn(view, shapeOf),
		exchanges: exchangesIn(view, managers),
		ownSince: view.ownSince,
		messages: view.messages.filter(
			(m) =>
				names.includes(m.from) &&
				names.includes(m.to) &&
				// Expire in-flight messages by their latency, because arrival events are omitted at high speed.
				(m.state === 'flying' ? view.now <= m.sentAt + m.latencyMs : view.now - m.endedAt < MESSAGE_STAYS_MS)
		),
		log: logOf(view, view.seenBy === '' ? names : names.filter((name) => name === view.seenBy), window),
		quorum: {
			hasLeader: leader !== undefined || view.seenBy !== '',
			of: names.length,
			needed,
			reachable,
			tolerates: names.length - needed,
			holds: reachable >= needed,
			marks: managers.map((manager) => ({ machine: manager.machine, reachable: manager.reachable }))
		},
		partition:
			partition.length > 0 ? { at: view.partitionAt, sides: partition, seq: view.seqOf('partition') } : undefined,
		beliefs,
		troubles: view.faults.links,
		loss: view.faults.loss.raft,
		forwarded: forwardedIn(view, managers),
		hasAutolock: view.seenBy === '' && view.bestStore()?.swarm?.autolock === true,
		disks:
			view.seenBy === ''
				? disksOf(
						view,
						managers.map(({ mark }) => mark),
						workers.map(({ mark }) => mark)
					)
				: []
	};
}

/** Caches the rows until something other than Raft's messages has happened, because this view is rebuilt on every heartbeat. */
const rowCache = new WeakMap<ClusterView, { key: string; shapeOf: ShapeOf; model: ReplicasViewModel }>();

function rowsIn(view: ClusterView, shapeOf: ShapeOf): ReplicasViewModel {
	const key = `${view.changes} ${Math.floor(view.now / ROWS_STAY_MS)}`;
	const last = rowCache.get(view);
	if (last?.key === key && last.shapeOf === shapeOf) return last.model;
	const model = replicasView(view, shapeOf);
	rowCache.set(view, { key, shapeOf, model });
	return model;
}

function exchangesIn(view: ClusterView, managers: readonly RaftManager[]): Exchange[] {
	const bySide = new Map<number, Exchange>();
	const isFaulty = view.faults.links.length > 0 || view.faults.loss.raft > 0;
	for (const { machine, role, side, votes, term } of managers) {
		const exchange = view.exchanges.latest.get(machine);
		if (!exchange) continue;
		let holds = role !== 'stopped' && exchange.seq >= view.lastFaultSeq;
		let isProblem = exchange.type === 'change' && !exchange.isCommitted && role === 'leader';
		if (exchange.type === 'election') {
			// A candidate that's only waiting to reconnect to a working leader isn't the swarm's problem any more.
			isProblem = role === 'candidate' && (!isLed({ managers }, side) || isFaulty);
			// An election among fewer managers would show the new ones as silent.
			holds &&= !votes.isPast && term === exchange.term && (exchange.isWon ? role === 'leader' : isProblem);
		}
		if (standingOf({ t: exchange.at, seq: exchange.seq }, view, view.now, { holds, isProblem }) === 'over') continue;
		if (exchange.seq > (bySide.get(side)?.seq ?? 0)) bySide.set(side, exchange);
	}
	return [...bySide.values()];
}

function forwardedIn(view: ClusterView, managers: readonly RaftManager[]): RaftViewModel['forwarded'] {
	const leader = managers.find(({ machine }) => machine === view.leader()?.machine);
	let last: RaftViewModel['forwarded'];
	let lastSeq = Math.max(view.step.seq, view.lastFaultSeq);
	for (const { machine: from, follows: to, side } of managers) {
		const seq = view.seqOf(`forward ${from} ${to}`) ?? 0;
		const isKnown = ['', from, to].includes(view.seenBy);
		if (to === leader?.machine && side === leader.side && isKnown && seq > lastSeq)
			[last, lastSeq] = [{ from, to }, seq];
	}
	return last;
}

export function nodeNamed(store: StoreView | undefined, machine: string) {
	let found;
	for (const node of store?.nodes.values() ?? []) {
		// Prefer a node that isn't down. A machine that left and rejoined has two nodes, and the old one stays down.
		if (node.hostname === machine && (!found || found.state === 'down')) found = node;
	}
	return found;
}

function lastIndexOf(raft: RaftState | undefined): number {
	return raft?.log.at(-1)?.index ?? raft?.snapshotTo ?? 0;
}

/** Returns the display state of the Docker machines that aren't managers. Non-members get the state 'none'. */
function othersOf(
	view: ClusterView,
	store: StoreView | undefined,
	managers: string[],
	shapeOf: ShapeOf
): MachineMark[] {
	return [...view.machines.values()]
		.filter(({ name, daemon }) => daemon !== 'none' && !managers.includes(name))
		.map(({ name }) => {
			// A stopped machine can't report its membership, so look it up in the managers' store.
			const node = conditionOf(view, name) === 'up' ? memberNode(view, name) : nodeNamed(store, name);
			return markMachine(view, name, managers.length > 0 ? node : undefined, shapeOf);
		});
}

function logOf(view: ClusterView, names: string[], window: LogWindow): RaftLog {
	const newest = Math.max(0, ...names.map((name) => lastIndexOf(view.rafts.get(name))));
	const known = names.flatMap((name) => {
		const raft = view.rafts.get(name);
		const oldest = raft?.log[0]?.index;
		return [...(oldest === undefined ? [] : [oldest]), ...(raft?.snapshotTo ? [raft.snapshotTo] : [])];
	});
	const oldest = Math.max(1, Math.min(newest, ...known));
	const last = Math.max(Math.min(window.to ?? newest, newest), Math.min(oldest, newest));
	const first = Math.max(oldest, last - window.count + 1);
	const indices: number[] = [];
	for (let index = first; index <= last; index++) indices.push(index);
	const rows = names.map((machine): LogRow => {
		const raft = view.rafts.get(machine);
		const commit = raft?.commit ?? 0;
		// Show an overwritten entry briefly before showing its replacement.
		const overwritten = (raft?.overwritten ?? []).filter((cell) => view.now - cell.at < OVERWRITTEN_STAYS_MS);
		const struck = new Set(overwritten.map(({ index }) => index));
		const cells: LogMark[] = [
			...overwritten.map((cell): LogMark => ({ ...cell, state: 'overwritten' })),
			...(raft?.log ?? [])
				.filter(({ index }) => index >= first && index <= last && !struck.has(index))
				.map((cell): LogMark => ({ ...cell, state: cell.index <= commit ? 'committed' : 'open', at: 0 }))
		].filter(({ index }) => index >= first && index <= last);
		return {
			machine,
			lastIndex: lastIndexOf(raft),
			cells: cells.sort((a, b) => a.index - b.index),
			commit,
			snapshotTo: raft?.snapshotTo ?? 0,
			seq: view.seqOf(`commit ${machine}`)
		};
	});
	return { indices, first: newest === 0 ? 0 : oldest, last: newest, rows };
}

function managerSummaryOf(view: ClusterView, manager: RaftManager, needed: number): ManagerSummary {
	const { machine, role } = manager;
	const store = view.stores.get(machine);
	const nodes = [...(store?.nodes.values() ?? [])].filter((node) => node.hostname !== '');
	const peers = [...view.rafts.keys()].filter((name) => isInRaft(view, name) && !isElsewhere(view.rafts, name));
	const side = view.partition.find((machines) => machines.includes(machine));
	const reached = peers.filter((name) => !side || side.includes(name)).length;
	const follows = manager.follows;
	const can: ManagerSummary['can'] = {
		kind:
			role === 'stopped'
				? 'stopped'
				: role === 'leader'
					? reached >= needed
						? 'leads'
						: 'alone'
					: follows !== ''
						? reached >= needed
							? 'passes'
							: 'alone'
						: 'votes',
		to: follows,
		have: role === 'candidate' ? manager.votes.granted : reached,
		needed
	};
	return {
		machine,
		role,
		term: manager.term,
		leader: role === 'leader' ? machine : follows,
		since: manager.since,
		heardAt: view.rafts.get(machine)?.timerFrom ?? 0,
		isMinority: manager.isMinority,
		readyNodes: nodes.filter((node) => node.state === 'ready').length,
		otherNodes: nodes
			.filter((node) => node.state !== 'ready')
			.map((node) => ({ name: node.hostname, state: titleCase(node.state) })),
		services: store ? servicesIn(store) : [],
		storeIndex: Math.max(store?.index ?? 0, manager.commit),
		can,
		differs: { leader: false, nodes: false, services: false }
	};
}

/** Caches each store's task counts until its index changes, because the view is rebuilt on every heartbeat. */
const countCache = new WeakMap<StoreView, { index: number; services: ManagerSummary['services'] }>();

function servicesIn(store: StoreView): ManagerSummary['services'] {
	const last = countCache.get(store);
	if (last?.index === store.index) return last.services;
	const services = countServices(store);
	countCache.set(store, { index: store.index, services });
	return services;
}

function countServices(store: StoreView): ManagerSummary['services'] {
	const counts = new Map([...store.services.keys()].map((id) => [id, { running: 0, wanted: 0 }]));
	for (const task of store.tasks.values()) {
		const count = counts.get(task.serviceId);
		if (!count || !isWanted(task)) continue;
		count.wanted++;
		if (task.state === 'running') count.running++;
	}
	return [...store.services.values()].map(({ id, name, mode, replicas }) => {
		const { running, wanted } = counts.get(id)!;
		return { name, running, wanted: mode === 'replicated' ? replicas : wanted };
	});
}

function compare(belief: ManagerSummary, reference: ManagerSummary): void {
	const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
	belief.differs = {
		leader: belief.leader !== reference.leader || belief.term !== reference.term,
		nodes: belief.readyNodes !== reference.readyNodes || !same(belief.otherNodes, reference.otherNodes),
		services: !same(belief.services, reference.services)
	};
}

export function titleCase(word: string): string {
	return word.charAt(0).toUpperCase() + word.slice(1);
}
