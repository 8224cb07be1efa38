import { stepCandidate } from './candidate.ts';
import { restoreMembers, initialProgress } from './confchange.ts';
import { StepLocalMessage, StepPeerNotFound } from './errors.ts';
import { handleVoteRequest, hup } from './election.ts';
import { stepFollower } from './follower.ts';
import { invariant } from './invariant.ts';
import { stepLeader } from './leader.ts';
import { RaftLog } from './log.ts';
import type { SizeOf } from './log.ts';
import { applyConfChange } from './membership.ts';
import { EMPTY_HARD_STATE, NONE, isLocalMessage, isResponse } from './message.ts';
import type { ConfChange, ConfState, Entry, HardState, Message, PeerId } from './message.ts';
import { Members } from './progress.ts';
import { ReadyCursor } from './ready.ts';
import type { Ready } from './ready.ts';
import { sizeOfEntry } from './size.ts';
import type { Storage } from './storage.ts';
import type { RaftTrace, Role } from './trace.ts';

export interface RaftConfig {
	readonly id: PeerId;
	/**
	 * The minimum election timeout, in ticks. The actual timeout is chosen at random from [electionTicks, 2 *
	 * electionTicks).
	 */
	readonly electionTicks: number;
	readonly heartbeatTicks: number;
	/** Stable storage. Raft loads its initial state from it, and later reads entries and snapshots from it. */
	readonly storage: Storage;
	/** The last index that the application applied before a restart. Defaults to the snapshot's index. */
	readonly applied?: number;
	/**
	 * If true, a leader steps down when it loses contact with a majority, and followers ignore vote requests while their
	 * leader is active.
	 */
	readonly checkQuorum: boolean;
	/**
	 * Maximum total size of the entries in one MsgApp, and of the committed entries in one Ready, as measured by
	 * `sizeOf`. At least one entry is always allowed.
	 */
	readonly maxSizePerMsg: number;
	/** Maximum number of unacknowledged, non-empty MsgApp messages per follower. */
	readonly maxInflight: number;
	/** Returns a random integer in [0, n). */
	readonly random: (n: number) => number;
	/** Measures an entry. Defaults to the length of its data as JSON. */
	readonly sizeOf?: SizeOf;
	readonly trace?: (event: RaftTrace) => void;
}

/**
 * The Raft state machine of one member. It takes messages, proposals and ticks, and produces Ready batches (see
 * ready.ts). It is deterministic for a given `config.random`.
 *
 * Role-specific message handling is in follower.ts, candidate.ts and leader.ts. Code outside this folder must treat the
 * fields as read-only.
 *
 * Source: etcd/raft v3.6 raft.go, rawnode.go.
 */
export class Raft {
	readonly id: PeerId;
	readonly config: RaftConfig;
	readonly log: RaftLog;
	readonly members = new Members();

	role: Role = 'follower';
	term = 0;
	/** The candidate that this member voted for in the current term, or NONE. */
	vote: PeerId = NONE;
	lead: PeerId = NONE;

	/** Ticks since the last message from the leader. On the leader, ticks since the last quorum check. */
	electionElapsed = 0;
	heartbeatElapsed = 0;
	/** The current election timeout, in ticks. It is randomized again whenever the role or term changes. */
	randomizedElectionTimeout = 0;

	/** The target of an ongoing leadership transfer, or NONE. Proposals are dropped during a transfer. */
	leadTransferee: PeerId = NONE;
	/** The leader only accepts a new membership change once the log has been applied up to this index. */
	pendingConfIndex = 0;

	/**
	 * Outgoing messages for the next Ready. Votes and append responses go into `messagesAfterAppend`, because they
	 * require the state to be persisted first.
	 */
	messages: Message[] = [];
	messagesAfterAppend: Message[] = [];

	private readonly readyCursor: ReadyCursor;
	private readonly beat: Message;
	private readonly checkQuorum: Message;

	/** Starts or restarts a member from the state in `config.storage`. */
	constructor(config: RaftConfig) {
		invariant(config.id !== NONE, 'a member cannot have id %s', config.id);
		invariant(config.heartbeatTicks > 0, 'heartbeatTicks %d must be positive', config.heartbeatTicks);
		invariant(
			config.electionTicks > config.heartbeatTicks,
			'electionTicks %d must exceed heartbeatTicks %d',
			config.electionTicks,
			config.heartbeatTicks
		);
		this.id = config.id;
		this.config = config;
		this.beat = { type: 'MsgBeat', from: config.id, to: config.id, term: 0 };
		this.checkQuorum = { type: 'MsgCheckQuorum', from: config.id, to: config.id, term: 0 };

		this.log = new RaftLog(config.storage, config.sizeOf ?? sizeOfEntry, config.trace);
		const { hardState, confState } = config.storage.initialState();
		const { voters, progress } = restoreMembers(confState.voters, () =>
			initialProgress(this.log.lastIndex(), config.maxInflight)
		);
		this.members.voters = voters;
		this.members.progress = progress;
		config.trace?.({ type: 'config', voters });
		this.loadHardState(hardState);
		// Entries covered by the snapshot count as applied, even if they are still in the log.
		this.appliedTo(config.applied ?? config.storage.snapshot().index);
		this.becomeFollower(this.term, NONE, 'start');
		this.readyCursor = new ReadyCursor(this);
	}

	private loadHardState(hardState: HardState): void {
		if (hardState.term === 0 && hardState.commit === 0) return;
		invariant(
			hardState.commit >= this.log.committed && hardState.commit <= this.log.lastIndex(),
			'stored commit %d out of range %d..%d',
			hardState.commit,
			this.log.committed,
			this.log.lastIndex()
		);
		this.log.committed = hardState.commit;
		this.term = hardState.term;
		this.vote = hardState.vote;
	}

	/**
	 * Initializes a new cluster on empty storage, by writing a committed 'addNode' entry for each peer. The member can
	 * campaign once the first Ready has been applied. Members that join later don't call this method.
	 */
	bootstrap(peers: readonly { readonly id: PeerId; readonly context?: unknown }[]): void {
		invariant(peers.length > 0, 'bootstrap with %d peers', peers.length);
		invariant(this.log.lastIndex() === 0, 'bootstrap on a log that ends at %d', this.log.lastIndex());
		this.readyCursor.expectHardState(EMPTY_HARD_STATE);
		this.becomeFollower(1, NONE, 'start');
		const entries = peers.map(({ id, context }, i): Entry => ({
			term: 1,
			index: i + 1,
			type: 'confChange',
			data: { type: 'addNode', nodeId: id, ...(context === undefined ? {} : { context }) }
		}));
		this.log.append(entries);
		this.traceAppend(this.id, entries);
		this.log.commitTo(entries.length);
		// Apply the changes now. The application applies them again with the first Ready, which is harmless.
		for (const { id } of peers) this.applyConfChange({ type: 'addNode', nodeId: id });
	}

	// Public API

	/** Advances the logical clock by one tick. */
	tick(): void {
		if (this.role === 'leader') this.tickLeader();
		else this.tickElection();
	}

	/** Handles a message from a peer. @throws StepLocalMessage, StepPeerNotFound, ProposalDropped */
	step(message: Message): void {
		if (isLocalMessage(message.type)) throw new StepLocalMessage();
		if (isResponse(message.type) && !this.members.progress.has(message.from)) {
			this.ignore(message, 'not a member');
			throw new StepPeerNotFound();
		}
		this.handle(message);
	}

	/** Proposes appending data to the log. Followers forward the proposal to the leader. @throws ProposalDropped */
	propose(data: unknown): void {
		this.proposeEntry({ type: 'normal', term: 0, index: 0, data });
	}

	/**
	 * Proposes a membership change. If another change is pending, the leader appends an empty entry instead. @throws
	 * ProposalDropped
	 */
	proposeConfChange(change: ConfChange): void {
		this.proposeEntry({ type: 'confChange', term: 0, index: 0, data: change });
	}

	private proposeEntry(entry: Entry): void {
		this.handle({ type: 'MsgProp', from: this.id, to: this.id, term: 0, entries: [entry] });
	}

	/**
	 * Applies a membership change. The application must call this for each committed 'confChange' entry, and store the
	 * result in its next snapshot.
	 */
	applyConfChange(change: ConfChange): ConfState {
		return applyConfChange(this, change);
	}

	/** Starts an election now. */
	campaign(): void {
		this.hup('campaign');
	}

	transferLeadership(to: PeerId): void {
		this.handle({ type: 'MsgTransferLeader', from: to, to: this.id, term: 0 });
	}

	/** Reports that a message couldn't be delivered to the peer. */
	reportUnreachable(id: PeerId): void {
		this.handle({ type: 'MsgUnreachable', from: id, to: this.id, term: 0 });
	}

	/** Reports whether a snapshot was delivered to the peer. */
	reportSnapshot(id: PeerId, ok: boolean): void {
		this.handle({ type: 'MsgSnapStatus', from: id, to: this.id, term: 0, reject: !ok });
	}

	hasReady(): boolean {
		return this.readyCursor.hasReady();
	}

	ready(): Ready {
		return this.readyCursor.take();
	}

	advance(): void {
		this.readyCursor.advance();
	}

	get voters(): readonly PeerId[] {
		return this.members.voters;
	}

	get commitIndex(): number {
		return this.log.committed;
	}

	get appliedIndex(): number {
		return this.log.applied;
	}

	get lastIndex(): number {
		return this.log.lastIndex();
	}

	hardState(): HardState {
		return { term: this.term, vote: this.vote, commit: this.log.committed };
	}

	// Timers

	private tickElection(): void {
		this.electionElapsed++;
		if (this.electionElapsed < this.randomizedElectionTimeout || !this.isPromotable()) return;
		const { term } = this;
		this.electionElapsed = 0;
		this.hup('election timeout');
		// If an election started, the term has changed and the timer reset has already been traced.
		if (this.term === term) this.traceTimer();
	}

	private tickLeader(): void {
		this.heartbeatElapsed++;
		this.electionElapsed++;
		if (this.electionElapsed >= this.config.electionTicks) {
			this.resetElectionTimer();
			if (this.config.checkQuorum) this.handle(this.checkQuorum);
			// Abort a leadership transfer that hasn't finished within the election timeout.
			this.leadTransferee = NONE;
		}
		if (this.role !== 'leader' || this.heartbeatElapsed < this.config.heartbeatTicks) return;
		this.heartbeatElapsed = 0;
		this.handle(this.beat);
	}

	resetElectionTimer(): void {
		if (this.electionElapsed === 0) return;
		this.electionElapsed = 0;
		this.traceTimer();
	}

	private traceTimer(): void {
		this.config.trace?.({
			type: 'timer',
			electionElapsed: this.electionElapsed,
			randomizedElectionTimeout: this.randomizedElectionTimeout
		});
	}

	// Role transitions

	becomeFollower(term: number, lead: PeerId, why: string): void {
		this.reset(term);
		this.role = 'follower';
		this.follow(lead, why);
	}

	/** Records the leader of the current term. */
	follow(lead: PeerId, why: string): void {
		this.lead = lead;
		this.traceRole(why);
	}

	becomeCandidate(why: string): void {
		invariant(this.role !== 'leader', 'a leader of term %d cannot become candidate', this.term);
		this.reset(this.term + 1);
		this.role = 'candidate';
		this.vote = this.id;
		this.traceRole(why);
	}

	becomeLeader(why: string): void {
		invariant(this.role === 'candidate', 'a %s of term %d cannot become leader', this.role, this.term);
		this.reset(this.term);
		this.role = 'leader';
		this.lead = this.id;
		this.traceRole(why);
		const own = this.members.progress.get(this.id);
		invariant(own !== undefined, '%s leads a cluster that it is no member of', this.id);
		own.becomeReplicate();
		own.recentActive = true;
		// The log may contain an unapplied membership change from an earlier leader. To be safe, block new changes until
		// the whole log has been applied.
		this.pendingConfIndex = this.log.lastIndex();
		// Append an empty entry in the new term, so that entries from earlier terms can be committed (Raft paper, §5.4.2
		// and §8).
		this.appendEntries([{ type: 'normal', term: 0, index: 0, data: null }]);
	}

	private reset(term: number): void {
		if (this.term !== term) {
			this.term = term;
			this.vote = NONE;
		}
		this.lead = NONE;
		this.electionElapsed = 0;
		this.heartbeatElapsed = 0;
		this.randomizedElectionTimeout = this.config.electionTicks + this.config.random(this.config.electionTicks);
		this.traceTimer();
		this.leadTransferee = NONE;
		this.pendingConfIndex = 0;
		this.members.reset(this.id, this.log.lastIndex(), this.config.maxInflight);
	}

	/** Returns true if this member can become leader: it is a voter and has no pending snapshot. */
	isPromotable(): boolean {
		return this.members.progress.has(this.id) && !this.log.unstable.snapshot;
	}

	/** Starts an election, if this member is eligible. `why` is 'election timeout', 'campaign' or 'transfer'. */
	hup(why: string): void {
		hup(this, why);
	}

	// Message handling

	/** Handles a message. Unlike `step`, this also accepts local messages. */
	handle(message: Message): void {
		if (message.term > this.term && !this.acceptsHigherTerm(message)) return;
		if (message.term !== 0 && message.term < this.term) return this.handleLowerTerm(message);
		switch (message.type) {
			case 'MsgHup':
				return this.hup('campaign');
			case 'MsgVote':
				return handleVoteRequest(this, message);
			default:
		}
		switch (this.role) {
			case 'follower':
				return stepFollower(this, message);
			case 'candidate':
				return stepCandidate(this, message);
			case 'leader':
				return stepLeader(this, message);
		}
	}

	/**
	 * Becomes a follower in the message's higher term (Raft paper, §5.1). Returns false if the message is ignored
	 * instead.
	 */
	private acceptsHigherTerm(message: Message): boolean {
		if (message.type === 'MsgVote' && message.context !== 'transfer' && this.config.checkQuorum) {
			// Ignore vote requests while our leader is active, so that a removed or partitioned member can't disrupt the
			// cluster (Raft thesis, §6.2).
			if (this.lead !== NONE && this.electionElapsed < this.config.electionTicks) {
				const rest = this.config.electionTicks - this.electionElapsed;
				this.ignore(message, `lease is not expired (remaining ticks: ${rest})`);
				return false;
			}
		}
		const isFromLeader = message.type === 'MsgApp' || message.type === 'MsgHeartbeat' || message.type === 'MsgSnap';
		this.becomeFollower(message.term, isFromLeader ? message.from : NONE, 'higher term');
		return true;
	}

	private handleLowerTerm(message: Message): void {
		if (this.config.checkQuorum && (message.type === 'MsgApp' || message.type === 'MsgHeartbeat')) {
			// Our term may have increased during a partition. With checkQuorum, the others ignore our vote requests, so we
			// could never rejoin. Responding with our term makes the leader step down and forces a new election. Source:
			// etcd/raft raft.go, Step.
			this.send({ type: 'MsgAppResp', from: this.id, to: message.from, term: this.term });
			this.ignore(message, 'lower term; answered with ours');
			return;
		}
		this.ignore(message, 'lower term');
	}

	/** Queues a message for the next Ready. */
	send(message: Message): void {
		if (message.type === 'MsgAppResp' || message.type === 'MsgVoteResp') this.messagesAfterAppend.push(message);
		else this.messages.push(message);
	}

	ignore(message: Message, why: string): void {
		this.config.trace?.({ type: 'ignored', message, why });
	}

	// Appending and committing

	/** Appends entries to the leader's log, assigning them the current term and consecutive indexes. */
	appendEntries(proposed: readonly Entry[]): void {
		const last = this.log.lastIndex();
		const entries = proposed.map((entry, i): Entry => ({ ...entry, term: this.term, index: last + 1 + i }));
		this.log.append(entries);
		this.traceAppend(this.id, entries);
		// The leader sends itself an acknowledgement, so that its entries only count toward the quorum once they are
		// persisted.
		this.send({ type: 'MsgAppResp', from: this.id, to: this.id, term: this.term, index: last + entries.length });
	}

	/** Commits the entries that are replicated on a majority. Returns true if the commit index advanced. */
	maybeCommit(): boolean {
		return this.log.maybeCommit({ term: this.term, index: this.members.committedIndex() });
	}

	/** Records that the application has applied the log up to `index`. */
	appliedTo(index: number): void {
		this.log.appliedTo(Math.max(index, this.log.applied));
	}

	// Tracing

	traceAppend(from: PeerId, entries: readonly Entry[]): void {
		if (!this.config.trace || entries.length === 0) return;
		const ids = entries.map(({ term, index }) => ({ term, index }));
		this.config.trace({ type: 'append', from, to: this.id, entries: ids });
	}

	private traceRole(why: string): void {
		if (!this.config.trace) return;
		const { role, term, lead } = this;
		this.config.trace(
			lead === NONE ? { type: 'role', role, term, why } : { type: 'role', role, term, leader: lead, why }
		);
	}
}
