import { invariant } from './invariant.ts';
import type { Entry, EntryId, Snapshot } from './message.ts';

/**
 * The tail of the log that hasn't been persisted yet, and is lost in a crash. It takes precedence over any stored
 * entries at or after `offset`.
 *
 * Source: etcd/raft log_unstable.go.
 */
export class Unstable {
	/** A snapshot received from the leader that replaces everything before `offset`. */
	snapshot: Snapshot | undefined;
	/** The log index of `entries[0]`. */
	offset: number;
	private entries: Entry[] = [];
	/** Entries below this index have been included in a Ready, and are being persisted. */
	private offsetInProgress: number;
	private snapshotInProgress = false;

	constructor(offset: number) {
		this.offset = offset;
		this.offsetInProgress = offset;
	}

	lastIndex(): number | undefined {
		if (this.entries.length > 0) return this.offset + this.entries.length - 1;
		return this.snapshot?.index;
	}

	term(index: number): number | undefined {
		if (index >= this.offset) return this.entries[index - this.offset]?.term;
		return this.snapshot?.index === index ? this.snapshot.term : undefined;
	}

	get hasEntries(): boolean {
		return this.entries.length > 0;
	}

	hasNextEntries(): boolean {
		return this.offsetInProgress < this.offset + this.entries.length;
	}

	/** Returns the entries that haven't been included in a Ready yet. */
	nextEntries(): readonly Entry[] {
		return this.hasNextEntries() ? this.entries.slice(this.offsetInProgress - this.offset) : [];
	}

	nextSnapshot(): Snapshot | undefined {
		return this.snapshotInProgress ? undefined : this.snapshot;
	}

	acceptInProgress(): void {
		this.offsetInProgress = this.offset + this.entries.length;
		if (this.snapshot) this.snapshotInProgress = true;
	}

	/**
	 * Drops the entries up to `id`, now that they have been persisted. Does nothing if that entry has since been
	 * overwritten.
	 */
	stableTo(id: EntryId): void {
		if (id.index < this.offset || this.term(id.index) !== id.term) return;
		this.entries = this.entries.slice(id.index + 1 - this.offset);
		this.offset = id.index + 1;
		this.offsetInProgress = Math.max(this.offsetInProgress, this.offset);
	}

	stableSnapshotTo(index: number): void {
		if (this.snapshot?.index !== index) return;
		this.snapshot = undefined;
		this.snapshotInProgress = false;
	}

	restore(snapshot: Snapshot): void {
		this.snapshot = snapshot;
		this.snapshotInProgress = false;
		this.offset = this.offsetInProgress = snapshot.index + 1;
		this.entries = [];
	}

	truncateAndAppend(entries: readonly Entry[]): void {
		const from = entries[0]!.index;
		const end = this.offset + this.entries.length;
		invariant(from <= end, 'append at %d leaves a gap after %d', from, end - 1);
		if (from <= this.offset) {
			this.entries = [...entries];
			this.offset = this.offsetInProgress = from;
			return;
		}
		this.entries.length = from - this.offset;
		this.entries.push(...entries);
		this.offsetInProgress = Math.min(this.offsetInProgress, from);
	}

	/** Returns the entries in [lo, hi), which must all be unstable. */
	slice(lo: number, hi: number): readonly Entry[] {
		return this.entries.slice(lo - this.offset, hi - this.offset);
	}
}
