import { ProposalDropped } from '../../../raft/errors.ts';
import type { ConfChange } from '../../../raft/message.ts';
import type { Raft } from '../../../raft/raft.ts';
import type { Scope } from '../../../sim/scope.ts';
import { StoreError, type Transaction } from '../../store/store.ts';
import { bytesOf, type MemberEntry, type RaftMember, type TransactionEntry } from './raft-entry.ts';

/** Maximum size of a transaction. Source: swarmkit manager/state/store/memory.go, MaxTransactionBytes. */
const TRANSACTION_BYTES_MAX = 1.5 * 1024 * 1024;
const CONF_CHANGE_POLL_MS = 100;

export type Done = (error?: StoreError) => void;

export interface RaftProposalsOptions {
	/** This manager's machine name. It prefixes request IDs to make them unique across managers. */
	where: string;
	scope: Scope;
	raft: Raft;
	/** Returns true if this manager is the leader and has applied its whole log. */
	canPropose(): boolean;
	/** Called after each proposal, so that the host can process Raft's output. */
	onProposed(): void;
}

/** Tracks the leader's pending proposals and their completion callbacks. */
export class RaftProposals {
	private readonly waits = new Map<string, Done>();
	private readonly confChanges: { change: ConfChange; requestId: string }[] = [];
	private requests = 0;

	constructor(private readonly options: RaftProposalsOptions) {}

	propose(transaction: Transaction, done: Done): void {
		if (!this.options.canPropose()) return done(new StoreError('lost leader'));
		if (bytesOf(transaction) > TRANSACTION_BYTES_MAX) return done(new StoreError('too large'));
		const requestId = this.newRequest(done);
		const data: TransactionEntry = { requestId, transaction };
		this.tryPropose(requestId, () => this.options.raft.propose(data));
	}

	/**
	 * Queues a membership change.
	 * @param machine the member's machine name
	 */
	changeMembers(type: ConfChange['type'], member: RaftMember, machine: string, done: Done): void {
		if (!this.options.canPropose()) return done(new StoreError('lost leader'));
		const requestId = this.newRequest((error) => {
			this.confChanges.shift();
			done(error);
			this.proposeNextChange();
		});
		const { cause } = this.options.scope.sim.trace;
		const context: MemberEntry = { requestId, member, machine, cause };
		this.confChanges.push({ change: { type, nodeId: member.raftId, context }, requestId });
		if (this.confChanges.length === 1) this.proposeNextChange();
	}

	/** Calls a proposal's completion callback. Does nothing for proposals made by other managers. */
	finish(requestId: string, error?: StoreError): void {
		const done = this.waits.get(requestId);
		this.waits.delete(requestId);
		done?.(error);
	}

	loseLeadership(): void {
		for (const requestId of [...this.waits.keys()]) this.finish(requestId, new StoreError('lost leader'));
		this.confChanges.length = 0;
	}

	/** Proposes the next queued membership change. Raft ignores a new change while another is pending. */
	private proposeNextChange(): void {
		const { raft, scope } = this.options;
		const next = this.confChanges[0];
		if (!next) return;
		// The previous change's callback can run before Raft marks it as applied. If so, retry later.
		if (raft.pendingConfIndex > raft.appliedIndex) {
			scope.after(CONF_CHANGE_POLL_MS, () => this.proposeNextChange());
			return;
		}
		this.tryPropose(next.requestId, () => raft.proposeConfChange(next.change));
	}

	private newRequest(done: Done): string {
		const requestId = `${this.options.where} ${++this.requests}`;
		this.waits.set(requestId, done);
		return requestId;
	}

	private tryPropose(requestId: string, propose: () => void): void {
		try {
			propose();
		} catch (error) {
			if (!(error instanceof ProposalDropped)) throw error;
			this.finish(requestId, new StoreError('lost leader'));
			return;
		}
		this.options.onProposed();
	}
}
