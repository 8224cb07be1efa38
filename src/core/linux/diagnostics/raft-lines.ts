import type { DaemonLogEvent } from '../../sim/daemon-log-event.ts';
import type { RaftRole, TraceEvent } from '../../trace-events.ts';
import { DEADLINE, inModule, refusedBy, type LogTopic, type LogWriter } from './log-writer.ts';

type RoleChange = Extract<TraceEvent, { type: 'raft.role' }>;

/** Generates the log lines that etcd/raft and the swarm manager write during elections. */
export class RaftLines implements LogTopic {
	/** Maps each machine to its Raft ID in hexadecimal. */
	private readonly ids = new Map<string, string>();
	private readonly lastEntries = new Map<string, { index: number; term: number }>();
	private voters: readonly string[] = [];
	private state: { role?: RaftRole; term: number; leader: string } = { term: 0, leader: '' };
	private votedFor = '';
	/** Vote responses that were sent to this candidate but haven't been counted yet. */
	private pendingVotes: { from: string; granted: boolean }[] = [];
	private isStopping = false;

	constructor(private readonly log: LogWriter) {}

	remark(remark: DaemonLogEvent): void {
		const { log } = this;
		if (remark.what === 'raft id') this.ids.set(remark.where, BigInt(remark.id).toString(16));
		if (!('where' in remark) || remark.where !== log.where) return;
		if (remark.what === 'stopping') this.isStopping = true;
		if (remark.what === 'unsent')
			log.write('error', 'error sending message to peer', {
				error: remark.isRefused ? refusedBy(log, remark.peer) : DEADLINE
			});
		if (remark.what !== 'raft id') return;
		this.state = { term: 0, leader: '' };
		this.isStopping = false;
		log.write('info', 'Listening for connections', { ...inModule(log, 'node'), addr: '[::]:2377', proto: 'tcp' });
	}

	event(event: TraceEvent): void {
		const { log } = this;
		if (event.type === 'raft.load') this.lastEntries.set(event.where, { index: event.snapshot, term: 0 });
		if ((event.type === 'raft.load' || event.type === 'raft.append') && event.entries.length > 0)
			this.lastEntries.set(event.where, event.entries.at(-1)!);
		if (!('where' in event)) return;
		if (event.where !== log.where) {
			if (event.type === 'raft.vote' && event.candidate === log.where)
				this.pendingVotes.push({ from: event.where, granted: event.granted });
			return;
		}
		if (event.type === 'raft.members') this.voters = event.voters;
		else if (event.type === 'raft.role') this.changeRole(event);
		else if (event.type === 'raft.vote' && event.candidate !== log.where) {
			const { candidate, granted, term } = event;
			const own = `[${this.lastEntryOf(log.where)}, vote: ${this.idOf(this.votedFor)}]`;
			this.logRaft(
				`${own} ${granted ? 'cast MsgVote for' : 'rejected MsgVote from'} ${this.idOf(candidate)} [${this.lastEntryOf(candidate)}] at term ${term}`
			);
			if (granted) this.votedFor = candidate;
		} else if (event.type === 'raft.votes' && this.pendingVotes.length > 0) {
			const { from, granted } = this.pendingVotes.shift()!;
			this.logRaft(`received MsgVoteResp ${granted ? '' : 'rejection '}from ${this.idOf(from)} at term ${event.term}`);
			const quorum = log.isRecent ? '' : `[quorum:${event.needed}] `;
			this.logRaft(`${quorum}has received ${event.granted} MsgVoteResp votes and ${event.rejected} vote rejections`);
		} else if (event.type === 'raft.stop' && (this.isStopping || event.why !== 'daemon stopped')) {
			log.write('info', 'Stopping manager', inModule(log, 'node'));
			if (this.state.role === 'leader') this.stopDispatcher();
			log.write('info', 'Manager shut down', inModule(log, 'node'));
		}
	}

	private changeRole(change: RoleChange): void {
		const { log, state: was } = this;
		const { role, term, leader, why } = change;
		const id = this.idOf(log.where);
		this.state = change;
		if (term !== was.term) this.votedFor = '';
		if (why === 'quorum not active')
			log.write('warning', `${id} stepped down to follower since quorum is not active`, inModule(log, 'raft'));
		if (role === 'candidate') this.logElection(term);
		else if (role !== was.role || term !== was.term) this.logRaft(`became ${role} at term ${term}`);
		if (leader !== was.leader) {
			const [before, after] = [this.idOf(was.leader), this.idOf(leader)];
			const what = !leader
				? `lost leader ${before}`
				: was.leader
					? `changed leader from ${before} to ${after}`
					: `elected leader ${after}`;
			log.write('info', `raft.node: ${id} ${what} at term ${term}`, inModule(log, 'raft'));
		}
		if ((role === 'leader') === (was.role === 'leader')) return;
		if (role !== 'leader') {
			log.write('error', 'soft state changed, node no longer a leader, resetting and cancelling all waits', {
				raft_id: id
			});
			this.stopDispatcher();
		}
		// The real daemon also always logs the previous leader as "not yet part of a raft cluster".
		const now = log.nodeIdOf(leader) || 'no cluster leader';
		log.write('info', `leadership changed from not yet part of a raft cluster to ${now}`, inModule(log, 'node'));
		if (role === 'leader') log.write('info', 'dispatcher starting', inModule(log, 'dispatcher'));
	}

	private logElection(term: number): void {
		const { where } = this.log;
		this.pendingVotes = [];
		this.votedFor = where;
		this.logRaft(`is starting a new election at term ${term - 1}`);
		this.logRaft(`became candidate at term ${term}`);
		this.logRaft(`received MsgVoteResp from ${this.idOf(where)} at term ${term}`);
		for (const voter of this.voters)
			if (voter !== where)
				this.logRaft(`[${this.lastEntryOf(where)}] sent MsgVote request to ${this.idOf(voter)} at term ${term}`);
	}

	private stopDispatcher(): void {
		this.log.write('info', 'dispatcher stopping', {
			...inModule(this.log, 'dispatcher'),
			method: '(*Dispatcher).Stop'
		});
	}

	private logRaft(text: string): void {
		this.log.write('info', `${this.idOf(this.log.where)} ${text}`, inModule(this.log, 'raft'));
	}

	private idOf(machine: string): string {
		return this.ids.get(machine) ?? '0';
	}

	private lastEntryOf(machine: string): string {
		const { term = 0, index = 0 } = this.lastEntries.get(machine) ?? {};
		return `logterm: ${term}, index: ${index}`;
	}
}
