import { Compacted, SnapshotOutOfDate, Unavailable } from './errors.ts';
import { invariant } from './invariant.ts';
import { EMPTY_HARD_STATE } from './message.ts';
import type { ConfState, Entry, EntryId, HardState, Snapshot } from './message.ts';

/** Read access to stable storage. The application does the writing (see ready.ts). */
export interface Storage {
	initialState(): { readonly hardState: HardState; readonly confState: ConfState };
	/** Returns the entries in [lo, hi). @throws Compacted, Unavailable */
	entries(lo: number, hi: number): readonly Entry[];
	/**
	 * Returns the term of the entry at `index`, which may be as low as `firstIndex() - 1`. @throws Compacted, Unavailable
	 */
	term(index: number): number;
	firstIndex(): number;
	lastIndex(): number;
	/** Returns the latest snapshot, or an empty snapshot with index 0 if there is none. */
	snapshot(): Snapshot;
}

/** The content of a disk as plain JSON data. */
export interface Disk {
	hardState: HardState;
	snapshot: Snapshot;
	/** The last compacted entry. Its term is needed to match the first remaining entry. */
	compacted: EntryId;
	/** The uncompacted entries. Invariant: entries[i].index === compacted.index + 1 + i. */
	entries: Entry[];
}

export function emptyDisk(): Disk {
	return {
		hardState: EMPTY_HARD_STATE,
		snapshot: { term: 0, index: 0, confState: { voters: [] }, data: null },
		compacted: { term: 0, index: 0 },
		entries: []
	};
}

/**
 * An in-memory disk for one member. To simulate a restart, pass the same storage to a new Raft instance.
 *
 * Writes are durable immediately. Torn writes and corruption aren't modelled.
 */
export class MemoryStorage implements Storage {
	readonly disk: Disk;

	constructor(disk: Disk = emptyDisk()) {
		this.disk = disk;
	}

	initialState(): { hardState: HardState; confState: ConfState } {
		return { hardState: this.disk.hardState, confState: this.disk.snapshot.confState };
	}

	firstIndex(): number {
		return this.disk.compacted.index + 1;
	}

	lastIndex(): number {
		return this.disk.compacted.index + this.disk.entries.length;
	}

	term(index: number): number {
		const { compacted, entries } = this.disk;
		if (index === compacted.index) return compacted.term;
		if (index < compacted.index) throw new Compacted();
		const entry = entries[index - compacted.index - 1];
		if (!entry) throw new Unavailable();
		return entry.term;
	}

	entries(lo: number, hi: number): readonly Entry[] {
		const first = this.firstIndex();
		if (lo < first) throw new Compacted();
		if (hi > this.lastIndex() + 1) throw new Unavailable();
		return this.disk.entries.slice(lo - first, hi - first);
	}

	snapshot(): Snapshot {
		return this.disk.snapshot;
	}

	setHardState(hardState: HardState): void {
		this.disk.hardState = hardState;
	}

	/** Appends entries. Any existing entries at or after the first new index are replaced. */
	append(entries: readonly Entry[]): void {
		const head = entries[0];
		if (!head) return;
		const first = this.firstIndex();
		if (head.index < first) {
			this.append(entries.slice(first - head.index));
			return;
		}
		invariant(
			head.index <= this.lastIndex() + 1,
			'gap in the log: last index %d, append at %d',
			this.lastIndex(),
			head.index
		);
		this.disk.entries.length = head.index - first;
		this.disk.entries.push(...entries);
	}

	/** Replaces the whole log by a snapshot received from the leader. Throws SnapshotOutOfDate. */
	applySnapshot(snapshot: Snapshot): void {
		if (this.disk.snapshot.index >= snapshot.index) throw new SnapshotOutOfDate();
		this.disk.snapshot = snapshot;
		this.disk.compacted = { term: snapshot.term, index: snapshot.index };
		this.disk.entries = [];
	}

	/** Stores a snapshot of the application's state at `index`, without compacting the log. @throws SnapshotOutOfDate */
	createSnapshot(index: number, confState: ConfState, data: unknown): Snapshot {
		if (index <= this.disk.snapshot.index) throw new SnapshotOutOfDate();
		invariant(index <= this.lastIndex(), 'snapshot at %d beyond last index %d', index, this.lastIndex());
		this.disk.snapshot = { term: this.term(index), index, confState, data };
		return this.disk.snapshot;
	}

	/** Discards the entries up to and including `index`. @throws Compacted if they were already discarded */
	compact(index: number): void {
		if (index <= this.disk.compacted.index) throw new Compacted();
		invariant(index <= this.lastIndex(), 'compaction at %d beyond last index %d', index, this.lastIndex());
		const term = this.term(index);
		this.disk.entries = this.disk.entries.slice(index - this.disk.compacted.index);
		this.disk.compacted = { term, index };
	}
}
