import type { EventMessage } from '../../api/wire/system.ts';
import { SwarmError } from '../error.ts';
import { NO_REQUIREMENTS } from '../scheduler/node.ts';
import { naturalCompare } from './arithmetic.ts';
import type { CachedContainer } from './engine-reading.ts';
import type { ManagedEngine } from './engine.ts';
import { findContainer, findContainerRc1, matchesImage } from './lookup.ts';
import { ContainerCreator } from './container-creator.ts';
import type { ManagerContext } from './context.ts';
import { EnginePool, type EngineEvent } from './engine-pool.ts';

type Listener = (engine: ManagedEngine, message: EventMessage | EngineEvent) => void;

/** Presents all engines of a manager as a single cluster. */
export class Cluster {
	readonly creator: ContainerCreator;
	private readonly pool: EnginePool;
	private readonly eventListeners = new Set<Listener>();
	/** Number of clients subscribed to /events. */
	eventStreams = 0;
	/** Callback for the primary's watchdog. It runs after all other listeners. */
	onEngine: ((engine: ManagedEngine, event: EngineEvent) => void) | undefined;

	constructor(readonly context: ManagerContext) {
		this.pool = new EnginePool(context, {
			event: (engine, message) => this.broadcast(engine, message),
			state: (engine, event) => {
				this.broadcast(engine, event);
				this.onEngine?.(engine, event);
			}
		});
		this.creator = new ContainerCreator(this);
	}

	/** Updates the set of engines to match the addresses from discovery. */
	update(addresses: readonly string[]): void {
		this.pool.update(addresses);
	}

	/** Returns the validated engines, excluding those still pending. */
	members(): ManagedEngine[] {
		return this.pool.members();
	}

	at(address: string): ManagedEngine | undefined {
		return this.pool.engines.get(address);
	}

	/** Returns all engines in the order that `docker info` lists them. */
	listedEngines(): ManagedEngine[] {
		const all = [...this.pool.engines.values()];
		// rc1 iterates over a Go map, so its order is random.
		if (this.context.dialect === 'rc1') return this.context.rng.fork(`order at ${this.context.sim.now}`).shuffle(all);
		return all.sort((a, b) => naturalCompare(displayName(a), displayName(b)) || naturalCompare(a.address, b.address));
	}

	containers(): CachedContainer[] {
		return this.members().flatMap((engine) => [...engine.containers.values()]);
	}

	find(term: string): CachedContainer | undefined {
		return (this.context.dialect === 'rc1' ? findContainerRc1 : findContainer)(this.containers(), term);
	}

	enginesWithImage(name: string, matchTag = true): ManagedEngine[] {
		return this.members().filter((engine) =>
			engine.images.some(({ Id, RepoTags }) => matchesImage(Id, RepoTags ?? [], name, matchTag))
		);
	}

	/**
	 * Picks an engine for a request that doesn't target a container. Swarm 1.2 uses the scheduler, and rc1 picks a random
	 * healthy engine. Source: RANDOMENGINE (1.2.5), proxyRandom (rc1).
	 * @throws SwarmError
	 */
	anyEngine(constraints: readonly string[] = []): ManagedEngine {
		const { dialect, scheduler, rng } = this.context;
		const members = this.members();
		if (dialect === 'rc1') {
			const healthy = members.filter((engine) => engine.isHealthy);
			if (healthy.length === 0) throw new SwarmError('No healthy node available in the cluster');
			return healthy[rng.int(healthy.length)]!;
		}
		const { ranked, error } = scheduler.select(
			members.map((engine) => engine.node([])),
			{ ...NO_REQUIREMENTS, constraints },
			rng
		);
		const engine = members.find(({ id }) => id === ranked[0]?.id);
		if (!engine) throw error ?? new SwarmError('No nodes available in the cluster');
		return engine;
	}

	listen(listener: Listener): () => void {
		this.eventListeners.add(listener);
		return () => this.eventListeners.delete(listener);
	}

	private broadcast(engine: ManagedEngine, message: EventMessage | EngineEvent): void {
		for (const listener of [...this.eventListeners]) listener(engine, message);
	}
}

export function displayName(engine: ManagedEngine): string {
	return engine.name === '' ? '(unknown)' : engine.name;
}
