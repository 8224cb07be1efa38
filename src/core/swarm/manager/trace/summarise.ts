import { credentialsOf } from '../../../formats/registry-auth.ts';
import { JsonOmitted } from '../../../sim/json-omitted.ts';
import type {
	ClusterSummary,
	NodeSummary,
	NetworkSummary,
	PortSummary,
	ServiceSummary,
	StoreChange,
	TaskSummary,
	UpdatePace
} from '../../../trace-events.ts';
import {
	MILLISECOND,
	nameOf,
	type Cluster,
	type Network,
	type PortConfig,
	type Service,
	type SwarmNode,
	type Task,
	type TaskSpec,
	type UpdateConfig
} from '../../objects.ts';
import { serviceTemplateHash, taskTemplateHash } from '../../orchestrator/template-hash.ts';
import type { Change } from '../../store/store.ts';
import { stateName } from '../../task-state.ts';
import { amountOf, serviceSettings } from './service-settings.ts';
import { machineOf } from '../../machine-name.ts';

/** Data that summaries need but store objects don't contain. */
export interface SummaryContext {
	/** Unix time in milliseconds at virtual time 0. */
	readonly epochMs: number;
	/** Returns a service's zero-based place in the diagrams. */
	orderOf(serviceId: string): number;
	/** Returns the ID of the task that `taskId` replaces, or '' if there is none. */
	predecessorOf(taskId: string): string;
}

export function summariseNode(node: SwarmNode): NodeSummary {
	return {
		id: node.id,
		hostname: machineOf(node) ?? '',
		role: node.role === 'MANAGER' ? 'manager' : 'worker',
		availability: node.spec.availability.toLowerCase() as NodeSummary['availability'],
		state: node.status.state.toLowerCase() as NodeSummary['state'],
		message: node.status.message ?? '',
		address: node.status.addr ?? '',
		labels: new JsonOmitted({ ...node.spec.annotations.labels }),
		resources: new JsonOmitted(amountOf(node.description?.resources))
	};
}

function summarisePort(port: PortConfig): PortSummary {
	return {
		protocol: port.protocol.toLowerCase() as PortSummary['protocol'],
		target: port.targetPort,
		published: port.publishedPort ?? 0,
		mode: port.publishMode === 'HOST' ? 'host' : 'ingress'
	};
}

export function serviceMode(service: Service): ServiceSummary['mode'] {
	const { spec } = service;
	if (spec.global) return 'global';
	if (spec.replicatedJob) return 'replicated-job';
	if (spec.globalJob) return 'global-job';
	return 'replicated';
}

export function summariseService(service: Service, context: SummaryContext): ServiceSummary {
	const { spec } = service;
	const stack = spec.annotations.labels?.['com.docker.stack.namespace'];
	return {
		id: service.id,
		name: spec.annotations.name,
		...(stack ? { stack } : {}),
		image: spec.task.container?.image ?? '',
		mode: serviceMode(service),
		replicas: spec.replicated?.replicas ?? spec.replicatedJob?.totalCompletions ?? 0,
		ports: (service.endpoint?.ports ?? spec.endpoint?.ports ?? []).map(summarisePort),
		specVersion: service.specVersion?.index ?? 0,
		template: serviceTemplateHash(service),
		order: context.orderOf(service.id),
		updateState: service.updateStatus?.state.toLowerCase() ?? '',
		updateMessage: service.updateStatus?.message ?? '',
		...(spec.task.logDriver ? { logDriver: spec.task.logDriver.name } : {}),
		...(keepsImage(service) ? { keepsImage: true as const } : {}),
		...(spec.update ? { updateConfig: summarisePace(spec.update) } : {}),
		...(spec.rollback ? { rollbackConfig: summarisePace(spec.rollback) } : {}),
		...summariseServiceNetworks(service),
		...summariseLogin(spec.task),
		settings: new JsonOmitted(serviceSettings(spec))
	};
}

/** `--with-registry-auth` also sends a header if the client isn't logged in, so its presence alone means nothing. */
function summariseLogin({ container }: TaskSpec): Pick<ServiceSummary, 'hasLogin'> {
	const header = container?.pullOptions?.registryAuth;
	return header && credentialsOf(header) ? { hasLogin: new JsonOmitted(true as const) } : {};
}

/** Summarises the networks in a service's spec, plus the ingress network if the service has a virtual IP on it. */
function summariseServiceNetworks({ spec, endpoint }: Service): Pick<ServiceSummary, 'networks'> {
	const own = spec.task.networks ?? [];
	const targets = own.length > 0 ? own : (spec.networks ?? []);
	const vips = new Map(endpoint?.virtualIps?.map(({ networkId, addr }) => [networkId, withoutMask(addr)]));
	const ids = new Set([...vips.keys(), ...targets.map(({ target }) => target)]);
	if (ids.size === 0) return {};
	const aliasesOn = (id: string): string[] => targets.find(({ target }) => target === id)?.aliases ?? [];
	return { networks: [...ids].map((id) => ({ id, vip: vips.get(id) ?? '', aliases: aliasesOn(id) })) };
}

function withoutMask(address: string): string {
	return address.replace(/\/.*/, '');
}

function keepsImage({ spec, previousSpec, updateStatus }: Service): boolean {
	if (!updateStatus || !previousSpec) return false;
	return previousSpec.task.container?.image === spec.task.container?.image;
}

function summarisePace({ parallelism, delay = 0, order }: UpdateConfig): UpdatePace {
	return {
		parallelism,
		delayMs: delay / MILLISECOND,
		order: order === 'START_FIRST' ? 'start-first' : 'stop-first'
	};
}

export function summariseTask(task: Task, context: SummaryContext): TaskSummary {
	const service = task.serviceAnnotations.name;
	const reserved = task.spec.resources?.reservations;
	const networks = (task.networks ?? []).flatMap(({ networkId, addresses: [address] }) =>
		address ? [{ id: networkId, address: withoutMask(address) }] : []
	);
	return {
		id: task.id,
		name: task.slot > 0 || !task.nodeId ? `${service}.${task.slot}` : `${service}.${task.nodeId}`,
		serviceId: task.serviceId ?? '',
		slot: task.slot,
		nodeId: task.nodeId ?? '',
		image: task.spec.container?.image ?? '',
		state: stateName(task.status.state),
		desired: stateName(task.desiredState),
		message: task.status.message ?? '',
		err: task.status.err ?? '',
		specVersion: task.specVersion?.index ?? 0,
		template: taskTemplateHash(task),
		stateAt: virtualTime(task.status.timestamp, context),
		createdAt: virtualTime(task.meta.createdAt, context),
		containerId: task.status.container?.containerId ?? '',
		replaces: context.predecessorOf(task.id),
		...(networks.length > 0 ? { networks } : {}),
		...(task.spec.attachment ? { connects: task.spec.attachment.containerId } : {}),
		...summariseLogin(task.spec),
		...(reserved?.nanoCpus || reserved?.memoryBytes ? { reserved: new JsonOmitted(amountOf(reserved)) } : {})
	};
}

function summariseNetwork(network: Network): NetworkSummary {
	const { driverConfig, attachable, internal } = network.spec;
	const driver = driverConfig?.name || 'overlay';
	const mtu = Number(driverConfig?.options?.['com.docker.network.driver.mtu']);
	return {
		id: network.id,
		name: network.spec.annotations.name,
		subnet: network.ipam?.configs[0]?.subnet ?? network.spec.ipam?.configs?.[0]?.subnet ?? '',
		ingress: network.spec.ingress ?? false,
		...(driver === 'overlay' ? {} : { driver }),
		...(attachable ? { attachable } : {}),
		...(mtu > 0 && { mtu: new JsonOmitted(mtu) }),
		...(internal ? { internal } : {}),
		// The `encrypted` option enables encryption regardless of its value. Source: moby
		// daemon/libnetwork/drivers/overlay/ov_network.go, CreateNetwork.
		...('encrypted' in (driverConfig?.options ?? {}) ? { encrypted: true as const } : {})
	};
}

function summariseCluster(cluster: Cluster): ClusterSummary {
	const { joinTokens } = cluster.rootCa;
	return {
		workerToken: joinTokens.worker,
		managerToken: joinTokens.manager,
		autolock: cluster.spec.encryptionConfig.autoLockManagers ?? false,
		unlockKey: cluster.unlockKeys?.find(({ subsystem }) => subsystem === 'swarm-manager')?.key ?? ''
	};
}

/**
 * Converts a timestamp to virtual milliseconds. Sub-millisecond digits are cut off first, so that the result doesn't
 * depend on the JavaScript engine.
 */
function virtualTime(timestamp: string | undefined, context: SummaryContext): number {
	if (!timestamp) return 0;
	return Date.parse(`${timestamp.slice(0, 23).replace('Z', '')}Z`) - context.epochMs;
}

export function summariseChange(change: Change, context: SummaryContext): StoreChange {
	if (change.op === 'delete') return { op: 'delete', kind: change.kind, id: change.id };
	switch (change.kind) {
		case 'node':
			return { op: 'put', kind: 'node', object: summariseNode(change.object) };
		case 'service':
			return { op: 'put', kind: 'service', object: summariseService(change.object, context) };
		case 'task':
			return { op: 'put', kind: 'task', object: summariseTask(change.object, context) };
		case 'network':
			return { op: 'put', kind: 'network', object: summariseNetwork(change.object) };
		case 'cluster':
			return {
				op: 'put',
				kind: 'cluster',
				id: change.id,
				name: nameOf('cluster', change.object),
				object: summariseCluster(change.object)
			};
		case 'secret':
		case 'config': {
			const data = new JsonOmitted(change.object.spec.data ?? '');
			return { op: 'put', kind: change.kind, id: change.id, name: nameOf(change.kind, change.object), data };
		}
		case 'volume':
			return { op: 'put', kind: change.kind, id: change.id, name: nameOf(change.kind, change.object) };
	}
}

/** Returns true if a summary cached by another manager can be reused for this change. */
export function isSummaryOf(summary: StoreChange | undefined, change: Change, context: SummaryContext): boolean {
	if (!summary || (summary.op === 'delete') !== (change.op === 'delete')) return false;
	if (('id' in summary ? summary.id : summary.object.id) !== change.id) return false;
	if (summary.op === 'delete') return true;
	if (summary.kind === 'task') return summary.object.replaces === context.predecessorOf(change.id);
	return summary.kind !== 'service' || summary.object.order === context.orderOf(change.id);
}
