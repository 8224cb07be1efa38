// Puts an exchange between managers into words, from left to right. The Raft diagram draws it, and its text version lists it.
import { isLost, type Moment } from '../../core/view/moments/story.ts';
import type { RaftViewModel } from '../../core/view/raft/raft.ts';
import type { Change, Election, Exchange, Part, Read } from '../../core/view/reducers/exchanges.ts';
import { commandText } from '../../core/view/text/trace-texts.ts';
import type { ClusterTexts } from '../en/cluster.ts';

/** The stages of an exchange: its cause, the request, the answers and the result. */
export type Column = 0 | 1 | 2 | 3;

export interface Spot {
	machine: string;
	column: Column;
}

/** What one manager says or does. */
export interface Line extends Spot {
	/** Alternatives, longest first. */
	wordings: readonly string[];
	look: 'plain' | 'pending' | 'yes' | 'no' | 'won' | 'failed';
}

export interface Message {
	from: Spot;
	to: Spot;
	look: 'plain' | 'yes' | 'no' | 'lost';
}

export interface Script {
	/** Stays the same while the exchange goes on. */
	key: string;
	/** The trace event that explains the exchange. */
	seq: number | undefined;
	/** The candidate or the leader. */
	machine?: string;
	/** When the exchange began. Undefined for a moment of a story. */
	at: number | undefined;
	/** Alternative headings, longest first. */
	titles: readonly string[];
	lines: Line[];
	messages: Message[];
}

/** A manager has written to its disk and answered within this many virtual ms. */
const ANSWER_MS = 10;

const LOST: Part = { arrivesAt: -Infinity };

const isPending = ({ arrivesAt, answer }: Part, { at }: Exchange, now: number): boolean =>
	!answer && now < (arrivesAt ?? at) + ANSWER_MS;

/** Returns the latest exchange on each side of the network. */
export const scriptsOf = (view: RaftViewModel, now: number, texts: ClusterTexts): Script[] =>
	view.exchanges.map((exchange) => scriptOf(exchange, view, now, texts));

function scriptOf(exchange: Exchange, view: RaftViewModel, now: number, texts: ClusterTexts): Script {
	const { type, machine, term, at, seq } = exchange;
	const script: Script = {
		key: `${type} ${machine} ${term} ${at}`,
		seq,
		machine,
		at,
		titles: [],
		lines: [],
		messages: []
	};
	if (type === 'election') addElection(script, exchange, view, now, texts);
	else addRequest(script, exchange, textsAt(exchange.at, view, texts));
	if (type === 'change') addChange(script, exchange, view, now, texts);
	return script;
}

function peersOf({ managers }: RaftViewModel, { machine, parts }: Exchange): [string, Part][] {
	const side = managers.find((one) => one.machine === machine)?.side;
	return managers
		.filter((peer) => peer.machine !== machine)
		.map((peer) => {
			const part = parts[peer.machine] ?? {};
			// A request to a stopped manager or across a split is lost, even if the trace hasn't dropped it yet.
			const canArrive = peer.side === side && peer.role !== 'stopped';
			return [peer.machine, canArrive || part.answer ? part : LOST];
		});
}

function addElection(
	script: Script,
	election: Election,
	view: RaftViewModel,
	now: number,
	{ raft }: ClusterTexts
): void {
	const { machine, waitedMs, granted, isWon } = election;
	const { lines, messages } = script;
	const t = raft.exchange;
	const [cause, asking, result] = ([0, 1, 3] as const).map((column) => ({ machine, column })) as [Spot, Spot, Spot];
	const peers = peersOf(view, election);
	script.titles = t.election(election.term);
	if (waitedMs !== undefined) {
		lines.push({ ...cause, wordings: t.timeout(Math.round(waitedMs / 1000)), look: 'no' });
		messages.push({ from: cause, to: asking, look: 'plain' });
	}
	lines.push({ ...asking, wordings: peers.length > 0 ? t.ask : t.alone, look: 'plain' });
	if (peers.length === 0) messages.push({ from: asking, to: result, look: 'yes' });
	let [isOpen, promised] = [false, 1];
	for (const [peer, part] of peers) {
		const to: Spot = { machine: peer, column: 2 };
		const { answer, isAnswerLost } = part;
		const isOnItsWay = isPending(part, election, now);
		isOpen ||= isOnItsWay;
		messages.push({ from: asking, to, look: answer || isOnItsWay ? 'plain' : 'lost' });
		if (!answer) continue;
		const look = answer === 'yes' ? 'yes' : 'no';
		lines.push({ ...to, wordings: t.answers[answer], look });
		if (answer === 'yes' || !isAnswerLost) messages.push({ from: to, to: result, look: isAnswerLost ? 'lost' : look });
		if (answer === 'yes' && !isAnswerLost) promised++;
	}
	const { needed } = view.quorum;
	if (isWon) lines.push({ ...result, wordings: t.won(promised), look: 'won' });
	else if (granted >= needed) lines.push({ ...result, wordings: t.majority(promised), look: 'yes' });
	else if (isOpen || promised >= needed)
		lines.push({ ...result, wordings: t.counting(granted, needed), look: 'pending' });
	else lines.push({ ...result, wordings: t.failed(granted, needed), look: 'failed' });
}

/** Returns texts that don't say "your command" about one that came with a shared session. */
function textsAt(t: number, { ownSince = 0 }: RaftViewModel, texts: ClusterTexts): ClusterTexts {
	if (t >= ownSince) return texts;
	const { raft, bySomebody } = texts;
	const { command, passed } = raft.exchange;
	const exchange = { ...raft.exchange, command: command.map(bySomebody), passed: passed.map(bySomebody) };
	return { ...texts, raft: { ...raft, exchange } };
}

/** Adds the command, and its way to the leader. */
function addRequest(script: Script, exchange: Change | Read, { raft }: ClusterTexts): void {
	const { machine, origin, line } = exchange;
	const t = raft.exchange;
	const from: Spot = { machine: origin, column: 0 };
	const to: Spot = { machine, column: 1 };
	const isJoin = exchange.type === 'change' && line === '' && exchange.label.startsWith('join');
	const [, verb = '', name = ''] = /^(\w+)(?:[ =](\S+))?$/.exec(exchange.type === 'change' ? exchange.label : '') ?? [];
	const what = line === '' ? t.members(origin, isJoin) : t.changes(name)[verb];
	script.titles = what ? [t.change(what), what] : commandTitles(line);
	if (line !== '' || isJoin) {
		const wordings = isJoin ? t.join : origin === machine ? t.command : t.passed;
		script.lines.push({ ...from, wordings, look: 'plain' });
		script.messages.push({ from, to, look: 'plain' });
	}
	script.lines.push({ ...to, wordings: exchange.type === 'read' ? t.read : t.store, look: 'plain' });
}

function commandTitles(line: string): string[] {
	const words = commandText(line).split(' ');
	return [words.length, 5, 4, 3].map(
		(count) => `$ ${words.slice(0, count).join(' ')}${count < words.length ? ' …' : ''}`
	);
}

function addChange(
	{ lines, messages }: Script,
	change: Change,
	view: RaftViewModel,
	now: number,
	{ raft }: ClusterTexts
): void {
	const { machine, isCommitted } = change;
	const t = raft.exchange;
	const [from, result]: [Spot, Spot] = [
		{ machine, column: 1 },
		{ machine, column: 3 }
	];
	const peers = peersOf(view, change);
	if (peers.length === 0) messages.push({ from, to: result, look: 'yes' });
	let [isOpen, have] = [false, 1];
	for (const [peer, part] of peers) {
		const to: Spot = { machine: peer, column: 2 };
		const isOnItsWay = isPending(part, change, now);
		isOpen ||= isOnItsWay;
		messages.push({ from, to, look: part.answer || isOnItsWay ? 'plain' : 'lost' });
		if (isOnItsWay) lines.push({ ...to, wordings: t.onItsWay, look: 'pending' });
		if (!part.answer) continue;
		have++;
		lines.push({ ...to, wordings: t.has, look: 'yes' });
		messages.push({ from: to, to: result, look: 'yes' });
	}
	const { needed } = view.quorum;
	if (isCommitted) lines.push({ ...result, wordings: t.counts(have, needed), look: 'won' });
	else if (have >= needed) lines.push({ ...result, wordings: t.unconfirmed, look: 'pending' });
	else if (isOpen) lines.push({ ...result, wordings: t.soFar(have, needed), look: 'pending' });
	else lines.push({ ...result, wordings: t.short(have, needed), look: 'failed' });
}

/** Returns what one moment of a story shows. It's the exchange as far as it has got, or else the moment's own messages. */
export function scriptOfMoment(moment: Moment, view: RaftViewModel, texts: ClusterTexts): Script {
	const { statement, at, arrows = [] } = moment;
	const actor =
		'candidate' in statement ? statement.candidate : 'leader' in statement ? statement.leader : moment.machines?.[0];
	const type = {
		asked: 'election',
		voted: 'election',
		elected: 'election',
		'failed round': 'election',
		stored: 'change'
	}[statement.is as string];
	const exchange = view.exchanges.find((one) => one.type === type && one.machine === actor);
	if (!exchange) return ownScript(moment, textsAt(at.t, view, texts));
	// The moment knows which requests will be lost, although they may not have been sent yet.
	const parts = { ...exchange.parts };
	for (const arrow of arrows) {
		if (isLost(arrow)) parts[arrow.to] = LOST;
		else if (arrow.kind === 'vote?') parts[arrow.to] = { arrivesAt: Infinity };
	}
	const script = { ...scriptOf({ ...exchange, parts }, view, at.t, texts), at: undefined };
	if (statement.is === 'asked') script.lines = script.lines.filter(({ column }) => column < 2);
	if (statement.is === 'elected')
		for (const line of script.lines)
			if (statement.followers.includes(line.machine)) line.wordings = texts.raft.exchange.follows(exchange.machine);
	return script;
}

const withBrief = (text: string, brief = text): string[] => [text, text, brief];

function ownScript({ statement, arrows = [], machines = [], tag, isRepair, at }: Moment, texts: ClusterTexts): Script {
	const { moments, raft } = texts;
	const event = 'event' in statement ? statement.event : undefined;
	const titles = isRepair ? [raft.exchange.repaired] : event?.type === 'command' ? commandTitles(event.line) : [];
	const script: Script = {
		key: `${statement.is} ${at.seq}`,
		seq: undefined,
		at: undefined,
		titles,
		lines: [],
		messages: []
	};
	const add = (line: Line): void => {
		if (!script.lines.some(({ machine, column }) => machine === line.machine && column === line.column))
			script.lines.push(line);
	};
	const [subject] = machines;
	for (const arrow of arrows) {
		const isCommand = arrow.kind === 'command';
		const from: Spot = { machine: arrow.from, column: isCommand ? 0 : 1 };
		const to: Spot = { machine: arrow.to, column: isCommand ? 1 : 2 };
		// A missing heartbeat is what the timer says.
		if (arrow.kind === 'no heartbeat') continue;
		const text = arrow.kind === 'no answer' ? raft.exchange.anyone : moments.arrows[arrow.kind];
		const wordings = isCommand ? raft.exchange.passed : withBrief(text, raft.exchange.brief[arrow.kind]);
		add({ ...from, wordings, look: 'plain' });
		script.messages.push({ from, to, look: isLost(arrow) ? 'lost' : 'plain' });
	}
	// A request for votes already says what its tag would.
	if (tag && subject && !(tag === 'asking' && script.lines.length > 0)) {
		const isSender = arrows.some(({ from, kind }) => from === subject && kind !== 'no heartbeat');
		const isBad = ['timer', 'no majority', 'stepped down', 'lost', 'was leader'].includes(tag);
		const column = isSender ? 3 : arrows.some(({ to, kind }) => to === subject && kind !== 'no heartbeat') ? 2 : 0;
		const wordings =
			tag === 'timer' ? raft.exchange.timeout() : withBrief(moments.tags[tag], raft.exchange.briefTags[tag]);
		for (const machine of tag === 'new manager' ? machines : [subject])
			add({ machine, column, wordings, look: isBad ? 'no' : 'plain' });
	}
	return script;
}
