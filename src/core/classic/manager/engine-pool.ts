import { sleep, type Process } from '../../sim/process.ts';
import type { EventMessage } from '../../api/wire/system.ts';
import { SwarmError } from '../error.ts';
import { ManagedEngine } from './engine.ts';
import type { ManagerContext } from './context.ts';

export type EngineEvent = 'connect' | 'disconnect' | 'reconnect';

/** Interval at which Swarm 1.2 checks whether pending engines are due for a retry. */
const PENDING_MS = 10_000;
const PENDING_WAIT_MS = 30_000;

export interface EnginePoolListener {
	/** Called for each Docker event from an engine. */
	event: (engine: ManagedEngine, message: EventMessage) => void;
	state: (engine: ManagedEngine, event: EngineEvent) => void;
}

/** Tracks the engines found through discovery. Each engine is pending until it has been validated. */
export class EnginePool {
	/** All engines, keyed by address. */
	readonly engines = new Map<string, ManagedEngine>();
	/** Addresses whose first connection attempt is in progress. */
	private readonly connecting = new Set<string>();

	constructor(
		private readonly context: ManagerContext,
		private readonly listener: EnginePoolListener
	) {
		if (context.dialect !== 'rc1') context.scope.spawn(this.pendingLoop(), { name: 'pending engines' });
	}

	members(): ManagedEngine[] {
		return [...this.engines.values()].filter((engine) => engine.isMember);
	}

	/** Removes engines that are no longer in `addresses`, then adds new ones. rc1 never removes engines. */
	update(addresses: readonly string[]): void {
		const { dialect, scope } = this.context;
		if (dialect !== 'rc1') {
			for (const engine of [...this.engines.values()]) if (!addresses.includes(engine.address)) this.remove(engine);
		}
		for (const address of addresses) {
			if (this.engines.has(address) || this.connecting.has(address)) continue;
			this.connecting.add(address);
			const engine = new ManagedEngine(address, this.context, {
				event: this.listener.event,
				state: (from, event) => {
					this.trace(from, event);
					if (event !== 'changed') this.listener.state(from, event);
				}
			});
			scope.spawn(this.add(engine), { name: `add ${address}`, onExit: () => this.connecting.delete(address) });
		}
	}

	private *add(engine: ManagedEngine): Process {
		const { dialect, log } = this.context;
		// rc1 doesn't list pending engines. It retries an unreachable engine on the next discovery update.
		if (dialect !== 'rc1' && !this.engines.has(engine.address)) {
			this.engines.set(engine.address, engine);
			this.trace(engine, 'found');
		}
		try {
			yield* engine.connect();
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			if (dialect === 'rc1') log('error', error.message);
			else log('debug', `Failed to validate pending node: ${error.message}`, { Addr: engine.address });
			return 1;
		}
		this.accept(engine);
		return 0;
	}

	private accept(engine: ManagedEngine): void {
		const { dialect, log } = this.context;
		if (engine.state === 'Disconnected') return;
		const existing = this.members().find((other) => other !== engine && other.id === engine.id);
		if (existing) {
			this.rejectDuplicate(engine, existing);
			return;
		}
		this.engines.set(engine.address, engine);
		engine.join();
		if (dialect !== 'rc1') log('info', `Registered Engine ${engine.name} at ${engine.address}`);
		engine.startMonitoring();
		this.trace(engine, 'connect');
		this.listener.state(engine, 'connect');
	}

	/**
	 * Rejects an engine whose ID is already in use, which happens with cloned machines. Source: AddNode (rc1),
	 * validatePendingEngine (1.2.5).
	 */
	private rejectDuplicate(engine: ManagedEngine, existing: ManagedEngine): void {
		const { dialect, log } = this.context;
		const shared = `ID duplicated. ${engine.id} shared by`;
		if (dialect === 'rc1') {
			if (engine.ip !== existing.ip) log('error', `${shared} ${existing.ip} and ${engine.ip}`);
			log('error', 'node was already added to the cluster');
			return;
		}
		log('error', `${shared} ${existing.address} and ${engine.address}`);
		// The engine stays pending, so it's retried in case the conflict gets fixed.
		engine.setError(`${shared} this node ${engine.address} and another node ${existing.address}`);
	}

	private remove(engine: ManagedEngine): void {
		this.engines.delete(engine.address);
		engine.disconnect();
		this.context.log('info', `Removed Engine ${engine.name}`);
		this.trace(engine, 'removed');
		this.listener.state(engine, 'disconnect');
	}

	/** Source: monitorPendingEngines and TimeToValidate. */
	private *pendingLoop(): Process {
		const { sim, net, scope } = this.context;
		for (;;) {
			yield* sleep(PENDING_MS);
			for (const engine of this.engines.values()) {
				if (engine.isMember) continue;
				const due = PENDING_WAIT_MS + 1000 * 2 ** Math.min(14, engine.failures);
				if (sim.wallMs - engine.updatedAtMs <= due) continue;
				engine.updatedAtMs = sim.wallMs;
				sim.trace.cause = net.faults.recoveryCause(engine.machine);
				scope.spawn(this.add(engine), { name: `add ${engine.address}` });
			}
		}
	}

	private trace(engine: ManagedEngine, event: 'found' | 'removed' | 'changed' | EngineEvent): void {
		const { sim, machine, listenAddress: listens } = this.context;
		sim.trace.emit({
			type: 'classic.engine',
			where: machine,
			manager: listens,
			address: engine.address,
			name: engine.name,
			machine: engine.machine,
			state: engine.state,
			event
		});
	}
}
