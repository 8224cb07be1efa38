// Follows the managers' latest elections and changes, so that the Raft diagram can keep showing them.
import type { ClusterView, SeenEvent } from '../cluster.ts';

/** What a manager made of a request for its vote. All but 'yes' are refusals. */
export type Answer = 'yes' | 'voted' | 'newer log' | 'has leader' | 'later term' | 'no';

/** One manager's part in an exchange. */
export interface Part {
	/** When the request reaches the manager. Undefined if it wasn't sent, or was lost. */
	arrivesAt?: number;
	/** For a change, 'yes' means that the manager has stored it. */
	answer?: Answer;
	isAnswerLost?: true;
}

interface Talk {
	/** The candidate or the leader. */
	machine: string;
	term: number;
	/** When the exchange began. */
	at: number;
	/** The event that began the exchange, or decided it. */
	seq: number;
	/** The other managers' parts, by name. */
	parts: Record<string, Part>;
}

export interface Election extends Talk {
	type: 'election';
	/** How long the candidate had waited for a leader. Undefined if it didn't wait for its timer. */
	waitedMs: number | undefined;
	granted: number;
	isWon: boolean;
}

export interface Change extends Talk {
	type: 'change';
	/** The machine that got the command, or that wants to join. */
	origin: string;
	/** The command, or '' if the swarm changes its members by itself. */
	line: string;
	index: number;
	label: string;
	isCommitted: boolean;
}

/** A question that a follower has passed to the leader. */
export interface Read extends Talk {
	type: 'read';
	origin: string;
	line: string;
}

export type Exchange = Election | Change | Read;

export interface Exchanges {
	/** The latest exchange of each manager that has begun one. */
	latest: Map<string, Exchange>;
	/** The last request to change something. `seq` is the event that the leader's entry will have as its cause. */
	request: { seq: number; origin: string; line: string } | undefined;
}

export const noExchanges = (): Exchanges => ({ latest: new Map(), request: undefined });

/** A read only replaces an election or a change of the same lesson step after this many virtual ms. */
const KEPT_MS = 30_000;
const READ = /^(?:get|list) (?!container)/;
/** Requests that only change their own machine. What the leader notes afterwards is its own bookkeeping. */
const LOCAL = /\/swarm\/(?:leave|unlock)\b/;
const MEMBERSHIP = /^(?:join|leave) (\S+)$/;

/** Raft's reasons for refusing a vote or ignoring the request, by their beginning. */
const REFUSALS: Readonly<Record<string, Answer>> = {
	'already voted': 'voted',
	'own log is newer': 'newer log',
	'lease is not expired': 'has leader',
	'lower term': 'later term'
};
const refusalOf = (why: string): Answer | undefined =>
	Object.entries(REFUSALS).find(([start]) => why.startsWith(start))?.[1];

/** @param view the cluster before the event */
export function reduceExchanges(exchanges: Exchanges, event: SeenEvent, view: ClusterView): void {
	const { latest } = exchanges;
	const electionOf = (name: string): Election | undefined => {
		const exchange = latest.get(name);
		return exchange?.type === 'election' ? exchange : undefined;
	};
	const start = { at: event.t, seq: event.seq };
	switch (event.type) {
		case 'raft.role': {
			const { where: machine, term } = event;
			const election = electionOf(machine);
			if (event.role === 'leader' && election?.term === term) Object.assign(election, { isWon: true, seq: event.seq });
			if (event.role !== 'candidate') return;
			const waitedMs = event.why === 'election timeout' ? (view.rafts.get(machine)?.timerMs ?? 0) : undefined;
			latest.set(machine, { type: 'election', machine, term, ...start, parts: {}, waitedMs, granted: 1, isWon: false });
			return;
		}
		case 'raft.votes': {
			const election = electionOf(event.where);
			if (election?.term === event.term) election.granted = event.granted;
			return;
		}
		case 'raft.vote': {
			const election = electionOf(event.candidate);
			if (election?.term === event.term && event.where !== event.candidate)
				partOf(election, event.where).answer = event.granted ? 'yes' : (refusalOf(event.why) ?? 'no');
			return;
		}
		case 'raft.ignored': {
			const [election, answer] = [electionOf(event.from), refusalOf(event.why)];
			// Raft sends no reply to a request that it ignores.
			if (election && answer && event.what === 'MsgVote')
				Object.assign(partOf(election, event.where), { answer, isAnswerLost: true });
			return;
		}
		case 'api.request':
			if (event.method !== 'GET' && event.method !== 'HEAD' && !LOCAL.test(event.path))
				exchanges.request = { seq: event.seq, origin: event.where, line: lineOf(event, view) };
			return;
		case 'net.send':
			return noteSend(exchanges, event, view);
		case 'net.drop': {
			const [asking, asked] = [latest.get(event.from), latest.get(event.to)];
			const isAnswer = event.what.startsWith('vote in');
			if (isAnswer && asked?.type === 'election') partOf(asked, event.from).isAnswerLost = true;
			else if (asking && event.kind === kindOf(asking)) delete asking.parts[event.to]?.arrivesAt;
			return;
		}
		case 'raft.append':
			return noteAppend(exchanges, event, view);
		case 'raft.commit': {
			const change = latest.get(event.where);
			const isLeading = view.rafts.get(event.where)?.term === change?.term;
			if (change?.type === 'change' && isLeading && event.index >= change.index) change.isCommitted = true;
			return;
		}
		default:
	}
}

const partOf = ({ parts }: Exchange, name: string): Part => (parts[name] ??= {});
const kindOf = ({ type }: Exchange): string => (type === 'election' ? 'V' : 'A');

/** Returns the running command that has led to an event. */
function lineOf({ cause }: SeenEvent, { commands }: ClusterView): string {
	const recent = commands.slice(-20);
	return (recent.find(({ seq }) => seq === cause) ?? recent.findLast(({ code }) => code === undefined))?.line ?? '';
}

function noteSend(exchanges: Exchanges, event: Extract<SeenEvent, { type: 'net.send' }>, view: ClusterView): void {
	const { from, to, kind, reply, t, seq } = event;
	if (reply) return;
	const { latest, request } = exchanges;
	const own = latest.get(from);
	if (own && kind === kindOf(own)) partOf(own, to).arrivesAt ??= t + event.latencyMs;
	if (kind !== 'C') return;
	if (!READ.test(event.what)) {
		// An update looks the service up first, so only a message that isn't a read carries the change.
		if (event.cause === request?.seq) request.seq = seq;
		return;
	}
	const [before, line] = [latest.get(to), lineOf(event, view)];
	// A manager that was alone had no exchange with anybody.
	const isRecent =
		before &&
		Object.keys(before.parts).length > 0 &&
		before.seq > Math.max(view.step.seq, view.lastFaultSeq) &&
		t - before.at < KEPT_MS;
	// A command that has changed something goes on to ask how far that has got.
	const isKept = before?.type !== 'read' && (isRecent || (before?.type === 'change' && before.line === line));
	if (line !== '' && !isKept)
		latest.set(to, {
			type: 'read',
			machine: to,
			origin: from,
			line,
			term: view.rafts.get(to)?.term ?? 0,
			at: t,
			seq,
			parts: {}
		});
}

function noteAppend(
	{ latest, request }: Exchanges,
	event: Extract<SeenEvent, { type: 'raft.append' }>,
	view: ClusterView
): void {
	const { where, entries, t, seq } = event;
	for (const change of latest.values())
		if (change.type === 'change' && change.machine !== where)
			if (entries.some(({ index, term }) => index === change.index && term === change.term))
				partOf(change, where).answer = 'yes';
	const [entry] = entries;
	if (!entry || view.rafts.get(where)?.role !== 'leader') return;
	// A swarm that was there before the first command has nothing to tell about its members.
	const member = view.commands.length > 0 ? MEMBERSHIP.exec(entry.label)?.[1] : undefined;
	const asked = member ? { origin: member, line: '' } : event.cause === request?.seq ? request : undefined;
	if (!asked || (!member && asked.line === '')) return;
	const { origin, line } = asked;
	latest.set(where, {
		type: 'change',
		machine: where,
		origin,
		line,
		...entry,
		at: t,
		seq,
		parts: {},
		isCommitted: false
	});
}
