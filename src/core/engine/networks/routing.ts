import type { ContainerRoutes, Route } from '../runtime/container-net.ts';
import type { ContainerEndpoint } from '../../sim/net/journey.ts';
import { taskOf, type ContainerRecord } from '../containers/record.ts';
import type { Containers } from '../containers/containers.ts';
import { containerAt, nameOfAddress, queryDns, resolveName } from './dns.ts';
import type { EngineContext } from '../engine-context.ts';
import type { Gossip, KnownEndpoint } from './gossip.ts';
import { destinationOf, RoundRobin } from './ingress.ts';
import type { NetworkService } from '../../api/wire/network.ts';
import { remoteEndpointId } from '../tasks/attachment.ts';
import { isIccDisabled } from './network-options.ts';
import { ipToNumber, isInSubnet } from '../../sim/net/ip-address.ts';
import type { EngineNetwork, Networks } from './networks.ts';
import { stableHex } from '../images/reference.ts';

/** The first firewall mark assigned to a load balancer. Source: libnetwork service_linux.go, fwMarkCtr. */
const FIRST_FIREWALL_MARK = 256;

/**
 * Routes containers' traffic over loopback, bridges, overlays or the host's network. Each node balances connections to
 * a service's virtual IP with its own round robin.
 */
export class Routing {
	/** Load balancers, keyed by network ID and virtual IP. */
	private readonly virtualServers = new Map<string, RoundRobin>();
	private readonly balancers = new Map<string, number>();

	constructor(
		private readonly context: EngineContext,
		private readonly networks: Networks,
		private readonly containers: Containers,
		private readonly gossip: Gossip
	) {}

	of(record: ContainerRecord): ContainerRoutes {
		const { networks, containers, gossip } = this;
		const sources = { rng: this.context.rng, net: this.context.net, networks, containers, gossip };
		return {
			origin: () => ({
				sender: destinationOf({ taskId: taskOf(record), taskName: record.name, machine: this.context.where }),
				networks: record.networks.flatMap(({ networkId: id }) => (id && !networks.lookup(id)?.ingress ? [id] : []))
			}),
			resolve: (name, isDnsOnly) => (isDnsOnly ? queryDns : resolveName)(name, record, sources),
			nameOf: (address) => nameOfAddress(address, record, sources),
			forwardsDns: () => this.forwardsDns(record),
			route: (address, port) => this.route(record, address, port)
		};
	}

	/** True if a container can reach addresses outside its own networks. */
	private hasEgress(record: ContainerRecord): boolean {
		return record.networks.some((config) => {
			const network = config.networkId === undefined ? undefined : this.networks.lookup(config.networkId);
			return network !== undefined && network.driver !== 'null' && !network.internal;
		});
	}

	/**
	 * Returns true if DNS queries are forwarded upstream, or else how they fail. On internal networks, they time out
	 * before Docker 26 and fail immediately since. Source: moby libnetwork/resolver.go, ServeDNS.
	 */
	private forwardsDns(record: ContainerRecord): true | 'failure' | 'no answer' {
		if (this.hasEgress(record)) return true;
		const hasNetwork = record.networks.some(({ endpoint }) => endpoint && endpoint.address !== '');
		return hasNetwork ? this.context.era.capabilities.internalLookup : 'failure';
	}

	/** Returns the Peers for `docker network inspect`: the nodes with a task on the network, or all nodes for ingress. */
	peersOf(networkId: string): { Name: string; IP: string }[] {
		const machines = this.networks.overlay(networkId)?.ingress
			? this.gossip.members()
			: [
					...new Set(
						this.gossip
							.known()
							.flatMap((endpoint) => (endpoint.networks.some(({ id }) => id === networkId) ? [endpoint.machine] : []))
					)
				];
		return machines.flatMap((machine) => {
			const address = this.context.net.advertisedBy(machine);
			return address === undefined ? [] : [{ Name: stableHex(`engine of ${machine}`).slice(0, 12), IP: address }];
		});
	}

	/** Returns the services on a network from gossip, keyed by name. Source: libnetwork agent.go, Services. */
	servicesOf(networkId: string): Record<string, NetworkService> {
		const services: Record<string, NetworkService> = {};
		const byName = (a: { serviceName: string }, b: { serviceName: string }): number =>
			a.serviceName < b.serviceName ? -1 : 1;
		for (const endpoint of this.gossip.known().sort(byName)) {
			const attachment = endpoint.networks.find(({ id }) => id === networkId);
			// Skip standalone containers, which have no service.
			if (!attachment || endpoint.serviceName === '') continue;
			const own = this.containers.byTask(endpoint.taskId)?.networks.find((config) => config.networkId === networkId);
			const service = (services[endpoint.serviceName] ??= {
				VIP: attachment.vip === '' ? '<nil>' : attachment.vip,
				Ports: attachment.ingress
					? endpoint.ingressPorts.map(({ port, target }) => `Target: ${target}, Publish: ${port}`)
					: [],
				LocalLBIndex: this.firewallMarkOf(`${endpoint.serviceId} ${networkId}`),
				Tasks: []
			});
			service.Tasks.push({
				Name: endpoint.taskName,
				EndpointID: own?.endpoint?.id ?? remoteEndpointId(endpoint.taskId, networkId),
				EndpointIP: attachment.address,
				Info: { 'Host IP': this.context.net.advertisedBy(endpoint.machine) ?? '' }
			});
		}
		return services;
	}

	/** Returns a load balancer's firewall mark. Marks are assigned sequentially on first use. */
	private firewallMarkOf(key: string): number {
		const mark = this.balancers.get(key) ?? FIRST_FIREWALL_MARK + this.balancers.size;
		this.balancers.set(key, mark);
		return mark;
	}

	private route(record: ContainerRecord, address: string, port: string): Route {
		const { where, host, net } = this.context;
		const plainPort = port.replace('tcp/', '');
		const isOwn = record.networks.some((config) => config.endpoint?.address === address);
		if (address.startsWith('127.') || isOwn)
			return { kind: 'host', machine: where, port: `lo/${record.id}:${plainPort}`, source: address };
		for (const config of record.networks) {
			const network = config.networkId === undefined ? undefined : this.networks.lookup(config.networkId);
			if (!network || network.subnet === '' || !isInSubnet(address, network.subnet)) continue;
			const source = config.endpoint?.address;
			if (network.driver === 'overlay') return this.overlayRoute(network, address, plainPort, source);
			if (address === network.gateway)
				return { kind: 'host', machine: where, port, source, inside: this.networks.egressOf(record) };
			if (!host.isListening(`bridge/${address}:icmp`)) return { kind: 'nobody' };
			if (isIccDisabled(network)) return { kind: 'silence' };
			const container = this.localDestination(address, network);
			return { kind: 'host', machine: where, port: `bridge/${address}:${plainPort}`, source, container };
		}
		if (!this.hasEgress(record)) return { kind: 'no network' };
		if (host.roleOf?.(address) === 'gateway' || (port === 'icmp' && address === host.router))
			return { kind: 'host', machine: where, port, inside: this.networks.egressOf(record) };
		const machine = net.isExternal(address) ? address : net.find(address, where)?.name;
		return machine === undefined
			? { kind: 'silence' }
			: { kind: 'host', machine, port, inside: this.networks.egressOf(record) };
	}

	private localDestination(address: string, network: EngineNetwork): ContainerEndpoint | undefined {
		const record = containerAt(address, network.id, this.containers);
		return record && destinationOf({ taskId: taskOf(record), taskName: record.name, machine: this.context.where });
	}

	/**
	 * Routes a ping to a virtual IP, which IPVS doesn't handle. Since Docker 1.13, the sender's kernel replies. Before
	 * that, only a local task of the service could reply. Sources: moby issues 25497 and 26480; libnetwork pull 1566.
	 */
	private routeVipPing(behind: readonly KnownEndpoint[]): Route {
		const { where, era } = this.context;
		const answers =
			era.capabilities.pingableVips || behind.some(({ machine, isActive }) => machine === where && isActive);
		return answers ? { kind: 'host', machine: where, port: 'icmp' } : { kind: 'nobody' };
	}

	/** @param source the sender's address on the overlay */
	private overlayRoute(network: EngineNetwork, address: string, port: string, source: string | undefined): Route {
		const { where, host } = this.context;
		// Check local containers first, because their addresses may not be in the gossip table.
		const key = `vxlan/${address}:${port}`;
		if (host.isListening(`vxlan/${address}:icmp`))
			return { kind: 'host', machine: where, port: key, source, container: this.localDestination(address, network) };
		// The overlay's gateway and the local load balancer reply to pings, but have no open ports. If a machine has the
		// same address, fall through so that a connection is reported as a subnet overlap.
		const isLocal = address === network.gateway || network.endpoints.isTaken(ipToNumber(address));
		if (isLocal && (port === 'icmp' || !this.context.net.find(address)))
			return { kind: 'host', machine: where, port: key, source };
		const here = this.gossip
			.known()
			.flatMap((endpoint) =>
				endpoint.networks.filter(({ id }) => id === network.id).map((attachment) => ({ endpoint, attachment }))
			);
		const task = here.find(({ attachment }) => attachment.address === address);
		if (task)
			return {
				kind: 'host',
				machine: task.endpoint.machine,
				port: key,
				source,
				container: destinationOf(task.endpoint)
			};
		const behind = here.filter(({ attachment }) => attachment.vip === address);
		if (behind.length === 0) return { kind: 'nobody' };
		// Without the ip_vs module, packets to a virtual IP are dropped.
		if (!this.context.hasIpvs) return { kind: 'silence' };
		if (port === 'icmp') return this.routeVipPing(behind.map(({ endpoint }) => endpoint));
		const name = `${network.id} ${address}`;
		const server = this.virtualServers.get(name) ?? new RoundRobin(this.context.rng.fork(`order of ${name}`));
		this.virtualServers.set(name, server);
		server.update(
			behind
				.filter(({ endpoint }) => endpoint.isActive)
				.map(({ endpoint, attachment }) => ({
					taskId: endpoint.taskId,
					taskName: endpoint.taskName,
					machine: endpoint.machine,
					address: attachment.address,
					target: 0
				}))
		);
		const choice = server.choose();
		if (!choice) return { kind: 'refused', service: behind[0]!.endpoint.serviceName };
		// Since 18.09, traffic passes through one load balancer per node, whose address becomes the source. Before that,
		// each container did its own balancing. Source: moby libnetwork/service_linux.go, addLBBackend.
		const balancer = network.endpoints.get(`lb-${network.name}`)?.address;
		return {
			kind: 'host',
			machine: choice.backend.machine,
			port: `vxlan/${choice.backend.address}:${port}`,
			source: balancer ?? source,
			container: destinationOf(choice.backend)
		};
	}
}
