import type { ContainerCreateRequest } from '../../api/wire/container.ts';
import type { Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';
import type { Cluster } from './cluster.ts';
import { reschedulePolicy } from './container-config.ts';
import type { CachedContainer } from './engine-reading.ts';
import type { ManagedEngine } from './engine.ts';

/**
 * Starts the watchdog, which moves containers with a reschedule policy off failed engines. Returns a function that
 * stops it. Source: cluster/watchdog.go (1.2).
 */
export function startWatchdog(cluster: Cluster): () => void {
	const { scope, log } = cluster.context;
	log('debug', 'Watchdog enabled');
	cluster.onEngine = (engine, event) => {
		if (event === 'disconnect') scope.spawn(reschedule(cluster, engine), { name: `reschedule ${engine.name}` });
		else scope.spawn(removeDuplicates(cluster, engine), { name: `remove duplicates on ${engine.name}` });
	};
	return () => (cluster.onEngine = undefined);
}

function* reschedule(cluster: Cluster, engine: ManagedEngine): Process {
	const { log } = cluster.context;
	log('debug', `Node ${engine.id} failed - rescheduling containers`);
	for (const container of [...engine.containers.values()]) {
		if (!isEligible(container)) {
			log('debug', `Skipping rescheduling of ${container.id} based on rescheduling policies`);
			continue;
		}
		// Remove the old container from the cache so that its name can be reused.
		engine.containers.delete(container.id);
		const name = container.names[0] ?? '';
		let replacement: CachedContainer;
		try {
			replacement = yield* cluster.creator.create(configOf(container), name, 0);
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			log('error', `Failed to reschedule container ${container.id}: ${error.message}`);
			engine.containers.set(container.id, container);
			continue;
		}
		log(
			'info',
			`Rescheduled container ${container.id} from ${engine.name} to ${replacement.engineName} as ${replacement.id}`
		);
		if (!container.info.State.Running) continue;
		log('info', `Container ${container.id} was running, starting container ${replacement.id}`);
		try {
			yield* replacement.engine.request({ method: 'POST', path: `/containers/${replacement.id}/start` });
			yield* replacement.engine.refreshContainer(replacement.id);
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			log('error', `Failed to start rescheduled container ${replacement.id}: ${error.message}`);
		}
	}
	return 0;
}

function isEligible({ info }: CachedContainer): boolean {
	try {
		return reschedulePolicy(info.Config.Labels ?? {}) === 'on-node-failure';
	} catch (error) {
		if (error instanceof SwarmError) return false;
		throw error;
	}
}

/** Builds a request that recreates the container with the same configuration and Swarm ID. */
function configOf({ info, engine }: CachedContainer): ContainerCreateRequest {
	const shares = Number(info.HostConfig['CpuShares'] ?? 0);
	return {
		...info.Config,
		HostConfig: {
			...info.HostConfig,
			...(shares > 0 ? { CpuShares: Math.floor((shares * engine.cpus) / 1024) } : {})
		}
	};
}

/** Removes containers from a reconnected engine if they were rescheduled while it was down. */
function* removeDuplicates(cluster: Cluster, engine: ManagedEngine): Process {
	const { log } = cluster.context;
	log('debug', `removing duplicate containers from Node ${engine.id}`);
	try {
		yield* engine.refreshContainers();
	} catch (error) {
		if (!(error instanceof SwarmError)) throw error;
	}
	for (const container of [...engine.containers.values()]) {
		if (container.swarmId === '') continue;
		const other = cluster.containers().find((one) => one.engine !== engine && one.swarmId === container.swarmId);
		if (!other) continue;
		log('debug', `container ${container.id} was rescheduled on node ${other.engineName}, removing it`);
		try {
			yield* engine.request({ method: 'DELETE', path: `/containers/${container.id}?force=1&v=1` });
			engine.containers.delete(container.id);
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			log(
				'error',
				`Failed to remove duplicate container ${container.id} on node ${other.engineName}: ${error.message}`
			);
		}
	}
	return 0;
}
