import { LogLost } from './errors.ts';
import { invariant } from './invariant.ts';
import type { Entry, EntryId, Snapshot } from './message.ts';
import type { Storage } from './storage.ts';
import type { RaftTrace } from './trace.ts';
import { Unstable } from './unstable.ts';

export type SizeOf = (entry: Entry) => number;

/**
 * The complete Raft log: the entries in stable storage, followed by the unstable entries that haven't been persisted
 * yet.
 *
 * Source: etcd/raft log.go.
 */
export class RaftLog {
	readonly unstable: Unstable;
	/**
	 * The highest index known to be persisted on a majority. Invariant: applied <= applying <= committed <= lastIndex.
	 */
	committed: number;
	/** The highest index that has been passed to the application to apply. */
	applying: number;
	/** The highest index that the application has finished applying. */
	applied: number;
	private readonly storage: Storage;
	private readonly sizeOf: SizeOf;
	private readonly trace: ((event: RaftTrace) => void) | undefined;

	constructor(storage: Storage, sizeOf: SizeOf, trace?: (event: RaftTrace) => void) {
		this.storage = storage;
		this.sizeOf = sizeOf;
		this.trace = trace;
		this.unstable = new Unstable(storage.lastIndex() + 1);
		this.committed = this.applying = this.applied = storage.firstIndex() - 1;
	}

	firstIndex(): number {
		const { snapshot } = this.unstable;
		return snapshot ? snapshot.index + 1 : this.storage.firstIndex();
	}

	lastIndex(): number {
		return this.unstable.lastIndex() ?? this.storage.lastIndex();
	}

	lastEntryId(): EntryId {
		const index = this.lastIndex();
		const term = this.term(index);
		invariant(term !== undefined, 'last entry %d has no term', index);
		return { term, index };
	}

	/** Returns the term of the entry at `index`, or undefined if it was compacted or is beyond the end of the log. */
	term(index: number): number | undefined {
		const term = this.unstable.term(index);
		if (term !== undefined) return term;
		if (index < this.firstIndex() - 1 || index > this.lastIndex()) return undefined;
		return this.storage.term(index);
	}

	matchTerm(id: EntryId): boolean {
		return this.term(id.index) === id.term;
	}

	/**
	 * Returns true if the candidate's log is at least as up to date as ours. The last entries are compared by term, then
	 * by index (Raft paper, §5.4.1).
	 */
	isUpToDate(candidate: EntryId): boolean {
		const ours = this.lastEntryId();
		return candidate.term > ours.term || (candidate.term === ours.term && candidate.index >= ours.index);
	}

	/**
	 * Returns the entries starting at `from`, or undefined if they were compacted. Their total size is limited to
	 * `maxSize`, but the first entry is always included.
	 */
	entries(from: number, maxSize: number): readonly Entry[] | undefined {
		if (from > this.lastIndex()) return [];
		return this.slice(from, this.lastIndex() + 1, maxSize);
	}

	slice(lo: number, hi: number, maxSize: number): readonly Entry[] | undefined {
		if (lo < this.firstIndex()) return undefined;
		invariant(hi <= this.lastIndex() + 1, 'slice %d..%d beyond last index %d', lo, hi, this.lastIndex());
		const { offset } = this.unstable;
		if (lo >= offset) return this.limit(this.unstable.slice(lo, hi), maxSize);
		const stable = this.storage.entries(lo, Math.min(hi, offset));
		return this.limit(hi > offset ? [...stable, ...this.unstable.slice(offset, hi)] : stable, maxSize);
	}

	private limit(entries: readonly Entry[], maxSize: number): readonly Entry[] {
		if (entries.length <= 1) return entries;
		let size = 0;
		for (let count = 0; count < entries.length; count++) {
			size += this.sizeOf(entries[count]!);
			if (count > 0 && size > maxSize) return entries.slice(0, count);
		}
		return entries;
	}

	/** Appends entries. Any existing entries at or after the first new index are replaced. */
	append(entries: readonly Entry[]): void {
		const first = entries[0];
		if (!first) return;
		invariant(first.index > this.committed, 'append at %d would overwrite committed %d', first.index, this.committed);
		if (first.index <= this.lastIndex()) this.trace?.({ type: 'truncate', fromIndex: first.index });
		this.unstable.truncateAndAppend(entries);
	}

	/**
	 * Appends the leader's entries if our log contains `prev` (Raft paper, §5.3). The log is only truncated on a
	 * conflict, so a delayed append can't remove newer entries.
	 * @returns the entries that were added, or undefined if the log doesn't contain `prev`
	 */
	maybeAppend(prev: EntryId, entries: readonly Entry[], commit: number): readonly Entry[] | undefined {
		if (!this.matchTerm(prev)) return undefined;
		const known = entries.findIndex((entry) => !this.matchTerm(entry));
		const fresh = known === -1 ? [] : entries.slice(known);
		this.append(fresh);
		this.commitTo(Math.min(commit, prev.index + entries.length));
		return fresh;
	}

	/**
	 * Finds the last entry at or before `index` whose term is at most `term`. This is the best guess for where two
	 * diverged logs match. The returned term is 0 if the entry's term is unknown.
	 */
	findConflictByTerm(index: number, term: number): EntryId {
		for (; index > 0; index--) {
			const ours = this.term(index);
			if (ours === undefined) return { term: 0, index };
			if (ours <= term) return { term: ours, index };
		}
		return { term: 0, index: 0 };
	}

	commitTo(index: number): void {
		if (index <= this.committed) return;
		if (index > this.lastIndex()) throw LogLost.onFollower(index, this.lastIndex());
		this.committed = index;
		this.trace?.({ type: 'commit', index });
	}

	/**
	 * Advances the commit index to `id.index` if that entry has the term `id.term`. A leader may only commit entries from
	 * its own term by counting replicas (Raft paper, §5.4.2).
	 */
	maybeCommit(id: EntryId): boolean {
		if (id.term === 0 || id.index <= this.committed || !this.matchTerm(id)) return false;
		this.commitTo(id.index);
		return true;
	}

	hasNextCommittedEntries(): boolean {
		return !this.unstable.snapshot && this.applying < this.committed;
	}

	/**
	 * Returns the committed entries to apply next. The result is empty while a snapshot is pending, because the snapshot
	 * must be applied first.
	 */
	nextCommittedEntries(maxSize: number): readonly Entry[] {
		if (!this.hasNextCommittedEntries()) return [];
		const entries = this.slice(this.applying + 1, this.committed + 1, maxSize);
		invariant(entries !== undefined, 'entry %d compacted before it was applied', this.applying + 1);
		return entries;
	}

	acceptApplying(index: number): void {
		invariant(index <= this.committed, 'applying %d beyond committed %d', index, this.committed);
		this.applying = index;
	}

	appliedTo(index: number): void {
		invariant(
			index <= this.committed && index >= this.applied,
			'applied %d out of range %d..%d',
			index,
			this.applied,
			this.committed
		);
		this.applied = index;
		this.applying = Math.max(this.applying, index);
	}

	/** Returns the latest snapshot, even if it hasn't been persisted yet. */
	snapshot(): Snapshot {
		return this.unstable.snapshot ?? this.storage.snapshot();
	}

	/** Replaces the whole log by a snapshot. */
	restore(snapshot: Snapshot): void {
		this.committed = snapshot.index;
		this.unstable.restore(snapshot);
	}
}
