// Reads from the trace what the managers' situation was at an earlier time.
import type { SeenEvent } from '../cluster.ts';
import type { EventSource } from './consequences.ts';
import { unique, type EventOf } from './story.ts';

export type RoleChange = EventOf<'raft.role'>;

/** One manager's attempt to become the leader of one term. */
export interface Round {
	campaign: RoleChange;
	/** The candidate's counts of its votes, starting with its own. */
	counts: EventOf<'raft.votes'>[];
	/** The other managers. */
	peers: string[];
	/** The peers whose request was lost, or wasn't even sent because the connection was down. */
	unreached: string[];
	answers: EventOf<'net.send'>[];
	/** True if no more votes can arrive. */
	isOver: boolean;
}

/** The situation just before an event. */
interface RaftPast {
	/** The manager that was the leader, if any. */
	leader: string | undefined;
	/** The campaigns since the last election was won, newest first. At most `MAX_CAMPAIGNS`. */
	campaigns: RoleChange[];
}

/** A manager that follows a new leader within this many virtual ms took part in the election. */
export const FOLLOW_MS = 1000;
const MAX_CAMPAIGNS = 8;

/** Caches a look into the past, which can't change. It may read the whole trace, and stories are built on every redraw. */
function perEvent<Event extends SeenEvent, Result extends object>(
	read: (event: Event, log: EventSource) => Result
): (event: Event, log: EventSource) => Result {
	const results = new WeakMap<Event, Result>();
	return (event, log) => {
		const result = results.get(event) ?? read(event, log);
		results.set(event, result);
		return result;
	};
}

const indexOf = ({ seq }: SeenEvent, { events }: EventSource): number => events.findLastIndex((one) => one.seq <= seq);

/** Yields the events before `event`, newest first. */
function* before(event: SeenEvent, log: EventSource): Generator<SeenEvent> {
	for (let i = indexOf(event, log) - 1; i >= 0; i--) yield log.events[i]!;
}

/** Yields the events after `event`, oldest first. */
export function* after(event: SeenEvent, log: EventSource): Generator<SeenEvent> {
	for (let i = indexOf(event, log) + 1; i < log.events.length; i++) yield log.events[i]!;
}

export const raftBefore = perEvent((event: SeenEvent, log): RaftPast => {
	const resigned = new Set<string>();
	const isPaused = new Map<string, boolean>();
	const campaigns: RoleChange[] = [];
	for (const one of before(event, log)) {
		if (one.type === 'raft.role' && one.role === 'leader')
			return { leader: resigned.has(one.where) || isPaused.get(one.where) ? undefined : one.where, campaigns };
		if (one.type === 'raft.role' || one.type === 'raft.stop') resigned.add(one.where);
		if (one.type === 'raft.role' && one.role === 'candidate' && campaigns.length < MAX_CAMPAIGNS) campaigns.push(one);
		if (one.type !== 'machine') continue;
		if (one.power === 'off' || one.daemon === 'down') resigned.add(one.where);
		if (!isPaused.has(one.where)) isPaused.set(one.where, one.paused);
	}
	return { leader: undefined, campaigns };
});

/** Returns the managers that a manager knew of when its role changed, and those that it had lost contact with. */
export const peersAt = perEvent((change: RoleChange, log): { peers: string[]; silent: string[] } => {
	const isActive = new Map<string, boolean>();
	let voters: string[] | undefined;
	for (const one of before(change, log)) {
		if (one.type === 'raft.members' && one.where === change.where) voters ??= one.voters;
		if (one.type === 'raft.peer' && one.where === change.where && !isActive.has(one.peer))
			isActive.set(one.peer, one.active);
	}
	const peers = (voters ?? []).filter((name) => name !== change.where && name !== '').sort();
	return { peers, silent: peers.filter((name) => !isActive.get(name)) };
});

/** Returns the event in which the leader `where` gave up its role after `since`, if it has. */
export function resignation(where: string, since: SeenEvent, log: EventSource): RoleChange | undefined {
	for (const one of after(since, log))
		if (one.type === 'raft.role' && one.where === where)
			return ['quorum not active', 'higher term'].includes(one.why) ? one : undefined;
	return undefined;
}

/** A round is read from the whole trace, because an election that a repair decides may have another cause. */
export function roundOf(campaign: RoleChange, log: EventSource): Round {
	const { where, term, seq } = campaign;
	const counts: Round['counts'] = [];
	const votes: EventOf<'net.send'>[] = [];
	const dropped = new Set<number>();
	let endedAt = Infinity;
	for (const one of after(campaign, log)) {
		if (one.t > endedAt + FOLLOW_MS) break;
		if (one.type === 'raft.role' && one.where === where) endedAt = Math.min(endedAt, one.t);
		if (one.type === 'raft.votes' && one.where === where && one.term === term) counts.push(one);
		if (one.type === 'net.send' && one.kind === 'V') votes.push(one);
		if (one.type === 'net.drop') dropped.add(one.id);
	}
	const requests = votes.filter(({ cause, reply }) => cause === seq && !reply);
	const peers = unique([...peersAt(campaign, log).peers, ...requests.map(({ to }) => to)]).sort();
	const unreached = peers.filter((name) => !requests.some(({ to, id }) => to === name && !dropped.has(id)));
	const answers = votes.filter(({ reply, cause }) => reply && requests.some((request) => request.seq === cause));
	// An answer that's still on its way may decide the round.
	const { granted = 1, rejected = 0 } = counts.at(-1) ?? {};
	const arrivedOrLost = granted - 1 + rejected + answers.filter(({ id }) => dropped.has(id)).length;
	const isOver = endedAt < Infinity || unreached.length + arrivedOrLost >= peers.length;
	return { campaign, counts, peers, unreached, answers, isOver };
}
