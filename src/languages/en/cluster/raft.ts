import type { ArrowKind, TagKind } from '../../../core/view/moments/story.ts';
import type { Answer } from '../../../core/view/reducers/exchanges.ts';
import type { MachineMark } from '../../../core/view/machine-mark.ts';
import type { ManagerSummary, Quorum, RaftManager, RaftViewModel } from '../../../core/view/raft/raft.ts';
import type { Disk } from '../../../core/view/raft/disks.ts';
import { isLed, isStranded } from '../../../core/view/raft/leaders.ts';
import type { LinkFault } from '../../../core/view/reducers/faults.ts';
import type { Side } from '../../../core/view/sides.ts';
import { THIN_SPACE } from '../../../core/view/text/common.ts';
import { machine } from './machine.ts';
import { count, list } from './phrases.ts';

const AUTOLOCK = 'Autolock is on: a restarted manager needs the unlock key.';
const percent = (share: number): string => `${Number((share * 100).toFixed(1))}%`;
const secondsText = (seconds: number): string => `${seconds}${THIN_SPACE}s`;

export const raft = {
	name: 'Raft diagram',
	none: { title: 'No managers.', text: 'creates the first one.' },
	/** Shown instead of the hint to create a swarm, if there was a swarm earlier. */
	gone: 'None of these machines is managing a swarm now.',
	autolock: AUTOLOCK,
	outsider: (mark: MachineMark): string => (mark.condition === 'down' ? 'Docker is stopped' : machine.head(mark)),
	role: { leader: 'Leader', follower: 'Follower', candidate: 'Candidate', stopped: 'Down', unknown: 'Unknown' },
	roleOf(manager: RaftManager): string {
		const { condition, isStranded, isPresumed } = manager.mark;
		if (isStranded) return 'Thinks it leads';
		return condition === 'up'
			? raft.role[manager.role]
			: { off: 'No power', paused: 'Paused', locked: 'Locked', down: isPresumed ? 'Down' : 'Stopped' }[condition];
	},
	/** Returns the words below a manager's name, longest first. */
	subtitles({ role, term }: Pick<RaftManager, 'role' | 'term'>): string[] {
		const word = raft.role[role].toLowerCase();
		return term > 0 ? [`${word}, term ${term}`, word] : [word];
	},
	/** Returns what a manager's accessible name adds to its role. */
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
	label(manager: RaftManager, isAsked = false): string {
		const sub = manager.mark.isStranded || (isAsked && manager.role === 'candidate') ? '' : raft.sub(manager);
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
	/** Adds what has happened on the links to the diagram's summary. */
	withLinks(sentence: string, { forwarded, loss, hasAutolock }: RaftViewModel): string {
		const forward = forwarded ? ` ${forwarded.from} forwarded a request to ${forwarded.to}.` : '';
		const lossy = loss > 0 ? ` ${raft.loss(loss)}` : '';
		return sentence + forward + lossy + (hasAutolock ? ` ${AUTOLOCK}` : '');
	},
	loss: (share: number): string => `The network is losing ${percent(share)} of Raft's messages.`,
	link({ a, b, isCut, delayMs, loss }: LinkFault): string {
		const troubles = [delayMs > 0 && `takes ${delayMs}${THIN_SPACE}ms`, loss > 0 && `loses ${percent(loss)}`];
		return `The link ${a}–${b} ${isCut ? 'is cut' : troubles.filter(Boolean).join(' and ')}.`;
	},
	reconnecting: (managers: readonly string[], areCandidates: boolean): string =>
		`${list(managers)} ${managers.length === 1 ? "hasn't" : "haven't"} reconnected to the leader yet${areCandidates ? `, so ${managers.length === 1 ? 'it keeps' : 'they keep'} asking for votes` : ''}.`,
	stillCounts: (managers: readonly string[]): string =>
		`${list(managers)} ${managers.length === 1 ? 'has left, but is' : 'have left, but are'} still on the list of managers.`,
	oldCopies: 'Striped tasks are old copies, still running.',
	term: 'Each election starts a new term.',
	tasks: 'Tasks',
	/** The panel's texts. A list has one wording for a wide panel, and one for a narrow one. */
	panel: {
		needs: ({ needed, of }: Quorum): string => `Quorum: needs ${needed} of ${of}`,
		/** These three say who's there while a question is open. */
		count: ({ of }: Quorum): string => count(of, 'manager'),
		running: (managers: number): string => `${managers} running`,
		onSide: ({ letter, running }: Side): string => `Side ${letter}: ${running} running`,
		meaning: ({ needed, of }: Quorum): string =>
			of === 1
				? 'Every change needs the only manager.'
				: `It takes ${needed} managers to elect a leader or to make a change.`,
		state({ reachable, needed, hasLeader, of }: Quorum): string[] {
			if (reachable < needed) return [`${reachable} reachable: too few, so no changes`, `Has ${reachable}: no changes`];
			if (!hasLeader) return [`${reachable} running, but no leader yet`, 'No leader yet'];
			return [of === 1 ? 'That manager is running' : `${reachable} reachable: enough`, `Has ${reachable}: enough`];
		},
		side({ letter, running, managers, isMajority, hasOtherSwarm }: Side, hasLeader: boolean): string[] {
			const place = `Side ${letter}`;
			if (hasOtherSwarm && !isMajority) return [`${place}: another swarm`];
			if (managers.length === 0) return [`${place}: no managers`];
			const who = `${place}: ${count(running, 'manager')}`;
			if (!isMajority) return [`${who}, too few for changes`, `${place}: ${running}, too few`];
			return hasLeader
				? [`${who}, enough for changes`, `${place}: ${running}, enough`]
				: [`${who}, but no leader yet`, `${place}: no leader yet`];
		}
	},
	/** The words above an election timer, longest first. `seconds` is undefined while it mustn't be told. */
	timer: {
		heading: ['Election timer, now', 'Timer'],
		sends: ['sends heartbeats', 'heartbeat'],
		unheard: ['too few hear it', 'unheard'],
		hasNoLeader: ['has no leader', 'no leader'],
		hears: (leader: string): string[] => [`refilled by ${leader}`, 'refilled'],
		silent: (seconds?: number): string[] =>
			seconds === undefined
				? ['no heartbeat']
				: [`no heartbeat: ${secondsText(seconds)}`, `${secondsText(seconds)} left`, secondsText(seconds)],
		again: (seconds?: number): string[] =>
			seconds === undefined
				? ['will ask again']
				: [`asks again in ${secondsText(seconds)}`, `again in ${secondsText(seconds)}`, secondsText(seconds)]
	},
	/** What managers say to each other. Each line has a long, a medium and a short wording. */
	exchange: {
		election: (term: number): string[] => [`Election for term ${term}`, 'Election'],
		members: (machine: string, isJoin: boolean): string => `${machine} ${isJoin ? 'joins' : 'leaves'} the managers`,
		change: (what: string): string => `The change: ${what}`,
		/** What a log entry changes, by the first word of its label. `name` is the second. */
		changes: (name: string): Partial<Record<string, string>> => ({
			new: `create ${name}`,
			scale: `scale to ${count(Number(name), 'replica')}`,
			set: `update ${name}`,
			back: `roll back ${name}`,
			drain: `drain ${name}`,
			net: `create the network ${name}`,
			secret: `save the secret ${name}`,
			config: `save the config ${name}`,
			cluster: "update the swarm's settings"
		}),
		several: ['What last happened on each side', 'On each side'],
		repaired: 'Network repaired',
		justNow: 'just now',
		quiet: ['Nothing to decide, so it only sends heartbeats', 'Nothing to decide'],
		stopped: ['It was the leader, but its heartbeats have stopped', 'Its heartbeats have stopped', 'Was the leader'],
		cutOff: ["Its heartbeats don't get across the split", "Heartbeats don't cross"],
		single: ['The only manager decides everything alone', 'Decides alone'],
		timeout: (seconds?: number): string[] => [
			seconds ? `Waited ${secondsText(seconds)}: time's up` : "Time's up",
			"Time's up"
		],
		ask: ['Vote for me?', 'Vote for me?', 'Vote?'],
		alone: ['Votes for itself', 'Own vote', 'Votes'],
		answers: {
			yes: ['Yes'],
			voted: ['No, I have voted', 'No, voted', 'No'],
			'newer log': ['No, my log is newer', 'No, old log', 'No'],
			'has leader': ['No, I just heard a leader', 'Has a leader', 'No'],
			'later term': ['No, your term is over', 'No, old term', 'No'],
			no: ['No']
		} satisfies Record<Answer, string[]> as Record<Answer, string[]>,
		follows: (leader: string): string[] => [`Yes, and follows ${leader}`, 'Follows', 'Yes'],
		counting: (votes: number, needed: number): string[] => [
			`${votes === 1 ? 'Own vote' : count(votes, 'vote')}, needs ${needed}`,
			votes === 1 ? `Own vote: 1/${needed}` : `${votes} of ${needed} votes`,
			`${votes}/${needed}`
		],
		majority: (votes: number): string[] => [`${votes} votes with its own: enough`, `${votes} votes: enough`, 'Enough'],
		won: (votes: number): string[] => [
			votes > 1 ? `${votes} votes with its own: leader` : '1 vote: leader',
			`${count(votes, 'vote')}: leader`,
			'Leads'
		],
		failed: (votes: number, needed: number): string[] => [
			`${count(votes, 'vote')}, but it needs ${needed}`,
			`${count(votes, 'vote')}: too few`,
			'Too few'
		],
		command: ['Your command', 'Command', 'You'],
		passed: ['Passes your command on', 'Asks leader', 'Asks'],
		join: ['May I join?', 'May I join?', 'Join?'],
		read: ['Answers it', 'Answers', 'Reply'],
		store: ['Stores the change', 'Stores change', 'Stores'],
		onItsWay: ['On its way', 'On its way', '…'],
		has: ['Has a copy', 'Has a copy', 'Copy'],
		counts: (have: number, needed: number): string[] =>
			needed > 1
				? [`${have} copies, ${needed} needed: done`, `${have} copies: done`, 'Done']
				: ['It takes effect at once', 'Takes effect', 'Done'],
		unconfirmed: ['Waits for a majority to confirm', 'Waits for answers', 'Waits'],
		soFar: (have: number, needed: number): string[] => [
			`${have} so far, ${needed} needed: not yet`,
			`${have} so far, needs ${needed}`,
			'Waits'
		],
		short: (have: number, needed: number): string[] => [
			`Only ${have}, ${needed} needed: it doesn't count`,
			`Only ${have}: too few`,
			'Too few'
		],
		/** Short forms of the messages and tags in a story. */
		brief: {
			'no answer': 'Anyone?',
			term: 'New term',
			log: 'My log',
			entry: 'Stores',
			heartbeat: 'I lead',
			'vote?': 'Vote?'
		} as Partial<Record<ArrowKind, string>>,
		briefTags: { 'stepped down': 'Resigns', 'no majority': 'Too few', 'new manager': 'Joined' } as Partial<
			Record<TagKind, string>
		>,
		anyone: 'Are you there?'
	},
	logRule: 'The thick line marks the last committed entry.',
	logBehind: (name: string, entries: number, knows: boolean): string =>
		`${name} is missing the last ${entries === 1 ? 'entry' : `${entries} entries`}${knows ? '' : " but can't know that"}.`,
	/** Heads the entry of the latest change, longest first. */
	logChange: (index: number): string[] => [`${index}: new entry`, `${index}: new`, 'new'],
	logOlder: 'Older entries',
	logNewer: 'Newer entries',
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
	tolerate({ of, needed, reachable, tolerates, holds }: Quorum): string {
		if (of === 1 && holds) return 'If you lose the only manager, you lose the swarm';
		if (!holds) return `${count(needed - reachable, 'manager')} must come back`;
		if (tolerates === 0) return `With ${of} managers, you can't lose any`;
		if (reachable === of) return `With ${of} managers, you can lose ${tolerates}`;
		const more = reachable - needed;
		return more === 0 ? "You can't lose another one" : `You can lose ${more} more`;
	},
	sideSentence(side: Side, hasLeader: boolean, isAsked: boolean): string {
		const who = `Side ${side.letter} (${list(side.machines)})`;
		if (isAsked) return `${who} has ${count(side.running, 'running manager')}`;
		if (side.isMajority && !hasLeader)
			return `${who} has the majority, but can't change the swarm until it has elected a leader`;
		if (side.isMajority) return `${who} has the majority, so it can still change the swarm`;
		if (side.hasOtherSwarm) return `${who} has a swarm of its own, with its own leader`;
		return side.managers.length === 0
			? `${who} has no managers. Its tasks keep running, but nobody can manage them`
			: `${who} is in the minority. Its tasks keep running, but it can't change the swarm`;
	},
	/** Each list has alternatives, longest first. */
	disk: {
		heading: ["What's on each disk, and what a thief could read", 'A stolen disk'],
		table: { caption: 'If a disk is stolen', head: ['Machine', 'On the disk', 'Result'] },
		content: {
			open: ['Encrypted log, with its key beside it', 'Log and its key'],
			locked: ['Encrypted log, with an encrypted key', 'Encrypted key'],
			worker: ["No copy of Raft's log", 'No log']
		},
		loss({ kind, secrets }: Disk): string[] {
			if (kind === 'locked')
				return ["A thief can't read it without the unlock key", 'Needs the unlock key', 'Unreadable'];
			if (kind === 'worker') return ["A thief finds none of the swarm's secrets", 'No secrets'];
			if (secrets.length === 0) return ['A thief reads the whole log', 'Readable'];
			const named = list(secrets);
			return [`A thief reads the log, including ${named}`, `A thief reads ${named}`, `Leaks ${named}`, 'Readable'];
		}
	},
	belief: {
		head(belief: ManagerSummary): string {
			if (belief.role === 'stopped') return 'is down';
			if (belief.role === 'leader') return `thinks it's the leader in term ${belief.term}`;
			return belief.leader === ''
				? `thinks there's no leader in term ${belief.term}`
				: `thinks ${belief.leader} is the leader in term ${belief.term}`;
		},
		heading: ['What each manager believes', 'Beliefs'],
		leader({ role, leader }: ManagerSummary): string[] {
			if (role === 'leader') return ["I'm the leader", 'I lead'];
			return leader === '' ? ["There's no leader", 'no leader'] : [`${leader} is the leader`, `${leader} leads`];
		},
		nodes({ readyNodes, otherNodes }: ManagerSummary): string[] {
			const others = otherNodes.map(({ name, state }) => `${name} ${state}`);
			return [[`${count(readyNodes, 'node')} Ready`, ...others].join(', '), `${readyNodes} Ready`];
		},
		service: ({ name, running, wanted }: ManagerSummary['services'][number]): string[] => [
			`${name}: ${running} of ${wanted} running`,
			`${name} ${running}/${wanted}`
		],
		change({ kind, to, have, needed }: ManagerSummary['can']): string[] {
			if (kind === 'leads') return ['Can make changes', 'can change'];
			if (kind === 'passes') return [`Can make changes through ${to}`, 'can change'];
			return [
				`Can't make changes: ${kind === 'alone' ? `reaches ${have}, needs ${needed}` : 'no leader'}`,
				'no changes'
			];
		}
	},
	/** Summarises the Raft diagram in a few sentences. */
	sentence(view: RaftViewModel, isAsked = false): string {
		const { quorum, leader, term, seenBy, managers } = view;
		if (managers.length === 0 && view.hadManagers) return `There are no managers. ${raft.gone}`;
		if (managers.length === 0) return 'There are no managers. Run docker swarm init to create the first one.';
		const leads = isStranded(view) ? "thinks it's" : 'is';
		const who = leader === '' ? "there's no leader at the moment" : `${leader} ${leads} the leader in term ${term}`;
		const first =
			seenBy !== ''
				? `As far as ${seenBy} knows, ${who}.`
				: leader === ''
					? "There's no leader at the moment."
					: `${who}.`;
		if (view.partition) {
			const sides = view.partition.sides
				.map((side, i) => `${raft.sideSentence(side, isLed(view, i), isAsked)}.`)
				.join(' ');
			return `${first} The network is split ${view.partition.sides.length === 2 ? 'in two' : `into ${view.partition.sides.length} parts`}. ${sides}`;
		}
		const lost = managers.filter(({ reachable }) => !reachable).map(({ machine }) => machine);
		if (isAsked)
			return `${first} The swarm has ${count(quorum.of, 'manager')}${lost.length > 0 ? `, and ${list(lost)} can't be reached` : ''}.`;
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
		timers: 'Election timers',
		timerHead: ['Manager', 'Timer'],
		exchange: 'Latest exchange',
		exchangeHead: ['Manager', 'What happened'],
		messages: 'Messages on their way',
		messageHead: ['From', 'To', 'Message', 'Details'],
		entries: 'Log',
		entryHead: ['Index', 'Term', 'Entry'],
		entry: { committed: 'committed', open: 'not committed yet', overwritten: 'overwritten' }
	}
};
