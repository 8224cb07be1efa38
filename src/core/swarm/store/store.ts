import { invariant } from '../../sim/invariant.ts';
import { KINDS, nameOf, type Kind, type Tables, type Task } from '../objects.ts';

/** A change to one store object. `old` is set for updates and deletes. */
export type Change = {
	[K in Kind]: { op: 'create' | 'update' | 'delete'; kind: K; id: string; object: Tables[K]; old?: Tables[K] };
}[Kind];

/** A set of changes that is replicated as one Raft entry and applied by every manager. */
export interface Transaction {
	/** A short description for the Raft log diagram, such as 'scale=6' or 'task web.5'. */
	label: string;
	changes: { op: 'create' | 'update' | 'delete'; kind: Kind; id: string; object: Tables[Kind] | undefined }[];
	/** The trace event that caused this transaction. */
	cause?: number;
	/** Overrides `cause` for individual changes, by object ID. */
	causes?: Record<string, number>;
}

/** Thrown when a transaction fails. The messages match SwarmKit's manager/state/store. */
export class StoreError extends Error {
	override name = 'StoreError';
	constructor(
		readonly kind: 'exist' | 'not exist' | 'name conflict' | 'sequence conflict' | 'lost leader' | 'too large',
		message?: string
	) {
		super(message ?? STORE_ERROR_TEXT[kind]);
	}
}

const STORE_ERROR_TEXT = {
	exist: 'object already exists',
	'not exist': 'object does not exist',
	'name conflict': 'name conflicts with an existing object',
	'sequence conflict': 'update out of sequence',
	'lost leader': 'raft: failed to process the request: node lost leader status',
	'too large': "raft: raft message is too large and can't be sent"
} as const;

/** Commits transactions. Implemented by the leader's RaftHost, or by `applyAtOnce` in tests. */
export interface Proposer {
	/**
	 * Commits a transaction, applies it to the store, and calls `done`. On failure, calls `done` with an error. A
	 * transaction that fails because leadership was lost may still commit later.
	 */
	propose(transaction: Transaction, done: (error?: StoreError) => void): void;
	/** Returns the Raft index to use as the version of newly written objects. */
	version(): number;
}

/** Read access to the store. Lists are returned in creation order. */
export interface ReadTx {
	get<K extends Kind>(kind: K, id: string): Tables[K] | undefined;
	all<K extends Kind>(kind: K): Tables[K][];
	byName<K extends Kind>(kind: K, name: string): Tables[K][];
	tasksOfService(serviceId: string): Task[];
	tasksOfNode(nodeId: string): Task[];
	/** Returns all stored tasks in a replicated service's slot, including its task history. */
	tasksOfSlot(serviceId: string, slot: number): Task[];
}

/** A read-write transaction. Each write records the current `Trace.cause` as the cause of that change. */
export interface WriteTx extends ReadTx {
	/**
	 * Adds an object.
	 * @throws StoreError if its ID or name is already in use
	 */
	create<K extends Kind>(kind: K, object: Tables[K]): void;
	/**
	 * Replaces an object and gives it a new version.
	 * @throws StoreError if the object doesn't exist, its `meta.version` is stale, or its name is in use
	 */
	update<K extends Kind>(kind: K, object: Tables[K]): void;
	/** @throws StoreError if the object doesn't exist */
	delete(kind: Kind, id: string): void;
}

/** Maximum number of changes in each transaction of a batch. Source: swarmkit manager/state/store/memory.go. */
const CHANGES_PER_TRANSACTION = 200;

interface PendingUpdate {
	label: string;
	change: (tx: WriteTx) => string | void;
	done: ((error?: StoreError) => void) | undefined;
	isBatch: boolean;
	/** The trace cause at the time the update was queued. Restored when the update runs. */
	cause: number;
}

export type StoreListener = (changes: readonly Change[]) => void;

/** The object kinds whose names must be unique, ignoring case. */
const UNIQUE_NAMES: ReadonlySet<Kind> = new Set<Kind>(['service', 'network', 'secret', 'config', 'volume', 'cluster']);

class Table<T> {
	readonly rows = new Map<string, T>();
}

type TableSet = { [K in Kind]: Table<Tables[K]> };

/**
 * A manager's copy of the replicated store. Reads are synchronous. Writes go through the proposer one transaction at a
 * time, and become visible once committed.
 *
 * Source: swarmkit manager/state/store/memory.go. Not modelled: resources, extensions, and the wedged-lock timeout.
 */
export class MemoryStore implements ReadTx {
	private tables = emptyTables();
	private serviceTasks = new Map<string, Set<string>>();
	private nodeTasks = new Map<string, Set<string>>();
	private slotTasks = new Map<string, Set<string>>();
	private readonly listeners = new Set<StoreListener>();
	private readonly queue: PendingUpdate[] = [];
	private busy = false;
	private proposer: Proposer | undefined;

	constructor(private readonly clock: { timestamp(): string; readonly trace?: { cause: number } }) {}

	/**
	 * Sets the proposer when this manager becomes leader. Clearing it makes queued and future updates fail with 'lost
	 * leader'.
	 */
	setProposer(proposer: Proposer | undefined): void {
		this.proposer = proposer;
		if (proposer) return;
		this.busy = false;
		for (const update of this.queue.splice(0)) update.done?.(new StoreError('lost leader'));
	}

	get<K extends Kind>(kind: K, id: string): Tables[K] | undefined {
		return this.tables[kind].rows.get(id);
	}

	all<K extends Kind>(kind: K): Tables[K][] {
		return [...this.tables[kind].rows.values()] as Tables[K][];
	}

	byName<K extends Kind>(kind: K, name: string): Tables[K][] {
		const wanted = name.toLowerCase();
		return this.all(kind).filter((object) => nameOf(kind, object).toLowerCase() === wanted);
	}

	tasksOfService(serviceId: string): Task[] {
		return this.tasks(this.serviceTasks.get(serviceId));
	}

	tasksOfNode(nodeId: string): Task[] {
		return this.tasks(this.nodeTasks.get(nodeId));
	}

	tasksOfSlot(serviceId: string, slot: number): Task[] {
		return this.tasks(this.slotTasks.get(`${serviceId} ${slot}`));
	}

	/**
	 * Queues a transaction. After all earlier updates, runs `change`, commits its writes and calls `done`.
	 *
	 * If `change` throws a StoreError, nothing is written and `done` receives the error. If it returns a string, that
	 * replaces `label`.
	 */
	update(label: string, change: (tx: WriteTx) => string | void, done?: (error?: StoreError) => void): void {
		this.enqueue(label, change, done, false);
	}

	/**
	 * Like `update`, but splits a large set of changes into several transactions. This isn't atomic: if leadership is
	 * lost, only some of them may commit.
	 */
	batch(label: string, change: (tx: WriteTx) => string | void, done?: (error?: StoreError) => void): void {
		this.enqueue(label, change, done, true);
	}

	private enqueue(label: string, change: PendingUpdate['change'], done: PendingUpdate['done'], isBatch: boolean): void {
		this.queue.push({ label, change, done, isBatch, cause: this.clock.trace?.cause ?? 0 });
		this.next();
	}

	private next(): void {
		while (!this.busy) {
			const update = this.queue.shift();
			if (!update) return;
			const proposer = this.proposer;
			if (!proposer) {
				update.done?.(new StoreError('lost leader'));
				continue;
			}
			const { trace } = this.clock;
			const previousCause = trace?.cause ?? 0;
			if (trace) trace.cause = update.cause;
			const tx = new BufferedWriteTx(this, proposer.version(), this.clock.timestamp(), trace);
			let label: string | void;
			try {
				label = update.change(tx);
			} catch (error) {
				if (!(error instanceof StoreError)) throw error;
				update.done?.(error);
				if (trace) trace.cause = previousCause;
				continue;
			}
			const changes = tx.changes();
			if (changes.length === 0) {
				update.done?.();
				if (trace) trace.cause = previousCause;
				continue;
			}
			this.busy = true;
			const whole = { label: label ?? update.label, changes, causes: tx.causes() };
			this.proposeSequentially(proposer, update.isBatch ? splitBatch(whole) : [whole], update.cause, (error) => {
				// If the proposer changed while this transaction was in flight, `setProposer` has already reset `busy`.
				if (this.proposer === proposer) this.busy = false;
				update.done?.(error);
				this.next();
			});
			if (trace) trace.cause = previousCause;
		}
	}

	private proposeSequentially(
		proposer: Proposer,
		[first, ...rest]: readonly TransactionPart[],
		cause: number,
		done: (error?: StoreError) => void
	): void {
		const { label, changes, causes } = first!;
		proposer.propose({ label, changes, cause, ...(causes ? { causes } : {}) }, (error) => {
			if (error || rest.length === 0) return done(error);
			const { trace } = this.clock;
			const previousCause = trace?.cause ?? 0;
			if (trace) trace.cause = cause;
			this.proposeSequentially(proposer, rest, cause, done);
			if (trace) trace.cause = previousCause;
		});
	}

	/** Applies a committed transaction and notifies the watchers. Called by the RaftHost on every manager. */
	apply(transaction: Transaction): readonly Change[] {
		const changes: Change[] = [];
		for (const { op, kind, id, object } of transaction.changes) {
			const rows = this.tables[kind].rows as Map<string, Tables[Kind]>;
			const old = rows.get(id);
			if (op === 'delete') {
				if (!old) continue;
				rows.delete(id);
				changes.push({ op, kind, id, object: old, old } as Change);
			} else {
				invariant(object, 'a write without an object', kind, id);
				rows.set(id, object);
				changes.push({ op: old ? 'update' : 'create', kind, id, object, ...(old ? { old } : {}) } as Change);
			}
			if (kind === 'task') this.index(old as Task | undefined, op === 'delete' ? undefined : (object as Task));
		}
		for (const listener of [...this.listeners]) listener(changes);
		return changes;
	}

	/** Calls `listener` synchronously after each applied transaction. Returns a function that unregisters it. */
	watch(listener: StoreListener): () => void {
		this.listeners.add(listener);
		return () => this.listeners.delete(listener);
	}

	/** Returns all objects, for a Raft snapshot. The objects are shared, not copied. */
	snapshot(): Transaction['changes'] {
		return KINDS.flatMap((kind) =>
			this.all(kind).map((object) => ({ op: 'create' as const, kind, id: object.id, object }))
		);
	}

	/** Replaces the store's contents with a snapshot. */
	restore(snapshot: Transaction['changes']): readonly Change[] {
		const gone = this.snapshot().map((row) => ({ ...row, op: 'delete' as const }));
		this.tables = emptyTables();
		this.serviceTasks = new Map();
		this.nodeTasks = new Map();
		this.slotTasks = new Map();
		const applied = this.apply({ label: 'snapshot', changes: snapshot });
		const kept = new Set(snapshot.map((row) => `${row.kind} ${row.id}`));
		return [...(gone.filter((row) => !kept.has(`${row.kind} ${row.id}`)) as Change[]), ...applied];
	}

	private tasks(ids: ReadonlySet<string> | undefined): Task[] {
		return ids ? [...ids].map((id) => this.tables.task.rows.get(id)!) : [];
	}

	private index(old: Task | undefined, task: Task | undefined): void {
		move(this.serviceTasks, old?.serviceId, task?.serviceId, (old ?? task)!.id);
		move(this.nodeTasks, old?.nodeId, task?.nodeId, (old ?? task)!.id);
		// A task's slot never changes, so only update this index on create and delete.
		if (!old || !task) move(this.slotTasks, old && slotOf(old), task && slotOf(task), (old ?? task)!.id);
	}
}

/** Creates a proposer that applies transactions immediately, without Raft. Used in tests. */
export function applyAtOnce(store: MemoryStore): Proposer {
	let index = 0;
	return {
		propose(transaction, done) {
			index++;
			store.apply(transaction);
			done();
		},
		version: () => index
	};
}

type TransactionPart = Pick<Transaction, 'label' | 'changes'> & { causes: Transaction['causes'] | undefined };

function splitBatch({ label, changes, causes }: TransactionPart): TransactionPart[] {
	const count = Math.ceil(changes.length / CHANGES_PER_TRANSACTION);
	if (count <= 1) return [{ label, changes, causes }];
	return Array.from({ length: count }, (_, i) => ({
		label: `${label} ${i + 1}/${count}`,
		changes: changes.slice(i * CHANGES_PER_TRANSACTION, (i + 1) * CHANGES_PER_TRANSACTION),
		causes
	}));
}

function emptyTables(): TableSet {
	return {
		node: new Table(),
		service: new Table(),
		task: new Table(),
		network: new Table(),
		secret: new Table(),
		config: new Table(),
		volume: new Table(),
		cluster: new Table()
	};
}

const slotOf = ({ serviceId = '', slot }: Task): string => `${serviceId} ${slot}`;

function move(map: Map<string, Set<string>>, from: string | undefined, to: string | undefined, id: string): void {
	if (from === to) return;
	if (from) {
		const set = map.get(from);
		set?.delete(id);
		if (set?.size === 0) map.delete(from);
	}
	if (to) {
		const set = map.get(to);
		if (set) set.add(id);
		else map.set(to, new Set([id]));
	}
}

/** An uncommitted transaction. Buffers writes, and merges them into the results of reads. */
class BufferedWriteTx implements WriteTx {
	private readonly written = new Map<
		string,
		{ op: 'create' | 'update' | 'delete'; kind: Kind; id: string; object: Tables[Kind] | undefined }
	>();

	constructor(
		private readonly base: MemoryStore,
		private readonly version: number,
		private readonly now: string,
		private readonly trace: { readonly cause: number } | undefined
	) {
		this.cause = trace?.cause;
	}

	/** The trace cause at the start of the transaction. */
	private readonly cause: number | undefined;
	private ownCauses: Record<string, number> | undefined;

	/** Returns the trace causes of individual changes, or undefined if they all share the transaction's cause. */
	causes(): Transaction['causes'] {
		return this.ownCauses;
	}

	private recordCause(id: string): void {
		if (this.trace && (this.ownCauses || this.trace.cause !== this.cause)) {
			(this.ownCauses ??= {})[id] = this.trace.cause;
		}
	}

	changes(): Transaction['changes'] {
		return [...this.written.values()];
	}

	get<K extends Kind>(kind: K, id: string): Tables[K] | undefined {
		const written = this.written.get(`${kind} ${id}`);
		if (written) return written.object as Tables[K] | undefined;
		return this.base.get(kind, id);
	}

	all<K extends Kind>(kind: K): Tables[K][] {
		return this.merged(kind, this.base.all(kind), () => true);
	}

	byName<K extends Kind>(kind: K, name: string): Tables[K][] {
		const wanted = name.toLowerCase();
		return this.all(kind).filter((object) => nameOf(kind, object).toLowerCase() === wanted);
	}

	tasksOfService(serviceId: string): Task[] {
		return this.merged('task', this.base.tasksOfService(serviceId), (task) => task.serviceId === serviceId);
	}

	tasksOfNode(nodeId: string): Task[] {
		return this.merged('task', this.base.tasksOfNode(nodeId), (task) => task.nodeId === nodeId);
	}

	tasksOfSlot(serviceId: string, slot: number): Task[] {
		const belongs = (task: Task): boolean => task.serviceId === serviceId && task.slot === slot;
		return this.merged('task', this.base.tasksOfSlot(serviceId, slot), belongs);
	}

	create<K extends Kind>(kind: K, object: Tables[K]): void {
		if (this.get(kind, object.id)) throw new StoreError('exist');
		this.checkName(kind, object);
		const meta = { version: { index: this.version }, createdAt: this.now, updatedAt: this.now };
		this.put('create', kind, { ...object, meta });
	}

	update<K extends Kind>(kind: K, object: Tables[K]): void {
		const old = this.get(kind, object.id);
		if (!old) throw new StoreError('not exist');
		if (old.meta.version.index !== object.meta.version.index) throw new StoreError('sequence conflict');
		this.checkName(kind, object);
		this.put('update', kind, {
			...object,
			meta: { ...old.meta, version: { index: this.version }, updatedAt: this.now }
		});
	}

	delete(kind: Kind, id: string): void {
		if (!this.get(kind, id)) throw new StoreError('not exist');
		this.recordCause(id);
		const key = `${kind} ${id}`;
		if (this.base.get(kind, id)) this.written.set(key, { op: 'delete', kind, id, object: undefined });
		else this.written.delete(key);
	}

	private put(op: 'create' | 'update', kind: Kind, object: Tables[Kind]): void {
		this.recordCause(object.id);
		const key = `${kind} ${object.id}`;
		const before = this.written.get(key);
		const first = before?.op === 'create' ? 'create' : before?.op === 'delete' ? 'update' : op;
		this.written.set(key, { op: first, kind, id: object.id, object });
	}

	private checkName(kind: Kind, object: Tables[Kind]): void {
		if (!UNIQUE_NAMES.has(kind)) return;
		if (this.byName(kind, nameOf(kind, object)).some((other) => other.id !== object.id))
			throw new StoreError('name conflict');
	}

	private merged<K extends Kind>(kind: K, base: Tables[K][], belongs: (object: Tables[K]) => boolean): Tables[K][] {
		if (this.written.size === 0) return base;
		const list: Tables[K][] = [];
		const seen = new Set<string>();
		for (const object of base) {
			seen.add(object.id);
			const now = this.get(kind, object.id);
			if (now && belongs(now)) list.push(now);
		}
		for (const row of this.written.values()) {
			if (row.kind !== kind || row.object === undefined || seen.has(row.id)) continue;
			if (belongs(row.object as Tables[K])) list.push(row.object as Tables[K]);
		}
		return list;
	}
}
