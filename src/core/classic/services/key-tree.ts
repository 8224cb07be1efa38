import { WaitQueue } from '../../sim/process.ts';
import type { Sim } from '../../sim/sim.ts';

export type ServiceName = 'hub' | 'consul' | 'etcd' | 'zookeeper';

export interface KeyEntry {
	value: string;
	created: number;
	modified: number;
	/** Virtual time at which the key expires, or undefined if it has no TTL. */
	expiresAt: number | undefined;
	/** ID of the session that owns the key, or '' if there is none. */
	session: string;
}

/**
 * The storage behind a discovery service. Keys survive reboots. Every change increments `index` and wakes up watchers.
 */
export class KeyTree {
	/** Index of the latest change. Starts at 1, because Consul queries with index 0 don't block. */
	index = 1;
	readonly changed = new WaitQueue();
	private readonly entries = new Map<string, KeyEntry>();

	constructor(
		private readonly sim: Sim,
		private readonly where: string,
		private readonly service: ServiceName
	) {}

	get(key: string): KeyEntry | undefined {
		return this.entries.get(key);
	}

	/** Returns the entries whose keys start with `prefix`, sorted by key. */
	withPrefix(prefix: string): [string, KeyEntry][] {
		return [...this.entries].filter(([key]) => key.startsWith(prefix)).sort(([a], [b]) => (a < b ? -1 : 1));
	}

	set(key: string, value: string, options: { ttlMs?: number; session?: string } = {}): KeyEntry {
		const { sim } = this;
		const old = this.entries.get(key);
		const index = ++this.index;
		const entry: KeyEntry = {
			value,
			created: old?.created ?? index,
			modified: index,
			expiresAt: options.ttlMs === undefined ? undefined : sim.now + options.ttlMs,
			session: options.session ?? ''
		};
		this.entries.set(key, entry);
		this.scheduleExpiry(key, entry);
		this.notifyChange(key, value, old ? 'refreshed' : 'created', options.ttlMs);
		return entry;
	}

	/** Extends a key's TTL without notifying watchers, like a session heartbeat. */
	renew(key: string, ttlMs: number): void {
		const entry = this.entries.get(key);
		if (!entry) return;
		entry.expiresAt = this.sim.now + ttlMs;
		this.scheduleExpiry(key, entry);
		this.emit(key, entry.value, 'refreshed', ttlMs);
	}

	delete(key: string, why: 'deleted' | 'expired' = 'deleted'): boolean {
		const entry = this.entries.get(key);
		if (!entry) return false;
		this.entries.delete(key);
		this.index++;
		this.notifyChange(key, entry.value, why, undefined);
		return true;
	}

	private scheduleExpiry(key: string, entry: KeyEntry): void {
		if (entry.expiresAt === undefined) return;
		this.sim.after(entry.expiresAt - this.sim.now, () => {
			const current = this.entries.get(key);
			if (current === entry && entry.expiresAt !== undefined && entry.expiresAt <= this.sim.now) {
				// In the trace, attribute the expiry to the shutdown of the process that registered the key.
				const { trace } = this.sim;
				trace.cause = trace.latest.get(`${entry.value} stopped`) ?? 0;
				this.delete(key, 'expired');
			}
		});
	}

	private notifyChange(
		key: string,
		value: string,
		op: 'created' | 'refreshed' | 'deleted' | 'expired',
		ttlMs?: number
	): void {
		this.emit(key, value, op, ttlMs);
		const { trace } = this.sim;
		if (op !== 'refreshed') trace.latest.set(`key ${key.replace(/^\/+/, '')}`, trace.cause);
		this.changed.notifyAll();
	}

	private emit(key: string, value: string, op: 'created' | 'refreshed' | 'deleted' | 'expired', ttlMs?: number): void {
		const { where, service } = this;
		this.sim.trace.emit({ type: 'discovery.key', where, service, key, value, op, ttlMs: ttlMs ?? 0 });
	}
}
