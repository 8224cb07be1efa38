import type { Config } from '../../core/api/wire/config.ts';
import type { Network } from '../../core/api/wire/network.ts';
import type { Node } from '../../core/api/wire/node.ts';
import type { Secret } from '../../core/api/wire/secret.ts';
import type { PortConfig, Service, TaskSpec, UpdateConfig } from '../../core/api/wire/service.ts';
import type { Swarm } from '../../core/api/wire/swarm.ts';
import type { Task } from '../../core/api/wire/task.ts';
import { serviceSpecFromApi } from '../../core/engine/cluster/convert/service.ts';
import { JsonOmitted } from '../../core/sim/json-omitted.ts';
import { serviceSettings } from '../../core/swarm/manager/trace/service-settings.ts';
import type {
	ClusterSummary,
	NetworkSummary,
	NodeSummary,
	PortSummary,
	ServiceSummary,
	TaskSummary,
	UpdatePace
} from '../../core/trace-events.ts';
import { wiringOf, withoutValues } from '../../core/view/app/wiring.ts';

/** A swarm's objects, as returned by a manager's API. */
export interface SwarmObjects {
	swarm: Swarm;
	/** The unlock key, or '' if autolock is off. */
	unlockKey: string;
	nodes: Node[];
	services: Service[];
	tasks: Task[];
	networks: Network[];
	secrets: Secret[];
	configs: Config[];
}

const MILLISECOND = 1e6;

/**
 * Converts API objects to the summaries used in trace events. Keeps state between polls to number services and their
 * spec versions.
 */
export class Summaries {
	/**
	 * The task specs seen for each service, oldest first. The index serves as the spec version, which the API doesn't
	 * expose.
	 */
	private readonly specs = new Map<string, string[]>();
	private readonly orders = new Map<string, number>();

	constructor(
		/** The Unix time in milliseconds that corresponds to virtual time 0. */
		private readonly epochMs: number,
		/** Returns the machine name for a node. */
		private readonly machineOf: (nodeId: string, hostname: string) => string
	) {}

	/** Summarises all objects. Nodes, services and tasks are ordered oldest first. */
	of({ swarm, unlockKey, nodes, services, tasks, networks, secrets, configs }: SwarmObjects): Summary {
		const byAge = <T extends { CreatedAt: string }>(all: readonly T[]): T[] =>
			[...all].sort((a, b) => this.time(a.CreatedAt) - this.time(b.CreatedAt));
		const named = (all: readonly { ID: string; Spec: { Name: string } }[]): Map<string, string> =>
			new Map(all.map(({ ID, Spec }) => [ID, Spec.Name]));
		const newest = new Map<string, string>();
		const names = new Map(services.map(({ ID, Spec }) => [ID, Spec.Name]));
		return {
			node: byId(byAge(nodes).map((node) => this.node(node))),
			task: byId(
				byAge(tasks).map((task) => {
					const place = `${task.ServiceID} ${task.Slot || task.NodeID}`;
					const summary = this.task(task, names.get(task.ServiceID ?? '') ?? '', newest.get(place) ?? '');
					newest.set(place, task.ID);
					return summary;
				})
			),
			// Process services after tasks, so that the tasks' older specs get lower version numbers.
			service: byId(wired(byAge(services).map((service) => this.service(service)))),
			network: byId(networks.filter(({ Scope }) => Scope === 'swarm').map(summariseNetwork)),
			secret: named(secrets),
			config: named(configs),
			cluster: new Map([[swarm.ID, summariseCluster(swarm, unlockKey)]])
		};
	}

	private node({ ID, Spec, Description, Status, ManagerStatus }: Node): NodeSummary {
		return {
			id: ID,
			hostname: this.machineOf(ID, Description.Hostname ?? ''),
			// Use ManagerStatus for the actual role. The spec only has the desired role.
			role: ManagerStatus ? 'manager' : 'worker',
			availability: Spec.Availability ?? 'active',
			state: Status.State ?? 'unknown',
			message: Status.Message ?? '',
			address: Status.Addr ?? '',
			labels: new JsonOmitted({ ...Spec.Labels })
		};
	}

	private service(service: Service): ServiceSummary {
		const { ID, Spec, PreviousSpec, Endpoint, UpdateStatus } = service;
		const { Mode, TaskTemplate, UpdateConfig, RollbackConfig } = Spec;
		if (!this.orders.has(ID)) this.orders.set(ID, this.orders.size);
		const image = TaskTemplate.ContainerSpec?.Image ?? '';
		const stack = Spec.Labels?.['com.docker.stack.namespace'];
		return {
			id: ID,
			name: Spec.Name,
			...(stack ? { stack } : {}),
			image,
			mode: Mode.Global
				? 'global'
				: Mode.ReplicatedJob
					? 'replicated-job'
					: Mode.GlobalJob
						? 'global-job'
						: 'replicated',
			replicas: Mode.Replicated?.Replicas ?? Mode.ReplicatedJob?.TotalCompletions ?? 0,
			ports: (Endpoint.Ports ?? Spec.EndpointSpec?.Ports ?? []).map(summarisePort),
			specVersion: this.versionOf(ID, TaskTemplate),
			order: this.orders.get(ID)!,
			updateState: UpdateStatus?.State ?? '',
			updateMessage: UpdateStatus?.Message ?? '',
			...(TaskTemplate.LogDriver?.Name ? { logDriver: TaskTemplate.LogDriver.Name } : {}),
			...(UpdateStatus && PreviousSpec?.TaskTemplate?.ContainerSpec?.Image === image
				? { keepsImage: true as const }
				: {}),
			...(UpdateConfig ? { updateConfig: summarisePace(UpdateConfig) } : {}),
			...(RollbackConfig ? { rollbackConfig: summarisePace(RollbackConfig) } : {}),
			...summariseNetworksOf(service),
			...summariseSettings(service)
		};
	}

	private task(task: Task, service: string, replaces: string): TaskSummary {
		const { ID, ServiceID = '', Slot = 0, NodeID = '', Spec, Status, DesiredState, NetworksAttachments = [] } = task;
		const networks = NetworksAttachments.flatMap(({ Network, Addresses }) =>
			Network && Addresses?.[0] ? [{ id: Network.ID, address: withoutMask(Addresses[0]) }] : []
		);
		return {
			id: ID,
			name: `${service}.${Slot > 0 || !NodeID ? Slot : NodeID}`,
			serviceId: ServiceID,
			slot: Slot,
			nodeId: NodeID,
			image: Spec.ContainerSpec?.Image ?? '',
			state: Status.State ?? 'new',
			desired: DesiredState ?? 'new',
			message: Status.Message ?? '',
			err: Status.Err ?? '',
			specVersion: this.versionOf(ServiceID, Spec),
			stateAt: this.time(Status.Timestamp),
			createdAt: this.time(task.CreatedAt),
			containerId: Status.ContainerStatus?.ContainerID ?? '',
			replaces,
			...(networks.length > 0 ? { networks } : {}),
			...(Spec.NetworkAttachmentSpec ? { connects: Spec.NetworkAttachmentSpec.ContainerID } : {})
		};
	}

	/**
	 * Returns a version number for a task spec. Ignores `Runtime`, which is set in a service's template but not in its
	 * tasks.
	 */
	private versionOf(serviceId: string, { Runtime, ...spec }: TaskSpec): number {
		const seen = this.specs.get(serviceId) ?? [];
		this.specs.set(serviceId, seen);
		const text = JSON.stringify(spec);
		return (seen.indexOf(text) + 1 || seen.push(text)) - 1;
	}

	/** Converts an API timestamp to virtual milliseconds. Assumes that the machines' clocks are in sync. */
	private time(timestamp: string | undefined): number {
		return timestamp ? Date.parse(timestamp) - this.epochMs : 0;
	}
}

/** The swarm's objects, by kind and ID. */
export interface Summary {
	node: Map<string, NodeSummary>;
	service: Map<string, ServiceSummary>;
	task: Map<string, TaskSummary>;
	network: Map<string, NetworkSummary>;
	/** Secret names by ID. */
	secret: Map<string, string>;
	config: Map<string, string>;
	cluster: Map<string, ClusterSummary>;
}

export function emptySummary(): Summary {
	return {
		node: new Map(),
		service: new Map(),
		task: new Map(),
		network: new Map(),
		secret: new Map(),
		config: new Map(),
		cluster: new Map()
	};
}

function byId<T extends { id: string }>(all: readonly T[]): Map<string, T> {
	return new Map(all.map((one) => [one.id, one]));
}

function summarisePort({ Protocol, TargetPort, PublishedPort, PublishMode }: PortConfig): PortSummary {
	return {
		protocol: Protocol ?? 'tcp',
		target: TargetPort ?? 0,
		published: PublishedPort ?? 0,
		mode: PublishMode ?? 'ingress'
	};
}

function summarisePace({ Parallelism, Delay = 0, Order }: UpdateConfig): UpdatePace {
	return {
		parallelism: Parallelism,
		delayMs: Delay / MILLISECOND,
		order: Order === 'start-first' ? 'start-first' : 'stop-first'
	};
}

function summariseNetworksOf({ Spec, Endpoint }: Service): Pick<ServiceSummary, 'networks'> {
	const targets = Spec.TaskTemplate.Networks ?? Spec.Networks ?? [];
	const vips = new Map(Endpoint.VirtualIPs?.map(({ NetworkID = '', Addr = '' }) => [NetworkID, withoutMask(Addr)]));
	const ids = new Set([...vips.keys(), ...targets.map(({ Target = '' }) => Target)]);
	if (ids.size === 0) return {};
	const aliasesOn = (id: string): string[] => targets.find(({ Target }) => Target === id)?.Aliases ?? [];
	return { networks: [...ids].map((id) => ({ id, vip: vips.get(id) ?? '', aliases: aliasesOn(id) })) };
}

function summariseSettings({ Spec }: Service): Pick<ServiceSummary, 'settings'> {
	try {
		return { settings: new JsonOmitted(serviceSettings(serviceSpecFromApi(Spec))) };
	} catch {
		// A newer engine may accept a spec that we can't parse. Omit the settings; goals that need them won't pass.
		return {};
	}
}

function wired(services: readonly ServiceSummary[]): ServiceSummary[] {
	return services.map((service) => {
		const wiring = wiringOf(service, services);
		return wiring ? { ...service, wiring: withoutValues(wiring) } : service;
	});
}

function withoutMask(address: string): string {
	return address.replace(/\/.*/, '');
}

function summariseNetwork({ Id, Name, IPAM, Ingress, Driver, Attachable, Internal, Options }: Network): NetworkSummary {
	const mtu = Number(Options?.['com.docker.network.driver.mtu']);
	return {
		id: Id,
		name: Name,
		subnet: IPAM.Config?.[0]?.Subnet ?? '',
		ingress: Ingress,
		...(Driver === 'overlay' ? {} : { driver: Driver }),
		...(Attachable ? { attachable: true as const } : {}),
		...(Internal ? { internal: true as const } : {}),
		...('encrypted' in (Options ?? {}) ? { encrypted: true as const } : {}),
		...(mtu > 0 && { mtu: new JsonOmitted(mtu) })
	};
}

function summariseCluster({ JoinTokens, Spec }: Swarm, unlockKey: string): ClusterSummary {
	return {
		workerToken: JoinTokens?.Worker ?? '',
		managerToken: JoinTokens?.Manager ?? '',
		autolock: Spec.EncryptionConfig?.AutoLockManagers ?? false,
		unlockKey
	};
}
