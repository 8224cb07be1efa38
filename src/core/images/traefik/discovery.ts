import type { ContainerSummary } from '../../api/wire/container.ts';
import type { Network } from '../../api/wire/network.ts';
import type { Service } from '../../api/wire/service.ts';
import type { Task } from '../../api/wire/task.ts';
import type { Process } from '../../sim/process.ts';
import type { DockerClient } from './docker-client.ts';

/** A backend that Traefik can send requests to: a task, a container or a service's virtual IP. */
export interface Target {
	id: string;
	name: string;
	serviceName: string;
	labels: Readonly<Record<string, string>>;
	/** IP addresses by network name. */
	networks: ReadonlyMap<string, string>;
	/** The lowest exposed port. Only known for containers, not for swarm tasks. */
	lowestPort?: number;
	isUnhealthy?: boolean;
	isInHostNetwork?: boolean;
}

/** A discovered service or container. Traefik uses `virtual` if the `lbswarm` label is set, and `targets` otherwise. */
export interface Discovered {
	labels: Target['labels'];
	virtual?: Target;
	targets: Target[];
}

const withoutPrefix = (cidr: string): string => cidr.replace(/\/.*/, '');

/**
 * Lists swarm services with their running tasks. Only service labels are read, not container labels. Source:
 * pkg/provider/docker/pswarm.go.
 * @throws TraefikError
 */
export function* listServices(client: DockerClient): Process<Discovered[]> {
	const services = yield* client.get<Service[]>('/services');
	const networks = yield* client.get<Network[]>('/networks');
	const tasks = yield* client.get<Task[]>('/tasks', { 'desired-state': ['running'] });
	const names = new Map(networks.map(({ Id, Name }) => [Id, Name]));
	const named = (addresses: (readonly [id: string | undefined, cidr: string | undefined])[]): Map<string, string> =>
		new Map(
			addresses.flatMap(([id = '', cidr]) =>
				names.has(id) && cidr ? [[names.get(id)!, withoutPrefix(cidr)] as const] : []
			)
		);
	return services.map(({ ID, Spec, Endpoint }) => {
		const common = { serviceName: Spec.Name ?? '', labels: Spec.Labels ?? {} };
		const virtual = {
			...common,
			id: ID,
			name: common.serviceName,
			networks: named((Endpoint?.VirtualIPs ?? []).map(({ NetworkID, Addr }) => [NetworkID, Addr]))
		};
		const targets = tasks
			.filter(({ ServiceID, Status }) => ServiceID === ID && Status.State === 'running')
			.map((task) => ({
				...common,
				id: task.ID,
				name: `${common.serviceName}.${task.Slot ?? task.ID}`,
				networks: named((task.NetworksAttachments ?? []).map(({ Network, Addresses }) => [Network?.ID, Addresses?.[0]]))
			}));
		return {
			labels: common.labels,
			...(virtual.networks.size > 0 && { virtual }),
			targets: targets.filter((target) => target.networks.size > 0)
		};
	});
}

/**
 * Lists the engine's running containers. Source: pkg/provider/docker/pdocker.go.
 * @throws TraefikError
 */
export function* listContainers(client: DockerClient): Process<Discovered[]> {
	const containers = yield* client.get<ContainerSummary[]>('/containers/json');
	return containers.map(({ Id, Names: [name = ''], Labels, Ports, Status, HostConfig, NetworkSettings }) => {
		const labels = Labels ?? {};
		const [project, service] = [labels['com.docker.compose.project'], labels['com.docker.compose.service']];
		const networks = Object.entries(NetworkSettings.Networks).flatMap(([network, { IPAddress }]) =>
			IPAddress ? [[network, IPAddress] as const] : []
		);
		const target: Target = {
			id: Id,
			name,
			serviceName: project && service ? `${service}_${project}` : name,
			labels,
			networks: new Map(networks),
			...(Ports.length > 0 && { lowestPort: Math.min(...Ports.map(({ PrivatePort }) => PrivatePort)) }),
			isUnhealthy: /\((unhealthy|health: starting)\)/.test(Status),
			isInHostNetwork: HostConfig.NetworkMode === 'host'
		};
		return { labels, targets: [target] };
	});
}
