// The story of a Raft election: the timer runs out, the votes, and the new leader.
import type { ClusterView } from '../cluster.ts';
import type { Consequences } from './consequences.ts';
import { unique, type Arrow, type ArrowKind, type EventOf, type Moment, type Story } from './story.ts';

type Campaign = EventOf<'raft.role'>;

/** One manager's attempt to become the leader of one term. */
interface Round {
	campaign: Campaign;
	/** The candidate's counts of its votes, starting with its own. */
	counts: EventOf<'raft.votes'>[];
	/** The other managers. */
	peers: string[];
	/** The peers whose request was lost, or wasn't even sent because the connection was down. */
	unreached: string[];
	answers: EventOf<'net.send'>[];
}

/** A manager that follows a new leader within this many virtual ms took part in the election. */
export const FOLLOW_MS = 1000;

/** Returns the story of the election that the current leader has won, if the action led to it. */
export function wonElection(found: Consequences, view: ClusterView): Story | undefined {
	const won = found.of('raft.role').findLast(({ role }) => role === 'leader');
	if (!won || view.leader()?.machine !== won.where || view.leader()?.term !== won.term) return undefined;
	const campaigns = campaignsOf(found).filter(({ seq }) => seq < won.seq);
	const campaign = campaigns.findLast(({ where, term }) => where === won.where && term === won.term);
	const round = campaign && roundOf(campaign, found, view);
	const count = round?.counts.findLast(({ seq }) => seq < won.seq);
	if (!round || !count || count.needed === 1) return undefined;

	const candidate = won.where;
	const voters = round.answers.filter(({ reply, seq }) => reply === '+' && seq < count.seq).slice(0, count.needed - 1);
	const followers = found
		.of('raft.role')
		.filter(
			({ role, leader, term, t }) =>
				role === 'follower' && leader === candidate && term === won.term && t - won.t < FOLLOW_MS
		);
	const first = roundOf(campaigns[0]!, found, view);
	// An earlier round only counts as failed if it didn't produce a leader either.
	const hasFailed =
		first.campaign.term < won.term &&
		!found.of('raft.role').some(({ role, seq }) => role === 'leader' && seq < won.seq);
	const moments: Moment[] = [
		actionMoment(found),
		...(hasFailed && first.counts.length > 0 ? [failedMoment(first, true, round.campaign.seq)] : []),
		...askingMoments(round, found),
		{
			at: count,
			diagram: 'raft',
			statement: { is: 'voted', candidate, voters: voters.map(({ from }) => from), needed: count.needed },
			machines: [candidate],
			arrows: voters.map(({ from }) => ({ kind: 'yes', from, to: candidate }))
		},
		{
			at: followers.at(-1) ?? won,
			diagram: 'raft',
			statement: { is: 'elected', event: won, followers: unique(followers.map(({ where }) => where)) },
			machines: [candidate],
			arrows: unique(followers.map(({ where }) => where)).map((to) => ({ kind: 'heartbeat', from: candidate, to }))
		}
	];
	return { kind: 'election', result: { is: 'event', event: won }, moments };
}

/** Returns the story of the last round that ended without a majority, unless its candidate has a leader by now. */
export function failedElection(found: Consequences, view: ClusterView): Story | undefined {
	const campaigns = campaignsOf(found);
	for (const campaign of campaigns.slice(-3).reverse()) {
		const round = roundOf(campaign, found, view);
		const count = round.counts.at(-1);
		if (!count || count.granted >= count.needed || view.rafts.get(campaign.where)?.leader !== '') continue;
		const isAnswered = round.unreached.length + round.answers.length >= round.peers.length;
		const isOver = campaigns.some(({ where, seq }) => where === campaign.where && seq > campaign.seq);
		if (!isAnswered && !isOver) continue;
		const failed = failedMoment(round, false, Infinity);
		const moments = [actionMoment(found), ...askingMoments(round, found), failed];
		return { kind: 'election', result: failed.statement, moments };
	}
	return undefined;
}

const campaignsOf = (found: Consequences): Campaign[] =>
	found.of('raft.role').filter(({ role }) => role === 'candidate');

function roundOf(campaign: Campaign, found: Consequences, view: ClusterView): Round {
	const { where, term, seq } = campaign;
	const votes = found.of('net.send').filter(({ kind }) => kind === 'V');
	const requests = votes.filter(({ cause, reply }) => cause === seq && !reply);
	const isAboutRequest = ({ cause }: { cause: number }): boolean => requests.some((request) => request.seq === cause);
	const voters = view.rafts.get(where)?.voters ?? [];
	const peers = unique([...voters, ...requests.map(({ to }) => to)]).filter((name) => name !== where);
	const arrived = requests.filter(({ id }) => !found.of('net.drop').some((drop) => drop.id === id));
	return {
		campaign,
		counts: found.of('raft.votes').filter((count) => count.where === where && count.term === term),
		peers: peers.sort(),
		unreached: peers.filter((name) => !arrived.some(({ to }) => to === name)),
		answers: votes.filter((answer) => answer.reply && isAboutRequest(answer))
	};
}

/** Returns the manager that was the leader when the action happened, if any. */
function leaderBefore({ log, action }: Consequences): string | undefined {
	const resigned = new Set<string>();
	for (let i = log.events.findLastIndex(({ seq }) => seq < action.seq); i >= 0; i--) {
		const event = log.events[i]!;
		if (event.type === 'raft.role' && event.role === 'leader')
			return resigned.has(event.where) ? undefined : event.where;
		if (event.type === 'raft.role' || event.type === 'raft.stop') resigned.add(event.where);
	}
	return undefined;
}

function actionMoment(found: Consequences): Moment {
	const { action: event, effect } = found;
	const leader = leaderBefore(found);
	return {
		at: effect,
		diagram: 'raft',
		statement: leader ? { is: 'under leader', event, leader } : { is: 'event', event },
		machines: effect.type === 'machine' ? [effect.where] : leader ? [leader] : []
	};
}

/** Returns the moments in which a manager becomes a candidate, and asks for votes. */
function askingMoments({ campaign, counts, peers, unreached }: Round, found: Consequences): Moment[] {
	const { where: candidate, term, why } = campaign;
	const leader = leaderBefore(found);
	const isTimeout = why === 'election timeout';
	return [
		{
			at: campaign,
			diagram: 'raft',
			statement: isTimeout ? { is: 'timeout', candidate, term } : { is: 'event', event: campaign },
			machines: [candidate],
			...(isTimeout && { tag: 'timer' }),
			arrows: isTimeout && leader && leader !== candidate ? [{ kind: 'no heartbeat', from: leader, to: candidate }] : []
		},
		{
			at: counts[0] ?? campaign,
			diagram: 'raft',
			statement: { is: 'asked', candidate, peers, unreached },
			machines: [candidate],
			arrows: peers.map((to) => ({ kind: unreached.includes(to) ? 'no answer' : 'vote?', from: candidate, to }))
		}
	];
}

/** @param before the sequence number of the next moment, after which the round's answers no longer count */
function failedMoment({ campaign, counts, peers, answers }: Round, isFirst: boolean, before: number): Moment {
	const candidate = campaign.where;
	const count = counts.findLast(({ seq }) => seq < before) ?? counts[0]!;
	const arrows = peers.map((to): Arrow => {
		const answer = answers.find(({ from, seq }) => from === to && seq < count.seq);
		const kind: ArrowKind = !answer ? 'no answer' : answer.reply === '+' ? 'yes' : 'no';
		return answer ? { kind, from: to, to: candidate } : { kind, from: candidate, to };
	});
	const { granted, needed } = count;
	const statement = { is: 'failed round', candidate, granted, needed, isFirst } as const;
	return { at: count, diagram: 'raft', statement, machines: [candidate], arrows };
}
