// The moments that the stories of elections and of the quorum have in common.
import type { SeenEvent } from '../cluster.ts';
import type { Consequences, EventSource } from './consequences.ts';
import { FOLLOW_MS, after, peersAt, raftBefore, type RoleChange, type Round } from './raft-past.ts';
import { justBefore, unique, type Arrow, type EventOf, type Moment, type TagKind } from './story.ts';

/** Returns the moment of the command or fault that changed the managers' situation. */
export function causeMoment({ action: event, effect, log }: Consequences): Moment {
	const { leader } = raftBefore(event, log);
	const changed =
		effect.type === 'machine' ? [effect.where] : effect.type === 'net.link' ? [effect.a, effect.b] : undefined;
	const typedOn = event.type === 'command' ? [event.where] : [];
	const tag = tagOfEffect(effect, leader);
	const isRepair =
		effect.type === 'net.heal' || (effect.type === 'net.link' && !effect.isCut && effect.delayMs + effect.loss === 0);
	return {
		at: effect,
		diagram: 'raft',
		statement: leader ? { is: 'under leader', event, leader } : { is: 'event', event },
		machines: unique([...(changed ?? typedOn), ...(leader ? [leader] : [])]),
		...(tag && { tag }),
		...(isRepair && { isRepair })
	};
}

function tagOfEffect(effect: SeenEvent, leader: string | undefined): TagKind | undefined {
	if (effect.type !== 'machine') return effect.type === 'command' ? 'command' : undefined;
	if (effect.power === 'on' && !effect.paused && effect.daemon !== 'down') return 'back';
	if (effect.where === leader) return 'was leader';
	return effect.power === 'on' && effect.daemon === 'down' ? undefined : 'lost';
}

/** Returns the moments in which a leader finds out that it can't go on, and steps down. */
export function resignationMoments(change: RoleChange, log: EventSource): Moment[] {
	const leader = change.where;
	const resigned = { at: change, diagram: 'raft', machines: [leader], tag: 'stepped down' } satisfies Partial<Moment>;
	if (change.why === 'higher term') {
		const cause = log.find(change.cause);
		const from = cause?.type === 'raft.role' && cause.where !== leader ? cause.where : undefined;
		const arrows: Arrow[] = from ? [{ kind: 'term', from, to: leader }] : [];
		return [{ ...resigned, statement: { is: 'overtaken', leader, from, term: change.term }, arrows }];
	}
	const { peers, silent } = peersAt(change, log);
	const [reached, needed] = [peers.length + 1 - silent.length, Math.floor((peers.length + 1) / 2) + 1];
	const arrows = silent.map((to): Arrow => ({ kind: 'no answer', from: leader, to }));
	const last: Moment = { ...resigned, statement: { is: 'event', event: change }, arrows };
	// On a network that only loses some messages, the connections stay open.
	if (reached >= needed) return [last];
	const statement = { is: 'unanswered', leader, silent, reached, needed } as const;
	return [{ at: justBefore(change), diagram: 'raft', statement, machines: [leader], tag: 'no majority', arrows }, last];
}

/** @param leader the leader whose heartbeats the manager was waiting for, if a fault has kept them away */
export function timeoutMoment({ campaign }: Round, leader: string | undefined): Moment {
	const { where: candidate, term, why } = campaign;
	const shown = { diagram: 'raft', machines: [candidate] } satisfies Partial<Moment>;
	if (why !== 'election timeout') return { ...shown, at: campaign, statement: { is: 'event', event: campaign } };
	return {
		...shown,
		at: justBefore(campaign),
		statement: { is: 'timeout', candidate, term },
		tag: 'timer',
		arrows: leader && leader !== candidate ? [{ kind: 'no heartbeat', from: leader, to: candidate }] : []
	};
}

export function askedMoment({ campaign, counts, peers, unreached }: Round): Moment {
	const candidate = campaign.where;
	return {
		at: counts[0] ?? campaign,
		diagram: 'raft',
		statement: { is: 'asked', candidate, peers, unreached },
		machines: [candidate],
		tag: 'asking',
		arrows: peers.map((to) => ({ kind: unreached.includes(to) ? 'no answer' : 'vote?', from: candidate, to }))
	};
}

/** Returns the moments in which the deciding votes arrive, and in which the others follow the new leader. */
export function victoryMoments(
	round: Round,
	count: EventOf<'raft.votes'>,
	won: RoleChange,
	log: EventSource
): Moment[] {
	const candidate = won.where;
	const voters = round.answers
		.filter(({ reply, seq }) => reply === '+' && seq < count.seq)
		.slice(0, count.needed - 1)
		.map(({ from }) => from)
		.sort();
	const following: RoleChange[] = [];
	for (const one of after(won, log)) {
		if (one.t - won.t >= FOLLOW_MS) break;
		if (one.type === 'raft.role' && one.role === 'follower' && one.leader === candidate) following.push(one);
	}
	const followers = unique(following.map(({ where }) => where)).sort();
	return [
		{
			at: count,
			diagram: 'raft',
			statement: { is: 'voted', candidate, voters, needed: count.needed },
			machines: [candidate],
			tag: 'majority',
			arrows: voters.map((from) => ({ kind: 'yes', from, to: candidate }))
		},
		{
			at: following.at(-1) ?? won,
			diagram: 'raft',
			statement: { is: 'elected', event: won, followers },
			machines: [candidate],
			arrows: followers.map((to) => ({ kind: 'heartbeat', from: candidate, to }))
		}
	];
}

export function hasFailed({ counts, isOver }: Round): boolean {
	const count = counts.at(-1);
	return isOver && count !== undefined && count.granted < count.needed;
}

/** @param before the sequence number of the next moment, after which the round's answers no longer count */
export function failedMoment(
	{ campaign, counts, peers, answers }: Round,
	which: 'first' | 'last' | 'before repair',
	before = Infinity
): Moment {
	const candidate = campaign.where;
	const count = counts.findLast(({ seq }) => seq < before) ?? counts[0]!;
	const arrows = peers.map((peer): Arrow => {
		const answer = answers.find(({ from, seq }) => from === peer && seq < count.seq);
		if (!answer) return { kind: 'no answer', from: candidate, to: peer };
		return { kind: answer.reply === '+' ? 'yes' : 'no', from: peer, to: candidate };
	});
	const { granted, needed } = count;
	const statement = { is: 'failed round', candidate, granted, needed, which } as const;
	return { at: count, diagram: 'raft', statement, machines: [candidate], tag: 'no majority', arrows };
}
