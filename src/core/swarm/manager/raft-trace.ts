import type { RaftTrace } from '../../raft/trace.ts';
import type { Sim } from '../../sim/sim.ts';
import type { RaftCauses } from './raft-causes.ts';

/** The part of RaftHost that is needed to convert Raft events to trace events. */
interface Teller {
	readonly sim: Sim;
	readonly name: string;
	readonly isRaftLeader: boolean;
	readonly causes: RaftCauses;
	readonly term: number;
	/** Returns the milliseconds until the given number of ticks will have elapsed. */
	untilTick(ticks: number): number;
	machineOf(raftId: string): string;
	labelAt(index: number): string;
}

/** Emits the trace event for a Raft event, replacing Raft IDs with machine names. */
export function traceRaft(event: RaftTrace, teller: Teller): void {
	const { sim, name: where } = teller;
	const { trace } = sim;
	switch (event.type) {
		case 'role': {
			const leader = event.leader === undefined ? '' : teller.machineOf(event.leader);
			const change = { role: event.role, term: event.term, leader, why: event.why };
			const around = trace.cause;
			trace.cause = teller.causes.of(change);
			teller.causes.note(change, trace.emit({ type: 'raft.role', where, ...change }));
			// Becoming a follower triggers no messages, so restore the previous trace cause.
			if (event.role === 'follower') trace.cause = around;
			return;
		}
		case 'timer':
			// A leader has no election timer. Raft reuses the counter for quorum checks.
			if (teller.isRaftLeader) return;
			trace.emit({
				type: 'raft.timer',
				where,
				timeoutMs: teller.untilTick(event.randomizedElectionTimeout - event.electionElapsed)
			});
			return;
		case 'vote':
			trace.emit({
				type: 'raft.vote',
				where,
				candidate: teller.machineOf(event.candidate),
				term: event.term,
				granted: event.granted,
				why: withMachines(event.why, teller)
			});
			return;
		case 'votes':
			trace.emit({
				type: 'raft.votes',
				where,
				term: teller.term,
				granted: event.granted,
				rejected: event.rejected,
				needed: event.needed
			});
			return;
		case 'append': {
			const entries = event.entries.map(({ index, term }) => ({ index, term, label: teller.labelAt(index) }));
			trace.emit({ type: 'raft.append', where, entries });
			return;
		}
		case 'truncate':
			trace.emit({ type: 'raft.truncate', where, fromIndex: event.fromIndex });
			return;
		case 'commit':
			trace.emit({ type: 'raft.commit', where, index: event.index });
			return;
		case 'ignored':
			if (event.message.from === event.message.to) return;
			trace.emit({
				type: 'raft.ignored',
				where,
				from: teller.machineOf(event.message.from),
				what: event.message.type,
				why: event.why
			});
			return;
		case 'restore':
		case 'config':
			// RaftHost emits the membership and snapshot events itself.
			return;
	}
}

/** Replaces the Raft IDs in a message with machine names. They're the only long numbers in these messages. */
function withMachines(why: string, teller: Teller): string {
	return why.replace(/\d{8,}/g, (id) => teller.machineOf(id) || id);
}
