import { parseAddress } from '../../api/tcp/address.ts';
import { dialTcp } from '../../api/tcp/client.ts';
import type { ApiHandler } from '../../api/wire/http.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { KeyStoreClient } from '../discovery/stores.ts';
import { SwarmError } from '../error.ts';
import type { Leadership } from './info.ts';
import { traceManagerState, type ManagerContext } from './context.ts';

/** Delay before a candidate retries after an error from the key-value store. */
const RETRY_DELAY_MS = 10_000;
/** Interval at which a replica polls for the current leader. The real Swarm uses a watch instead. */
const LEADER_POLL_MS = 500;

/**
 * Leader election for replicated managers. The manager that holds the lock in the key-value store is the primary.
 * Source: cli/manage.go (1.2).
 */
export class Replication {
	private isPrimary = false;
	/** The trace event that started this manager. */
	private readonly startedBy: number;
	private primary = '';

	constructor(
		private readonly context: ManagerContext,
		private readonly lock: { store: KeyStoreClient; key: string },
		private readonly advertise: string,
		private readonly ttlMs: number,
		private readonly onChange: (isPrimary: boolean) => void
	) {
		this.startedBy = context.sim.trace.cause;
		context.log('info', 'Leader Election: Cluster leadership lost');
		context.scope.spawn(this.campaign(), { name: 'leader election' });
	}

	leadership(): Leadership {
		return { isPrimary: this.isPrimary, primary: this.primary };
	}

	/** Returns a connection to the primary's API, or undefined if no primary is known. */
	dial(): ApiHandler | undefined {
		const address = this.primary === '' ? undefined : parseAddress(this.primary);
		if (!address) return undefined;
		const { net, machine } = this.context;
		return dialTcp({ net, from: machine, address, timeoutMs: 10_000 });
	}

	private *campaign(): Process {
		const { sim, log } = this.context;
		for (;;) {
			sim.trace.cause = this.startedBy;
			try {
				yield* this.campaignOnce();
			} catch (error) {
				if (!(error instanceof SwarmError)) throw error;
				this.setPrimary(false);
				log('error', error.message);
				// The real Swarm also logs this line, because losing the connection closes its watch on the leader key.
				log('error', 'Leader Election: watch leader channel closed, the store may be unavailable...');
				yield* sleep(RETRY_DELAY_MS);
				// Swarm logs this at the start of every campaign, even if the manager wasn't the leader.
				log('info', 'Leader Election: Cluster leadership lost');
			}
		}
	}

	private *campaignOnce(): Process<void> {
		const { store, key } = this.lock;
		if (this.isPrimary) {
			this.setPrimary(yield* store.acquire(key, this.advertise, this.ttlMs));
			// Renew the lock well before it expires.
			if (this.isPrimary) yield* sleep(Math.floor(this.ttlMs / 3));
			return;
		}
		const holder = yield* store.get(key);
		// Attribute a change of leader to the lock's last change or to this manager's start, whichever is later.
		const { trace } = this.context.sim;
		trace.cause = Math.max(trace.latest.get(`key ${key.replace(/^\/+/, '')}`) ?? 0, this.startedBy);
		// A lock with our own address is left over from a previous run of this manager.
		if (holder === undefined || holder === this.advertise) {
			this.setPrimary(yield* store.acquire(key, this.advertise, this.ttlMs));
			if (this.isPrimary) return;
		} else this.follow(holder);
		yield* sleep(LEADER_POLL_MS);
	}

	private setPrimary(isPrimary: boolean): void {
		if (isPrimary === this.isPrimary) return;
		this.isPrimary = isPrimary;
		this.context.log('info', `Leader Election: Cluster leadership ${isPrimary ? 'acquired' : 'lost'}`);
		// Clear the forwarding address, because the primary handles requests itself. Source: follow in cli/manage.go.
		if (isPrimary) this.primary = '';
		this.traceRole();
		this.onChange(isPrimary);
	}

	private follow(primary: string): void {
		if (primary === this.primary) return;
		this.primary = primary;
		this.context.log('info', `New leader elected: ${primary}`);
		this.traceRole();
	}

	private traceRole(): void {
		const { isPrimary } = this;
		const primary = isPrimary ? this.advertise : this.primary;
		traceManagerState(this.context, { state: 'running', role: isPrimary ? 'primary' : 'replica', primary });
	}
}
