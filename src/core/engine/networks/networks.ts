import type { NetworkBackend } from '../../api/backend.ts';
import { ApiError } from '../../api/error.ts';
import { validateFilters } from '../../api/filters.ts';
import type { Filters } from '../../api/wire/filters.ts';
import type {
	EndpointSettings,
	IpamConfig,
	Network,
	NetworkContainer,
	NetworkCreateRequest,
	NetworkCreateResponse,
	NetworkPruneResponse,
	NetworkService
} from '../../api/wire/network.ts';
import { isPredefinedNetwork } from '../../api/wire/predefined-networks.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Network as SwarmNetwork } from '../../swarm/objects.ts';
import { checkBridgeOptions } from './bridge-options.ts';
import { subnetsOf } from '../daemon/address-pools.ts';
import type { EngineContext } from '../engine-context.ts';
import { Endpoints, type NetworkEndpoint } from './endpoints.ts';
import { checkAuxiliary, checkBeforePool, checkIpam, allocatableRange } from './ipam-config.ts';
import { ipToNumber, isInSubnet, numberToIp, parseSubnet } from '../../sim/net/ip-address.ts';
import { bridgeName, macOf } from './interfaces.ts';
import { noteIgnoredNetworkOptions, noteMixedEncryption } from './network-options.ts';
import { pruneFilter, type PruneFilter } from '../../api/prune-filter.ts';
import { draw, TIMING } from '../timings.ts';
import type { BridgedEndpoint } from '../../sim/net/packet.ts';
import type { ContainerRecord } from '../containers/record.ts';

/** A local network, or a swarm overlay that is currently in use on this machine. */
export interface EngineNetwork {
	id: string;
	name: string;
	driver: 'bridge' | 'host' | 'null' | 'overlay';
	scope: 'local' | 'swarm';
	/** Creation time in RFC 3339 format. */
	created: string;
	internal: boolean;
	attachable: boolean;
	ingress: boolean;
	ipv6: boolean;
	/** The subnet in CIDR notation, or '' for the `host` and `none` networks. */
	subnet: string;
	gateway: string;
	/** The user's IPAM config, which `docker network inspect` shows unchanged. */
	ipam?: IpamConfig;
	/** True if the network only holds settings for other networks (`--config-only`). */
	configOnly?: boolean;
	/** The name of the network that provides the settings (`--config-from`). */
	configFrom?: string;
	options: Record<string, string>;
	labels: Record<string, string>;
	endpoints: Endpoints;
}

export interface NetworkDisk {
	readonly networks: Map<string, EngineNetwork>;
}

export function createNetworkDisk(): NetworkDisk {
	return { networks: new Map() };
}

const BRIDGE_OPTIONS = {
	'com.docker.network.bridge.default_bridge': 'true',
	'com.docker.network.bridge.enable_icc': 'true',
	'com.docker.network.bridge.enable_ip_masquerade': 'true',
	'com.docker.network.bridge.host_binding_ipv4': '0.0.0.0',
	'com.docker.network.bridge.name': 'docker0',
	'com.docker.network.driver.mtu': '1500'
};
const GATEWAY_BRIDGE_OPTIONS = {
	'com.docker.network.bridge.enable_icc': 'false',
	'com.docker.network.bridge.enable_ip_masquerade': 'true',
	'com.docker.network.bridge.name': 'docker_gwbridge'
};
export const GATEWAY_BRIDGE = 'docker_gwbridge';
const PREDEFINED = ['bridge', 'host', 'none'];

/**
 * Manages an engine's predefined and user-defined networks, docker_gwbridge, and the swarm overlays in use on this
 * machine. Source: moby daemon/network.go; libnetwork.
 */
export class Networks implements NetworkBackend {
	/** Connects and disconnects containers. Set by the engine at startup. */
	containers:
		| {
				connect(network: string, container: string, settings: Partial<EndpointSettings> | undefined): Process<void>;
				disconnect(network: string, container: string, force: boolean): Process<void>;
		  }
		| undefined;
	/** Returns the engines on an overlay, from gossip. Set by the engine at startup. */
	peersOf: (networkId: string) => { Name: string; IP: string }[] = () => [];
	/** Returns the services on an overlay, from gossip. Set by the engine at startup. */
	servicesOf: (networkId: string) => Record<string, NetworkService> = () => ({});
	private readonly overlays = new Map<string, EngineNetwork>();
	/** Subnets leaked by failed network creations. They stay unavailable until the daemon restarts. */
	private readonly leakedPools: string[] = [];
	/** The index at which the search for a free pool starts. */
	private nextPool = 0;

	constructor(
		private readonly context: EngineContext,
		private readonly disk: NetworkDisk
	) {
		context.host.engineVersion = context.era.engine.version;
		context.host.isEncrypted = (address) =>
			this.overlayList().some(({ options, subnet }) => 'encrypted' in options && isInSubnet(address, subnet));
		context.host.roleOf = (address) => {
			// Skip the ingress network, because its subnet often overlaps the machines' addresses.
			const network = this.all().find(({ subnet, ingress }) => subnet && !ingress && isInSubnet(address, subnet));
			if (network?.driver !== 'bridge') return network && 'overlay';
			return network.gateway === address ? 'gateway' : 'bridged';
		};
		if (disk.networks.size === 0) {
			this.add({ name: 'none', driver: 'null' });
			this.add({ name: 'host', driver: 'host' });
			this.add({
				name: 'bridge',
				driver: 'bridge',
				...this.freeSubnet(),
				options: BRIDGE_OPTIONS
			});
		} else this.renumberBridge();
	}

	/** Reassigns the default bridge's subnet. Docker recreates this bridge from the configured pools on every start. */
	private renumberBridge(): void {
		const bridge = [...this.disk.networks.values()].find(({ name }) => name === 'bridge');
		const [first = ''] = subnetsOf(this.context.config.addressPools, this.context.host.address);
		const isTaken = [...this.disk.networks.values()].some(({ subnet }) => subnet === first);
		if (!bridge || isTaken || bridge.endpoints.size > 0) return;
		bridge.subnet = '';
		Object.assign(bridge, this.requestSubnet(first));
	}

	/** Finds a network by full ID, name or ID prefix. */
	lookup(term: string): EngineNetwork | undefined {
		return this.candidates(term)[0];
	}

	/** Finds a network by its exact name. */
	named(name: string): EngineNetwork | undefined {
		return this.all().find((network) => network.name === name);
	}

	/** Creates docker_gwbridge if it doesn't exist. It carries the outbound traffic of containers on overlays. */
	ensureGatewayBridge(): EngineNetwork {
		return (
			this.named(GATEWAY_BRIDGE) ??
			this.add({ name: GATEWAY_BRIDGE, driver: 'bridge', options: GATEWAY_BRIDGE_OPTIONS, ...this.freeSubnet() })
		);
	}

	/** Creates the local instance of a swarm overlay if it doesn't exist. */
	ensureOverlay(network: SwarmNetwork): EngineNetwork {
		const known = this.overlays.get(network.id);
		if (known) return known;
		const config = network.ipam?.configs[0];
		const overlay: EngineNetwork = {
			id: network.id,
			name: network.spec.annotations.name,
			driver: 'overlay',
			scope: 'swarm',
			created: this.context.sim.timestamp(),
			internal: network.spec.internal ?? false,
			attachable: network.spec.attachable ?? false,
			ingress: network.spec.ingress ?? false,
			ipv6: network.spec.ipv6Enabled ?? false,
			subnet: config?.subnet ?? '',
			gateway: config?.gateway ?? '',
			options: { ...network.driverState?.options },
			labels: { ...network.spec.annotations.labels },
			endpoints: new Endpoints()
		};
		this.overlays.set(overlay.id, overlay);
		this.traceOverlays();
		noteIgnoredNetworkOptions(overlay, this.context.net);
		noteMixedEncryption(overlay, this.context.net);
		return overlay;
	}

	overlay(id: string): EngineNetwork | undefined {
		return this.overlays.get(id);
	}

	/** Returns the overlays on this machine, oldest first. */
	overlayList(): EngineNetwork[] {
		return [...this.overlays.values()];
	}

	/** This machine's own address on the ingress network. */
	ingressAddress(): string | undefined {
		const ingress = this.overlayList().find((overlay) => overlay.ingress);
		return ingress?.endpoints.get(`${ingress.name}-sbox`)?.address;
	}

	dropOverlay(id: string): void {
		if (this.overlays.delete(id)) this.traceOverlays();
	}

	private traceOverlays(): void {
		const { sim, where } = this.context;
		sim.trace.emit({ type: 'engine.overlays', where, ids: [...this.overlays.keys()] });
	}

	private traceBridge({ driver, name, subnet }: EngineNetwork, container: string, address: string): void {
		const { sim, where } = this.context;
		if (driver === 'bridge')
			sim.trace.emit({ type: 'engine.bridge', where, container, network: name, subnet, address });
	}

	/** Adds an endpoint to a network. Allocates an address if none is given. */
	join(network: EngineNetwork, key: string, name: string, address?: string): NetworkEndpoint {
		const endpoint: NetworkEndpoint = {
			id: this.context.rng.hex(64),
			name,
			address: address ?? this.freeAddress(network)
		};
		network.endpoints.set(key, endpoint);
		this.traceBridge(network, key, endpoint.address);
		return endpoint;
	}

	/** Returns a container's `--add-host` entries, with `host-gateway` replaced by the default bridge's address. */
	extraHosts({ hostConfig }: ContainerRecord): string[] {
		return (hostConfig.ExtraHosts ?? []).map((entry) =>
			entry.replace(/:host-gateway$/, `:${this.named('bridge')!.gateway}`)
		);
	}

	/** Returns the bridge interface and address through which a container reaches its host. */
	egressOf({ id, networks }: ContainerRecord): BridgedEndpoint | undefined {
		const own = networks.map(({ networkId = '' }) => this.disk.networks.get(networkId));
		const network = [...own, this.named(GATEWAY_BRIDGE)].find(
			(one) => one?.driver === 'bridge' && one.endpoints.get(id)
		);
		return network && { card: bridgeName(network), address: network.endpoints.get(id)!.address };
	}

	leave(network: EngineNetwork, key: string): void {
		if (network.endpoints.has(key)) this.traceBridge(network, key, '');
		network.endpoints.delete(key);
	}

	*list(): Process<Network[]> {
		return this.all().map((network) => this.view(network, {}));
	}

	*find(term: string): Process<Network[]> {
		return this.candidates(term).map((network) => this.view(network, endpointViews(network)));
	}

	*services(id: string): Process<Record<string, NetworkService>> {
		return this.servicesOf(id);
	}

	*create(request: NetworkCreateRequest): Process<NetworkCreateResponse> {
		yield* sleep(draw(this.context.rng, TIMING.create));
		const { Name: name } = request;
		const { era } = this.context;
		const isStrict = era.capabilities.strictNetworks;
		checkNotPredefined(name);
		const same = this.all().find((network) => network.name === name);
		if (same && (isStrict || request.CheckDuplicate))
			throw new ApiError('conflict', `network with name ${name} already exists`);
		checkIpam(era, request);
		if (name.trim() === '')
			throw isStrict
				? new ApiError('invalid', 'invalid name: name is empty')
				: new ApiError('system', `invalid name: ${name}`);
		checkConfigNetwork(request);
		const network = request.ConfigOnly
			? this.add({
					name,
					driver: 'null',
					configOnly: true,
					...ipamOf(request),
					options: request.Options ?? {},
					labels: request.Labels ?? {}
				})
			: yield* this.createBridge(request);
		this.emitEvent(network, 'create');
		noteIgnoredNetworkOptions({ ...network, ipv6: request.EnableIPv6 ?? false }, this.context.net);
		return { Id: network.id, Warning: same ? `Network with name ${name} (id : ${same.id}) already exists` : '' };
	}

	private *createBridge(request: NetworkCreateRequest): Process<EngineNetwork> {
		const driver = request.Driver === undefined || request.Driver === '' ? 'bridge' : request.Driver;
		if (driver === 'macvlan' || driver === 'ipvlan')
			throw new ApiError('invalid', `swarmlab does not simulate the network driver ${driver}`);
		if (!['bridge', 'host', 'null'].includes(driver)) yield* pluginNotFound(driver);
		if (request.Ingress) throw new ApiError('forbidden', 'Ingress network can only be global scope network');
		if (driver === 'host' || driver === 'null') {
			throw new ApiError('forbidden', `only one instance of "${driver}" network is allowed`);
		}
		const from = request.ConfigFrom?.Network ?? '';
		const settings = from === '' ? undefined : this.configNetwork(from);
		const { ipam } = settings ?? ipamOf(request);
		const options = settings?.options ?? request.Options ?? {};
		const pool = yield* this.poolFor(request, ipam);
		if (request.Scope && request.Scope !== 'local' && !this.context.era.capabilities.strictNetworks)
			throw new ApiError(
				'system',
				'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.'
			);
		checkBridgeOptions(this.context.era, options);
		return this.add({
			name: request.Name,
			driver: 'bridge',
			...pool,
			...(ipam ? { ipam } : {}),
			...(settings ? { configFrom: settings.name } : {}),
			internal: request.Internal ?? false,
			attachable: request.Attachable ?? false,
			options: { ...options },
			labels: { ...(settings?.labels ?? request.Labels) }
		});
	}

	/** Source: libnetwork network.go, ipamAllocateVersion; a real Docker 20.10.24. */
	private *poolFor(
		request: NetworkCreateRequest,
		ipam: IpamConfig | undefined
	): Process<{ subnet: string; gateway: string }> {
		const { strictNetworks, ipv6Pools } = this.context.era.capabilities;
		const plugin = request.IPAM?.Driver ?? '';
		if (plugin !== '' && plugin !== 'default') yield* pluginNotFound(plugin);
		if (ipam) checkBeforePool(ipam);
		const pool = ipam?.Subnet ? this.requestSubnet(ipam.Subnet, ipam.Gateway, ipam.IPRange) : this.freeSubnet();
		const subnets = (request.IPAM?.Config ?? []).map(({ Subnet = '' }) => Subnet);
		try {
			if (ipam) checkAuxiliary(ipam, request.Name);
		} catch (error) {
			// Older Docker versions leak the pool on this error.
			if (!strictNetworks) this.leakedPools.push(pool.subnet);
			throw error;
		}
		const [, second] = subnets.filter((subnet) => !subnet.includes(':'));
		if (second !== undefined) {
			if (overlaps(second, pool.subnet)) throw poolOverlaps();
			this.requestSubnet(second);
			throw new ApiError('forbidden', "bridge driver doesn't support multiple subnets");
		}
		if (request.EnableIPv6 && !ipv6Pools && !subnets.some((subnet) => subnet.includes(':')))
			throw new ApiError(
				'notFound',
				'could not find an available, non-overlapping IPv6 address pool among the defaults to assign to the network'
			);
		return pool;
	}

	/** @throws ApiError `configuration network "x" does not exist` */
	private configNetwork(name: string): EngineNetwork {
		const found = this.all().find((network) => network.name === name && network.configOnly);
		if (!found) throw new ApiError('notFound', `configuration network "${name}" does not exist`);
		return found;
	}

	*remove(id: string): Process<void> {
		yield* sleep(draw(this.context.rng, TIMING.record));
		const network = this.disk.networks.get(id);
		if (!network) throw new ApiError('notFound', `network ${id} not found`);
		if (PREDEFINED.includes(network.name))
			throw new ApiError('forbidden', `${network.name} is a pre-defined network and cannot be removed`);
		if (network.configOnly && this.all().some(({ configFrom }) => configFrom === network.name))
			throw new ApiError('forbidden', `configuration network ${JSON.stringify(network.name)} is in use`);
		if (network.endpoints.size > 0) {
			throw new ApiError(
				'forbidden',
				`error while removing network: network ${network.name} id ${network.id} has active endpoints`
			);
		}
		this.disk.networks.delete(id);
		this.emitEvent(network, 'destroy');
	}

	private emitEvent({ id, name, driver }: EngineNetwork, action: 'create' | 'destroy'): void {
		const { events, sim, where } = this.context;
		events.emit('network', action, id, { name, type: driver });
		const what = action === 'create' ? 'created' : 'removed';
		sim.trace.emit({ type: 'object.change', where, kind: 'network', name, what, isLocal: true });
	}

	*connect(id: string, container: string, endpoint: Partial<EndpointSettings> | undefined): Process<void> {
		yield* this.containers!.connect(id, container, endpoint);
	}

	*disconnect(id: string, container: string, force: boolean): Process<void> {
		yield* this.containers!.disconnect(id, container, force);
	}

	pruneFilter(filters: Filters): PruneFilter {
		const { era, sim } = this.context;
		validateFilters(era, filters, ['label', 'label!', 'until']);
		return pruneFilter(era, filters, sim.wallMs);
	}

	*prune(filters: Filters): Process<NetworkPruneResponse> {
		const matches = this.pruneFilter(filters);
		const deleted: string[] = [];
		for (const network of [...this.disk.networks.values()]) {
			if (
				PREDEFINED.includes(network.name) ||
				network.endpoints.size > 0 ||
				(network.configOnly && this.all().some(({ configFrom }) => configFrom === network.name)) ||
				!matches(network.labels, Date.parse(network.created))
			)
				continue;
			this.disk.networks.delete(network.id);
			this.emitEvent(network, 'destroy');
			deleted.push(network.name);
		}
		return { NetworksDeleted: deleted.length > 0 ? deleted : null };
	}

	all(): EngineNetwork[] {
		return [...this.overlays.values(), ...this.disk.networks.values()];
	}

	private candidates(term: string): EngineNetwork[] {
		const all = this.all();
		const byId = all.filter((network) => network.id === term);
		const byName = all.filter((network) => network.name === term);
		const byPrefix = term === '' ? [] : all.filter((network) => network.id.startsWith(term));
		return [...new Set([...byId, ...byName, ...byPrefix])];
	}

	private add(given: Pick<EngineNetwork, 'name' | 'driver'> & Partial<EngineNetwork>): EngineNetwork {
		const network: EngineNetwork = {
			id: this.context.rng.hex(64),
			scope: 'local',
			created: this.context.sim.timestamp(),
			internal: false,
			attachable: false,
			ingress: false,
			ipv6: false,
			subnet: '',
			gateway: '',
			options: {},
			labels: {},
			endpoints: new Endpoints(),
			...given
		};
		this.disk.networks.set(network.id, network);
		return network;
	}

	private freeSubnet(): { subnet: string; gateway: string } {
		const all = subnetsOf(this.context.config.addressPools, this.context.host.address);
		const pools = [...all.slice(this.nextPool), ...all.slice(0, this.nextPool)];
		const used = this.usedPools();
		const subnet = pools.find((pool) => !used.includes(pool));
		if (subnet === undefined)
			throw new ApiError(
				'notFound',
				'could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network'
			);
		if (this.context.era.capabilities.serialSubnets) {
			const next = this.nextPool + pools.indexOf(subnet) + 1;
			this.nextPool = next < all.length ? next : 0;
		}
		return this.requestSubnet(subnet);
	}

	private requestSubnet(subnet: string, gateway = '', range = ''): { subnet: string; gateway: string } {
		if (this.usedPools().some((pool) => overlaps(pool, subnet))) throw poolOverlaps();
		return { subnet, gateway: gateway === '' ? numberToIp(allocatableRange(subnet, range).first) : gateway };
	}

	private usedPools(): string[] {
		const subnets = [...this.disk.networks.values()].map(({ subnet }) => subnet);
		return [...subnets.filter((subnet) => subnet !== ''), ...this.leakedPools];
	}

	/** Returns the lowest free address. Bridges reuse released addresses immediately. */
	freeAddress(network: EngineNetwork): string {
		if (network.subnet === '') return '';
		const { first, last } = allocatableRange(network.subnet, network.ipam?.IPRange);
		const reserved = [network.gateway, ...Object.values(network.ipam?.AuxiliaryAddresses ?? {})].map(ipToNumber);
		for (let number = first; number <= last; number++) {
			if (!network.endpoints.isTaken(number) && !reserved.includes(number)) return numberToIp(number);
		}
		throw new ApiError(
			'system',
			"no available IPv4 addresses on this network's address pools: " + `${network.name} (${network.id})`
		);
	}

	private view(network: EngineNetwork, containers: Record<string, NetworkContainer>): Network {
		return {
			Name: network.name,
			Id: network.id,
			Created: network.created,
			Scope: network.scope,
			Driver: network.driver,
			// The `host` and `none` networks have no subnet, so they report false.
			EnableIPv4: network.subnet !== '' || (network.configOnly ?? false),
			EnableIPv6: network.ipv6,
			IPAM: { Driver: 'default', Options: null, Config: ipamView(network) },
			Internal: network.internal,
			Attachable: network.attachable,
			Ingress: network.ingress,
			ConfigFrom: { Network: network.configFrom ?? '' },
			ConfigOnly: network.configOnly ?? false,
			Containers: containers,
			Options: { ...network.options },
			Labels: { ...network.labels },
			...(network.driver === 'overlay' ? { Peers: this.peersOf(network.id) } : {})
		};
	}
}

/**
 * Returns the IPAM config to display. A user's config is shown unchanged, without the allocated gateway. Source: moby
 * daemon/network.go, buildIpamResources.
 */
function ipamView({ subnet, gateway, ipam }: EngineNetwork): IpamConfig[] {
	if (ipam) return [ipam];
	if (subnet === '') return [];
	return [{ Subnet: subnet, Gateway: gateway }];
}

/** Returns the request's first IPv4 config. IPv6 isn't simulated. */
function ipamOf(request: NetworkCreateRequest): { ipam?: IpamConfig } {
	const given = (request.IPAM?.Config ?? []).find(({ Subnet }) => Subnet && !Subnet.includes(':'));
	if (!given) return {};
	const { Subnet, IPRange, Gateway, AuxiliaryAddresses: aux } = given;
	return {
		ipam: {
			...(Subnet ? { Subnet } : {}),
			...(IPRange ? { IPRange } : {}),
			...(Gateway ? { Gateway } : {}),
			...(aux && Object.keys(aux).length > 0 ? { AuxiliaryAddresses: aux } : {})
		}
	};
}

/** Source: libnetwork network.go, validateConfiguration. */
function checkConfigNetwork(request: NetworkCreateRequest): void {
	const refuse = (message: string): never => {
		throw new ApiError('forbidden', message);
	};
	if (request.ConfigOnly && (request.Ingress || request.Internal || request.Attachable || request.Scope))
		refuse(
			'configuration network can only contain network specific fields. Network operator fields like [ ingress | internal | attachable | scope ] are not supported.'
		);
	if (!request.ConfigFrom?.Network) return;
	if (request.ConfigOnly) refuse('a configuration network cannot depend on another configuration network');
	const { Driver: plugin = '', Config: configs, Options: ipamOptions } = request.IPAM ?? {};
	if (
		!['', 'default'].includes(plugin) ||
		request.EnableIPv6 ||
		[request.Labels, ipamOptions, configs].some((given) => Object.keys(given ?? {}).length > 0)
	)
		refuse('user specified configurations are not supported if the network depends on a configuration network');
	if (Object.keys(request.Options ?? {}).length > 0)
		refuse('network driver options are not supported if the network depends on a configuration network');
}

/** Refuses a reserved name for a new network, whatever its driver. Source: moby daemon/network.go, createNetwork. */
export function checkNotPredefined(name: string): void {
	if (isPredefinedNetwork(name))
		throw new ApiError('forbidden', `operation is not permitted on predefined ${name} network `);
}

/** Fails after 15 seconds, which is about how long moby's plugin discovery retries. */
export function* pluginNotFound(name: string): Process<never> {
	yield* sleep(15_000);
	throw new ApiError('notFound', `plugin "${name}" not found`);
}

function overlaps(one: string, other: string): boolean {
	const a = parseSubnet(one);
	const b = parseSubnet(other);
	return a.first <= b.last && b.first <= a.last;
}

const poolOverlaps = (): ApiError => new ApiError('forbidden', 'Pool overlaps with other one on this address space');

function endpointViews(network: EngineNetwork): Record<string, NetworkContainer> {
	const prefix = network.subnet === '' ? '' : `/${parseSubnet(network.subnet).prefix}`;
	const sorted = [...network.endpoints].sort(([a], [b]) => (a < b ? -1 : 1));
	return Object.fromEntries(
		sorted.map(([key, { id, name, address }]): [string, NetworkContainer] => [
			key,
			{
				Name: name,
				EndpointID: id,
				MacAddress: address === '' ? '' : macOf(address),
				IPv4Address: address === '' ? '' : address + prefix,
				IPv6Address: ''
			}
		])
	);
}

/** Builds a network's entry in a container's NetworkSettings. */
export function endpointSettings(
	network: EngineNetwork | undefined,
	endpoint: NetworkEndpoint | undefined,
	wanted: {
		aliases: string[] | null;
		links: string[] | null;
		address?: string | undefined;
		linkLocalIps?: readonly string[] | undefined;
		gatewayPriority?: number | undefined;
		/** Undefined if this Docker version doesn't report DNS names. */
		dnsNames?: string[] | null | undefined;
	}
): EndpointSettings {
	const { address: own, linkLocalIps, dnsNames } = wanted;
	const isOverlay = network?.driver === 'overlay';
	const address = endpoint?.address ?? '';
	const requested: Pick<EndpointSettings, 'IPAMConfig' | 'Links' | 'Aliases'> = {
		IPAMConfig:
			own === undefined && !linkLocalIps
				? null
				: {
						...(own === undefined ? {} : { IPv4Address: own }),
						...(linkLocalIps ? { LinkLocalIPs: [...linkLocalIps] } : {})
					},
		Links: wanted.links,
		Aliases: wanted.aliases
	};
	const adapter = { MacAddress: address === '' ? '' : macOf(address), DriverOpts: null };
	const given = {
		NetworkID: network?.id ?? '',
		EndpointID: endpoint?.id ?? '',
		Gateway: endpoint && !isOverlay && network ? network.gateway : '',
		IPAddress: address,
		IPPrefixLen: address === '' || !network ? 0 : parseSubnet(network.subnet).prefix,
		IPv6Gateway: '',
		GlobalIPv6Address: '',
		GlobalIPv6PrefixLen: 0
	};
	// Since Docker 25, MacAddress and DriverOpts come earlier in the JSON.
	return dnsNames === undefined
		? { ...requested, ...given, ...adapter }
		: { ...requested, ...adapter, GwPriority: wanted.gatewayPriority ?? 0, ...given, DNSNames: dnsNames };
}
