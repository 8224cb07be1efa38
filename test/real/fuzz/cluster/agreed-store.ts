import { KINDS, type Kind, type Tables } from '../../../../src/core/swarm/objects.ts';
import type { SnapshotData, TransactionEntry } from '../../../../src/core/swarm/manager/raft/raft-entry.ts';
import type { Transaction } from '../../../../src/core/swarm/store/store.ts';
import type { TracedEvent } from '../../../../src/core/sim/trace.ts';
import type { World } from '../../../../src/core/world/world.ts';

/** One object before and after a transaction. */
export type AgreedChange = {
	[K in Kind]: { kind: K; id: string; old: Tables[K] | undefined; object: Tables[K] | undefined };
}[Kind];

type AllTables = { [K in Kind]: Map<string, Tables[K]> };

/**
 * The committed cluster state, rebuilt from the Raft logs on the managers' disks. It's independent of the simulation's store, so
 * a bug in the store can't affect it.
 */
export class AgreedStore {
	readonly tables = Object.fromEntries(KINDS.map((kind) => [kind, new Map()])) as unknown as AllTables;
	index = 0;
	private readonly listeners: ((changes: readonly AgreedChange[]) => void)[] = [];

	constructor(private readonly world: World) {}

	/** Calls the listener once per transaction, when the first manager has applied it. */
	onCommit(listener: (changes: readonly AgreedChange[]) => void): void {
		this.listeners.push(listener);
	}

	see(event: TracedEvent): void {
		if (event.type !== 'store.apply' || event.index <= this.index) return;
		const storage = this.world.machine(event.where).swarmDisk.raft?.storage;
		if (!storage) return;
		if (storage.compacted.index > this.index) this.apply((storage.snapshot.data as SnapshotData).rows);
		this.index = Math.max(this.index, storage.compacted.index);
		while (this.index < event.index) {
			const entry = storage.entries[this.index - storage.compacted.index];
			this.index++;
			if (entry?.type === 'normal' && entry.data !== null)
				this.apply((entry.data as TransactionEntry).transaction.changes);
		}
	}

	private apply(rows: Transaction['changes']): void {
		const changes = rows.map(({ op, kind, id, object }) => {
			const table = this.tables[kind] as Map<string, Tables[Kind]>;
			const old = table.get(id);
			if (op === 'delete') table.delete(id);
			else table.set(id, object!);
			return { kind, id, old, object: op === 'delete' ? undefined : object } as AgreedChange;
		});
		for (const listener of this.listeners) listener(changes);
	}
}
