import type { ContainerCreateRequest } from '../../api/wire/container.ts';
import type { ApiResponse } from '../../api/wire/http.ts';
import { park, WaitQueue, type Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';
import type { NodeContainer, Requirements } from '../scheduler/node.ts';
import { JsonOmitted } from '../../sim/json-omitted.ts';
import type { SchedulerNode } from '../scheduler/node.ts';
import type { Decision } from '../scheduler/scheduler.ts';
import { sharesOf, sharesOfRc1 } from './arithmetic.ts';
import { describeRequirements } from './describe-requirements.ts';
import type { Cluster } from './cluster.ts';
import {
	moveExpressionsToLabels,
	hostPortOf,
	isPinned,
	reschedulePolicy,
	SWARM_ID_LABEL,
	requirementsOf
} from './container-config.ts';
import { messageOf, engineError } from './engine-errors.ts';
import type { CachedContainer } from './engine-reading.ts';
import type { ManagedEngine } from './engine.ts';
import { pullOn } from './pulling.ts';

/** A container that is still being created. Its name and resources are already reserved. */
interface PendingContainer {
	name: string;
	engine: ManagedEngine;
	container: NodeContainer;
	memory: number;
	cpus: number;
}

/**
 * Creates containers: checks the name, picks a node and pulls the image if needed. Source: CreateContainer in
 * cluster/swarm/cluster.go.
 */
export class ContainerCreator {
	private readonly pending = new Set<PendingContainer>();
	private readonly lockWaiters = new WaitQueue();
	private isBusy = false;

	constructor(private readonly cluster: Cluster) {}

	/**
	 * Runs `work` under the scheduler lock. Only rc1 holds this lock while it creates or removes a container, including
	 * any image pull.
	 */
	*withLock<R>(work: Process<R>): Process<R> {
		if (this.cluster.context.dialect !== 'rc1') return yield* work;
		while (this.isBusy) yield* park(this.lockWaiters);
		this.isBusy = true;
		try {
			return yield* work;
		} finally {
			this.isBusy = false;
			this.lockWaiters.notifyAll();
		}
	}

	/** @throws SwarmError */
	checkName(name: string): void {
		if (name === '') return;
		const { cluster } = this;
		if (cluster.context.dialect === 'rc1') {
			// rc1 uses its normal container lookup here, so a name that matches an ID prefix also conflicts.
			const holder = cluster.find(name);
			if (!holder) return;
			throw new SwarmError(
				`Conflict, The name ${name} is already assigned to ${holder.id}. You have to delete (or rename) that container to be able to assign ${name} to a container again.`,
				409
			);
		}
		const isTaken = cluster.containers().some(({ names }) => names.includes(name));
		if (!isTaken && ![...this.pending].some((pending) => pending.name === name)) return;
		throw new SwarmError(
			`Conflict: The name ${name} is already assigned. You have to delete (or rename) that container to be able to assign ${name} to a container again.`,
			409
		);
	}

	/**
	 * Picks an engine and creates the container on it.
	 * @throws SwarmError
	 */
	*create(given: ContainerCreateRequest, name: string, request: number): Process<CachedContainer> {
		const { context } = this.cluster;
		const { dialect, createRetry, log } = context;
		if (dialect === 'rc1') {
			this.checkName(name);
			return yield* this.withLock(this.createOnce(given, name, request));
		}
		const config = withLabels(given, context.rng.hex(64));
		reschedulePolicy(config.Labels ?? {});
		let retries = 0;
		let failure: SwarmError;
		try {
			return yield* this.createOnce(config, name, request);
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			failure = error;
		}
		// If the image couldn't be pulled, retry on an engine that already has it.
		const isMissing = /image \S* not found|No such image/.test(failure.message);
		const canMove = isMissing && !isPinned(config.Labels ?? {});
		let next =
			canMove && this.cluster.enginesWithImage(config.Image ?? '').length > 0 ? withImageAffinity(config) : undefined;
		while (next !== undefined || retries < createRetry) {
			if (next === undefined)
				log('warning', `Failed to create container: ${failure.message}, retrying`, { Name: 'Swarm' });
			try {
				return yield* this.createOnce(next ?? config, name, request);
			} catch (error) {
				if (!(error instanceof SwarmError)) throw error;
				failure = error;
			}
			next = undefined;
			retries++;
		}
		throw failure;
	}

	private *createOnce(config: ContainerCreateRequest, name: string, request: number): Process<CachedContainer> {
		const { dialect, scheduler, rng, log } = this.cluster.context;
		if (dialect !== 'rc1') this.checkName(name);
		const requirements = requirementsOf(config, dialect);
		const members = this.cluster.members();
		const nodes = members.map((engine) => engine.node([...this.pending].filter((one) => one.engine === engine)));
		const decision = scheduler.select(nodes, requirements, rng);
		const engine = members.find(({ id }) => id === decision.ranked[0]?.id);
		this.trace(decision, nodes, engine, {
			name,
			image: config.Image ?? '',
			request,
			requirements
		});
		if (!engine) throw decision.error ?? new SwarmError('No nodes available in the cluster');
		const pending = pendingOf(engine, config, name, requirements);
		this.pending.add(pending);
		try {
			return yield* this.createOn(engine, config, name);
		} catch (error) {
			if (error instanceof SwarmError && dialect !== 'rc1') {
				const { id: NodeID, name: NodeName } = engine;
				log('error', 'Failed to create container', { NodeID, NodeName, error: error.message });
			}
			throw error;
		} finally {
			this.pending.delete(pending);
		}
	}

	/** Creates the container on the given engine, silently pulling the image if it's missing. */
	private *createOn(engine: ManagedEngine, config: ContainerCreateRequest, name: string): Process<CachedContainer> {
		const { dialect } = this.cluster.context;
		const cpus = Number(config.HostConfig?.['CpuShares'] ?? 0);
		const shares = dialect === 'rc1' ? sharesOfRc1 : sharesOf;
		const body =
			cpus > 0 ? { ...config, HostConfig: { ...config.HostConfig, CpuShares: shares(cpus, engine.cpus) } } : config;
		const path = `/containers/create${name === '' ? '' : `?name=${encodeURIComponent(name)}`}`;
		const request = { method: 'POST' as const, path, body, headers: { 'Content-Type': 'application/json' } };
		let response = yield* engine.request(request);
		if (lacksImage(response, dialect === 'rc1')) {
			const error = yield* pullOn(engine, config.Image ?? '');
			if (error !== undefined) throw new SwarmError(error);
			response = yield* engine.request(request);
		}
		if (response.status >= 400) throw engineError(dialect, response);
		const { Id } = response.body as { Id: string };
		const container = yield* engine.refreshContainer(Id);
		if (!container) throw new SwarmError("Container created but refresh didn't report it back");
		return container;
	}

	private trace(
		{ passes }: Decision,
		nodes: readonly SchedulerNode[],
		engine: ManagedEngine | undefined,
		{ name, image, request, requirements }: { name: string; image: string; request: number; requirements: Requirements }
	): void {
		const { sim, machine, listenAddress: listens, strategyName } = this.cluster.context;
		sim.trace.emit({
			type: 'classic.schedule',
			where: machine,
			manager: listens,
			n: request,
			container: name,
			image,
			asks: describeRequirements(requirements),
			strategy: strategyName,
			nodes: this.cluster.members().map((each) => each.name),
			known: new JsonOmitted(
				nodes.map(({ labels, containers, usedMemory, totalMemory }) => ({
					labels,
					containers: containers.length,
					usedMemory,
					totalMemory
				}))
			),
			memory: new JsonOmitted(requirements.memory),
			passes: passes.map(({ soft, filters, ranking, error }) => ({
				soft,
				filters,
				ranking: ranking.map(({ name: node, weight }) => ({ node, weight: weight ?? 0 })),
				error
			})),
			node: engine?.name ?? ''
		});
	}
}

/** True if the response means that the image is missing. rc1 assumes this for every 404. */
function lacksImage({ status, body }: ApiResponse, isRc1: boolean): boolean {
	return status === 404 && (isRc1 || messageOf(body).includes('No such image'));
}

function pendingOf(
	engine: ManagedEngine,
	config: ContainerCreateRequest,
	name: string,
	requirements: Requirements
): PendingContainer {
	return {
		name,
		engine,
		memory: requirements.memory,
		cpus: requirements.cpus,
		container: {
			id: '',
			names: name === '' ? [] : [name],
			labels: config.Labels ?? {},
			ports: Object.values(config.HostConfig?.PortBindings ?? {}).flatMap((all) => (all ?? []).map(hostPortOf)),
			isOnHostNetwork: requirements.isOnHostNetwork,
			exposed: requirements.exposed
		}
	};
}

function withLabels(config: ContainerCreateRequest, swarmId: string): ContainerCreateRequest {
	const { env, labels } = moveExpressionsToLabels(config.Env ?? [], config.Labels ?? {});
	return { ...config, Env: env, Labels: { ...labels, [SWARM_ID_LABEL]: labels[SWARM_ID_LABEL] ?? swarmId } };
}

/** Adds an affinity for nodes that already have the image. */
function withImageAffinity(config: ContainerCreateRequest): ContainerCreateRequest {
	const { labels } = moveExpressionsToLabels([`affinity:image==${config.Image ?? ''}`], config.Labels ?? {});
	return { ...config, Labels: labels };
}
