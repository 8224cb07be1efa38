/**
 * A Ready is a batch of work for the application, which must handle it in this order:
 *
 * 1. Persist `hardState`, `snapshot` and `entries`. If `mustSync` is set, sync them before continuing.
 * 2. Send `messages` in order. Votes and acknowledgements rely on the writes from step 1.
 * 3. Apply `snapshot`, then `committedEntries`. Call `applyConfChange` for each 'confChange' entry.
 * 4. Call `advance()`. Only then does the member count its own vote or acknowledgement.
 *
 * Messages and ticks may arrive between `ready()` and `advance()`, but `ready()` must not be called again. Call
 * `reportSnapshot` for every snapshot that is sent, because replication to its receiver is paused until then.
 */
import { invariant } from './invariant.ts';
import type { Entry, EntryId, HardState, Message, PeerId, Snapshot } from './message.ts';
import type { Raft } from './raft.ts';
import type { Role } from './trace.ts';

/** Volatile state that is useful for display, and doesn't need to be persisted. */
export interface SoftState {
	readonly lead: PeerId;
	readonly role: Role;
}

export interface Ready {
	/** The new soft state, or undefined if it is unchanged. */
	readonly softState?: SoftState;
	/** The new hard state, or undefined if it is unchanged. */
	readonly hardState?: HardState;
	readonly entries: readonly Entry[];
	readonly snapshot?: Snapshot;
	readonly committedEntries: readonly Entry[];
	readonly messages: readonly Message[];
	/**
	 * True if the writes must be synced to disk before sending messages, because there are new entries or the term or
	 * vote changed.
	 */
	readonly mustSync: boolean;
}

/** The parts of the last Ready that `advance` will mark as done. */
interface Outstanding {
	/** Votes and acknowledgements that the member sent to itself. They are delivered once the Ready is persisted. */
	readonly toSelf: readonly Message[];
	/** The term in which the Ready was created. If the term changes, its entries may have been overwritten. */
	readonly term: number;
	readonly lastEntry: EntryId | undefined;
	readonly snapshotIndex: number | undefined;
	readonly appliedIndex: number | undefined;
}

/**
 * Builds each Ready from the state that has changed since the previous Ready.
 *
 * Source: etcd/raft rawnode.go, readyWithoutAccept, acceptReady, Advance. Asynchronous storage writes aren't modelled.
 */
export class ReadyCursor {
	private readonly raft: Raft;
	private knownLead: PeerId;
	private knownRole: Role;
	private knownHardState: HardState;
	private outstanding: Outstanding | undefined;

	constructor(raft: Raft) {
		this.raft = raft;
		this.knownLead = raft.lead;
		this.knownRole = raft.role;
		this.knownHardState = raft.hardState();
	}

	/** Sets the last persisted hard state. The next Ready includes the current hard state if it differs. */
	expectHardState(hardState: HardState): void {
		this.knownHardState = hardState;
	}

	hasReady(): boolean {
		const { raft } = this;
		return (
			raft.messages.length > 0 ||
			raft.messagesAfterAppend.length > 0 ||
			this.isSoftStateChanged() ||
			this.isHardStateChanged() ||
			raft.log.unstable.hasNextEntries() ||
			raft.log.unstable.nextSnapshot() !== undefined ||
			raft.log.hasNextCommittedEntries()
		);
	}

	take(): Ready {
		invariant(this.outstanding === undefined, 'second ready() of %s without advance()', this.raft.id);
		const { raft } = this;
		const { log } = raft;
		const { unstable } = log;
		const entries = unstable.nextEntries();
		const committedEntries = log.nextCommittedEntries(raft.config.maxSizePerMsg);
		const snapshot = unstable.nextSnapshot();
		const hardState = this.isHardStateChanged() ? raft.hardState() : undefined;
		const softState = this.isSoftStateChanged() ? { lead: raft.lead, role: raft.role } : undefined;
		const mustSync =
			entries.length > 0 || raft.term !== this.knownHardState.term || raft.vote !== this.knownHardState.vote;

		const { messages } = raft;
		const toSelf: Message[] = [];
		for (const message of raft.messagesAfterAppend) (message.to === raft.id ? toSelf : messages).push(message);
		raft.messages = [];
		raft.messagesAfterAppend = [];

		this.knownLead = raft.lead;
		this.knownRole = raft.role;
		if (hardState) this.knownHardState = hardState;
		this.outstanding = {
			toSelf,
			term: raft.term,
			lastEntry: unstable.hasEntries ? log.lastEntryId() : undefined,
			snapshotIndex: unstable.snapshot?.index,
			appliedIndex: committedEntries.at(-1)?.index
		};
		unstable.acceptInProgress();
		if (this.outstanding.appliedIndex !== undefined) log.acceptApplying(this.outstanding.appliedIndex);
		return {
			...(softState && { softState }),
			...(hardState && { hardState }),
			entries,
			...(snapshot && { snapshot }),
			committedEntries,
			messages,
			mustSync
		};
	}

	advance(): void {
		invariant(this.outstanding !== undefined, 'advance() of %s without ready()', this.raft.id);
		const { toSelf, term, lastEntry, snapshotIndex, appliedIndex } = this.outstanding;
		this.outstanding = undefined;
		const { raft } = this;
		for (const message of toSelf) raft.handle(message);
		// Only mark the entries as stable if the term is unchanged. A new leader may have overwritten them while they were
		// being persisted.
		if (lastEntry && term === raft.term) raft.log.unstable.stableTo(lastEntry);
		if (snapshotIndex !== undefined) {
			raft.log.unstable.stableSnapshotTo(snapshotIndex);
			raft.appliedTo(snapshotIndex);
		}
		if (appliedIndex !== undefined) raft.appliedTo(appliedIndex);
	}

	private isSoftStateChanged(): boolean {
		return this.raft.lead !== this.knownLead || this.raft.role !== this.knownRole;
	}

	private isHardStateChanged(): boolean {
		const { term, vote, commit } = this.knownHardState;
		return this.raft.term !== term || this.raft.vote !== vote || this.raft.log.committed !== commit;
	}
}
