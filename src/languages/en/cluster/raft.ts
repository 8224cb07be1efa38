import type { MachineMark } from '../../../core/view/machine-mark.ts';
import type { ManagerSummary, Quorum, RaftManager, RaftViewModel } from '../../../core/view/raft/raft.ts';
import type { Side } from '../../../core/view/sides.ts';
import { clock, THIN_SPACE } from '../../../core/view/text/common.ts';
import { machine } from './machine.ts';
import { count, list } from './phrases.ts';

const AUTOLOCK = 'Autolock is on: a restarted manager needs the unlock key.';

export const raft = {
	name: 'Raft diagram',
	none: { title: 'No managers.', text: 'creates the first one.' },
	/** Shown instead of the hint to create a swarm, if there was a swarm earlier. */
	gone: 'None of these machines is managing a swarm now.',
	quorum: 'Quorum',
	rings: "A follower's ring is its election timer. Heartbeats refill it.",
	autolock: AUTOLOCK,
	/** Returns the label next to a worker's name. */
	worker(mark: MachineMark): string {
		const kind = mark.shape === 'manager' ? 'not in Raft' : machine.kind.worker;
		const state = machine.condition[mark.condition] || machine.state(mark);
		return state === 'Ready' ? kind : `${kind}, ${state}`;
	},
	outsider: (mark: MachineMark): string => (mark.condition === 'down' ? 'Docker is stopped' : machine.head(mark)),
	role: { leader: 'Leader', follower: 'Follower', candidate: 'Candidate', stopped: 'Down', unknown: 'Unknown' },
	roleOf(manager: RaftManager): string {
		const { condition } = manager.mark;
		return condition === 'up'
			? raft.role[manager.role]
			: { off: 'No power', paused: 'Paused', locked: 'Locked', down: 'Down' }[condition];
	},
	/** Returns the line below a manager's role. It omits the term, which is drawn inside the manager's shape. */
	sub(manager: RaftManager): string {
		const { granted, needed, of, isPast } = manager.votes;
		switch (manager.role) {
			case 'leader':
				return granted > 0 && !isPast ? `${granted} of ${count(of, 'vote')}` : '';
			case 'candidate':
				return `${count(granted, 'vote')}, needs ${needed}`;
			case 'follower':
				return manager.follows === '' ? 'without a leader' : `of ${manager.follows}`;
			case 'stopped':
			case 'unknown':
				return '';
		}
	},
	term: (n: number): string => `term ${n}`,
	remaining: (ms: number): string => `${(Math.max(0, ms) / 1000).toFixed(1)}${THIN_SPACE}s`,
	label(manager: RaftManager): string {
		const sub = raft.sub(manager);
		const term = manager.role === 'unknown' ? '' : `, term ${manager.term}`;
		return `${manager.machine}, ${raft.roleOf(manager)}${sub ? `${manager.role === 'follower' ? '' : ','} ${sub}` : ''}${term}`;
	},
	kind: {
		V: 'vote request',
		A: 'log entries',
		H: 'heartbeat',
		S: 'snapshot',
		C: 'client request',
		T: 'leadership handover'
	},
	/** Labels a message's type. `reply` is '+' or '-' for a response, and '' for a request. */
	messageKind: (kind: string, reply: string): string =>
		`${kind}${reply === '+' ? ' accepted' : reply === '-' ? ' refused' : ''}`,
	message: (from: string, to: string, kind: string, reply: string, lost: string): string =>
		`${from} to ${to}: ${raft.messageKind(kind, reply)}${lost ? ', lost' : ''}`,
	/** Labels the arrow from a follower to the leader. */
	forward: 'forwarded',
	/** Adds what has happened on the links to the diagram's summary. */
	withLinks(sentence: string, { forwarded, loss, hasAutolock }: RaftViewModel): string {
		const forward = forwarded ? ` ${forwarded.from} forwarded a request to ${forwarded.to}.` : '';
		const lossy = loss > 0 ? ` The network is losing ${Number((loss * 100).toFixed(1))}% of Raft's messages.` : '';
		return sentence + forward + lossy + (hasAutolock ? ` ${AUTOLOCK}` : '');
	},
	log: 'Log',
	logLegend: 'solid: committed, dashed: not yet',
	logRule: 'The thick line marks the last committed entry.',
	logLearns: (names: readonly string[], leader: string, index: number): string =>
		`The next message from ${leader} will tell ${list(names)} that entry ${index} is committed.`,
	logBehind: (name: string, entries: number, knows: boolean): string =>
		`${name} is missing the last ${entries === 1 ? 'entry' : `${entries} entries`}${knows ? '' : " but can't know that"}.`,
	logOlder: 'Older entries',
	logNewer: 'Newer entries',
	logPart: (from: number, to: number, last: number): string => `${from} to ${to} of ${last}`,
	logOnly: (name: string): string => `${name} only knows its own log.`,
	logEnds: (index: number): string => (index === 0 ? 'no entries' : `ends at entry ${index}`),
	snapshotTo: (index: number): string => `snapshot up to ${index}`,
	cell: (
		machine: string,
		index: number,
		term: number,
		label: string,
		state: 'committed' | 'open' | 'overwritten'
	): string =>
		`${machine}, entry ${index}, term ${term}, ${label}, ${{ committed: 'committed', open: 'not committed yet', overwritten: 'overwritten' }[state]}`,
	gauge({ needed, reachable, hasLeader }: Quorum): string {
		if (reachable >= needed && !hasLeader)
			return `${count(needed, 'manager')} needed, ${reachable} running, but no leader yet`;
		return `${count(needed, 'manager')} needed, ${reachable} reachable${reachable >= needed ? '' : ": the swarm can't be changed"}`;
	},
	tolerate({ of, needed, reachable, tolerates, holds }: Quorum): string {
		if (of === 1) return 'If you lose the only manager, you lose the swarm';
		if (tolerates === 0) return `With ${of} managers, you can't lose any`;
		if (!holds || reachable === of) return `With ${of} managers, you can lose ${tolerates}`;
		const more = reachable - needed;
		return more === 0 ? "You can't lose another one" : `You can lose ${more} more`;
	},
	cut: (at: number): string => `split ${clock(at, false)}`,
	heal: 'Repair the network',
	side: (side: Side): string => `Side ${side.letter}, ${side.isMajority ? 'majority' : 'minority'}`,
	sideShort: (side: Side): string => `${side.letter}, ${side.isMajority ? 'majority' : 'minority'}`,
	sideText(side: Side, of: number): string {
		if (side.managers.length === 0) return 'no managers';
		return `${side.running} of ${count(of, 'manager')}, ${side.isMajority ? 'can' : "can't"} make changes`;
	},
	sideSentence(side: Side): string {
		const who = `Side ${side.letter} (${list(side.machines)})`;
		if (side.isMajority) return `${who} has the majority, so it can still change the swarm`;
		return side.managers.length === 0
			? `${who} has no managers. Its tasks keep running, but nobody can manage them`
			: `${who} is in the minority. Its tasks keep running, but it can't change the swarm`;
	},
	seenBy: 'As seen by each manager',
	nobody: 'no leader yet',
	cannot: "the swarm can't be changed",
	belief: {
		head(belief: ManagerSummary): string {
			if (belief.role === 'stopped') return 'is down';
			if (belief.role === 'leader') return `thinks it's the leader in term ${belief.term}`;
			return belief.leader === ''
				? `thinks there's no leader in term ${belief.term}`
				: `thinks ${belief.leader} is the leader in term ${belief.term}`;
		},
		columns: { manager: 'As seen by', leader: 'Leader', nodes: 'Nodes', change: 'Can make changes' },
		leader(belief: ManagerSummary, now: number): [string, string] {
			if (belief.role === 'leader') return ['itself', `since ${clock(belief.since)}`];
			if (belief.leader === '') return ['none', belief.role === 'candidate' ? 'seeking votes' : 'waiting for one'];
			return [belief.leader, `heard ${(Math.max(0, now - belief.heardAt) / 1000).toFixed(1)}${THIN_SPACE}s ago`];
		},
		nodes: (belief: ManagerSummary): [string, string] => [
			`${belief.readyNodes} Ready`,
			belief.otherNodes.length === 0
				? ''
				: [...new Set(belief.otherNodes.map(({ state }) => state))]
						.map(
							(state) =>
								`${belief.otherNodes
									.filter((node) => node.state === state)
									.map(({ name }) => name)
									.join(', ')} ${state}`
						)
						.join(', ')
		],
		service: (running: number, wanted: number, index: number, isBehind: boolean): [string, string] => [
			`${running} of ${wanted} running`,
			isBehind ? `only up to entry ${index}` : `up to entry ${index}`
		],
		change({ kind, to, have, needed }: ManagerSummary['can']): [string, string] {
			switch (kind) {
				case 'leads':
					return ['yes', `reaches ${have}, needs ${needed}`];
				case 'passes':
					return ['yes', `through ${to}`];
				case 'stopped':
					return ['no', "isn't running"];
				case 'votes':
					return ['no', have >= needed ? 'has no leader' : `has ${have}, needs ${needed}`];
				case 'alone':
					return ['no', `reaches ${have}, needs ${needed}`];
			}
		}
	},
	/** Summarises the Raft diagram in a few sentences. */
	sentence(view: RaftViewModel): string {
		const { quorum, leader, term, seenBy, managers } = view;
		if (managers.length === 0 && view.hadManagers) return `There are no managers. ${raft.gone}`;
		if (managers.length === 0) return 'There are no managers. Run docker swarm init to create the first one.';
		const who = leader === '' ? "there's no leader at the moment" : `${leader} is the leader in term ${term}`;
		const first =
			seenBy !== ''
				? `As far as ${seenBy} knows, ${who}.`
				: leader === ''
					? "There's no leader at the moment."
					: `${who}.`;
		if (view.partition) {
			const sides = view.partition.sides.map((side) => `${raft.sideSentence(side)}.`).join(' ');
			return `${first} The network is split ${view.partition.sides.length === 2 ? 'in two' : `into ${view.partition.sides.length} parts`}. ${sides}`;
		}
		const lost = managers.filter(({ reachable }) => !reachable).map(({ machine }) => machine);
		if (quorum.of === 1)
			return `${first} ${lost.length === 0 ? `${managers[0]!.machine} is the swarm's only manager, so you can't change the swarm without it.` : "The only manager can't be reached, so the swarm can't be changed."}`;
		if (!quorum.holds)
			return `${first} ${list(lost)} can't be reached, and the swarm can't be changed until at least ${quorum.needed} of its ${quorum.of} managers are back.`;
		const rest = quorum.reachable;
		if (leader === '' && seenBy === '')
			return `${first} ${rest} of its ${quorum.of} managers are running, and the swarm can't be changed until they've elected a leader.`;
		return lost.length === 0
			? `${first} ${quorum.of === 2 ? 'Both' : `All ${quorum.of}`} managers are reachable, and the swarm needs ${quorum.of === 2 ? 'both' : quorum.needed} of them to make changes.`
			: `${first} ${list(lost)} can't be reached, but the other ${rest} managers are enough to make changes.`;
	},
	table: {
		caption: 'Managers',
		head: ['Manager', 'Role', 'Term', 'Last entry', 'Last committed entry', 'Reachable', 'Voted for'],
		yes: 'yes',
		no: 'no',
		workers: 'Workers',
		workerHead: ['Worker', 'Status'],
		outsiders: 'Outside the swarm',
		outsiderHead: ['Machine', 'Status'],
		messages: 'Messages on their way',
		messageHead: ['From', 'To', 'Message', 'Details'],
		entries: 'Log',
		entryHead: ['Index', 'Term', 'Entry'],
		entry: { committed: 'committed', open: 'not committed yet', overwritten: 'overwritten' }
	}
};
