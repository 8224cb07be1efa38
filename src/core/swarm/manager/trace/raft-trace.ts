import type { RaftTrace } from '../../../raft/trace.ts';
import type { Sim } from '../../../sim/sim.ts';
import type { RaftCauses } from './raft-causes.ts';

/** The part of RaftHost that is needed to convert Raft events to trace events. */
interface RaftTraceSource {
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
export function traceRaft(event: RaftTrace, source: RaftTraceSource): void {
	const { sim, name: where } = source;
	const { trace } = sim;
	switch (event.type) {
		case 'role': {
			const leader = event.leader === undefined ? '' : source.machineOf(event.leader);
			const change = { role: event.role, term: event.term, leader, why: event.why };
			const previousCause = trace.cause;
			trace.cause = source.causes.of(change);
			source.causes.record(change, trace.emit({ type: 'raft.role', where, ...change }));
			// A manager sends no messages when it becomes a follower, so this event isn't the cause of what follows.
			if (event.role === 'follower') trace.cause = previousCause;
			return;
		}
		case 'timer':
			// A leader has no election timer. Raft reuses the counter for quorum checks.
			if (source.isRaftLeader) return;
			trace.emit({
				type: 'raft.timer',
				where,
				timeoutMs: source.untilTick(event.randomizedElectionTimeout - event.electionElapsed)
			});
			return;
		case 'vote':
			trace.emit({
				type: 'raft.vote',
				where,
				candidate: source.machineOf(event.candidate),
				term: event.term,
				granted: event.granted,
				why: withMachines(event.why, source)
			});
			return;
		case 'votes':
			trace.emit({
				type: 'raft.votes',
				where,
				term: source.term,
				granted: event.granted,
				rejected: event.rejected,
				needed: event.needed
			});
			return;
		case 'append': {
			const entries = event.entries.map(({ index, term }) => ({ index, term, label: source.labelAt(index) }));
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
				from: source.machineOf(event.message.from),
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
function withMachines(why: string, source: RaftTraceSource): string {
	return why.replace(/\d{8,}/g, (id) => source.machineOf(id) || id);
}
