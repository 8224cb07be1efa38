import type { Endpoint, PortConfig, Service } from '../objects.ts';
import { AllocationError } from './ipam.ts';

const DYNAMIC_FIRST = 30_000;
const DYNAMIC_LAST = 32_767;
const PORT_TAKEN = 'requested bit is already allocated';

/**
 * Allocates the cluster's ingress ports, separately for each protocol. Dynamic ports are assigned sequentially from
 * 30000–32767. Host-mode ports aren't allocated here.
 *
 * Source: swarmkit manager/allocator/portallocator.go.
 */
export class PortAllocator {
	private readonly spaces = { TCP: new PortSpace(), UDP: new PortSpace(), SCTP: new PortSpace() };

	space(protocol: PortConfig['protocol']): PortSpace {
		return this.spaces[protocol];
	}

	/**
	 * Releases the service's current ports and allocates the ports in its spec.
	 * @throws AllocationError, in which case all of the service's ports are released
	 */
	allocate(service: Service): Service {
		if (!service.spec.endpoint) return service;
		const wanted = reconcilePorts(service);
		this.free(service);
		const ports: PortConfig[] = [];
		try {
			for (const port of wanted) {
				ports.push(port.publishMode === 'INGRESS' ? this.spaces[port.protocol].allocate(port) : port);
			}
		} catch (error) {
			for (const port of ports) if (port.publishMode === 'INGRESS') this.spaces[port.protocol].free(port);
			throw error;
		}
		return ports.length > 0 ? withPorts(service, ports) : withoutPorts(service);
	}

	deallocate(service: Service): Service {
		this.free(service);
		return withoutPorts(service);
	}

	private free(service: Service): void {
		for (const port of service.endpoint?.ports ?? []) {
			if (port.publishMode === 'INGRESS') this.spaces[port.protocol].free(port);
		}
	}
}

/** The ports of one protocol. */
class PortSpace {
	private readonly taken = new Set<number>();
	private cursor = DYNAMIC_FIRST;

	/**
	 * Reserves the requested port, or picks a dynamic port if none is specified.
	 * @throws AllocationError
	 */
	allocate(port: PortConfig): PortConfig {
		const wanted = port.publishedPort ?? 0;
		if (wanted !== 0) {
			if (this.taken.has(wanted)) throw new AllocationError(PORT_TAKEN);
			this.taken.add(wanted);
			return port;
		}
		const size = DYNAMIC_LAST - DYNAMIC_FIRST + 1;
		for (let i = 0; i < size; i++) {
			const number = DYNAMIC_FIRST + ((this.cursor - DYNAMIC_FIRST + i) % size);
			if (this.taken.has(number)) continue;
			this.taken.add(number);
			this.cursor = number + 1;
			return { ...port, publishedPort: number };
		}
		throw new AllocationError('no bit available');
	}

	free(port: PortConfig): void {
		this.taken.delete(port.publishedPort ?? 0);
	}
}

/** A service's allocated ports, indexed by name, protocol and target port so that they can be matched with the spec. */
class AllocatedPorts {
	private readonly byKey = new Map<string, Map<number, PortConfig>>();

	constructor(ports: readonly PortConfig[]) {
		for (const port of ports) {
			const key = keyOf(port);
			const known = this.byKey.get(key);
			if (known) known.set(port.publishedPort ?? 0, port);
			else this.byKey.set(key, new Map([[port.publishedPort ?? 0, port]]));
		}
	}

	/**
	 * Removes and returns the allocated port that matches `port`. If `port` has no published number, any number matches.
	 */
	take(port: PortConfig): PortConfig | undefined {
		const known = this.byKey.get(keyOf(port));
		if (!known) return undefined;
		const wanted = port.publishedPort ?? 0;
		const number = wanted !== 0 ? wanted : [...known.keys()].find((published) => published !== 0);
		const found = number === undefined ? undefined : known.get(number);
		if (number !== undefined) known.delete(number);
		return found;
	}
}

/** Returns the ports to allocate for a service. Dynamic ports keep their previous numbers across an update. */
export function reconcilePorts(service: Service): PortConfig[] {
	const wanted = service.spec.endpoint?.ports ?? [];
	const has = service.endpoint?.ports ?? [];
	if (!service.endpoint || wanted.length !== has.length) return wanted;
	const published = new AllocatedPorts(has.filter((port) => port.publishMode === 'INGRESS'));
	const isDynamic = (port: PortConfig): boolean => port.publishMode === 'INGRESS' && (port.publishedPort ?? 0) === 0;
	const fixed = wanted.filter((port) => !isDynamic(port));
	for (const port of fixed) if (port.publishMode === 'INGRESS') published.take(port);
	return [...fixed, ...wanted.filter(isDynamic).map((port) => published.take(port) ?? port)];
}

/**
 * Returns true if the service's endpoint has all the ports in its spec.
 * @param onInit true to treat dynamic ports as unallocated, so that a new leader reserves them again
 */
export function arePortsAllocated(service: Service, onInit: boolean): boolean {
	const { endpoint, spec } = service;
	if (!endpoint && !spec.endpoint) return true;
	if (!endpoint || !spec.endpoint) return false;
	const has = endpoint.ports ?? [];
	const wanted = spec.endpoint.ports ?? [];
	if (has.length !== wanted.length) return false;
	const published = new AllocatedPorts(has.filter((port) => port.publishMode === 'INGRESS'));
	const hostTargets = new Set(has.filter((port) => port.publishMode === 'HOST').map((port) => port.targetPort));
	const ingress = wanted.filter((port) => port.publishMode === 'INGRESS');
	for (const port of ingress) if ((port.publishedPort ?? 0) !== 0 && !published.take(port)) return false;
	for (const port of ingress) {
		if ((port.publishedPort ?? 0) === 0 && (!published.take(port) || onInit)) return false;
	}
	return wanted.every((port) => port.publishMode !== 'HOST' || hostTargets.has(port.targetPort));
}

/** Returns true if a host-mode port in the spec is missing from the endpoint. */
export function hostPortsNeedUpdate(service: Service): boolean {
	const published = new AllocatedPorts((service.endpoint?.ports ?? []).filter((port) => port.publishMode === 'HOST'));
	return (service.spec.endpoint?.ports ?? []).some(
		(port) => port.publishMode === 'HOST' && (port.publishedPort ?? 0) !== 0 && !published.take(port)
	);
}

/** Returns a copy of the service with the spec's host-mode ports in its endpoint. */
export function withHostPorts(service: Service): Service {
	const ingress = (service.endpoint?.ports ?? []).filter((port) => port.publishMode !== 'HOST');
	const host = (service.spec.endpoint?.ports ?? []).filter((port) => port.publishMode === 'HOST');
	const next = withPorts(service, [...ingress, ...host]);
	return service.spec.endpoint ? { ...next, endpoint: { ...next.endpoint, spec: service.spec.endpoint } } : next;
}

function withPorts(service: Service, ports: PortConfig[]): Service {
	return { ...service, endpoint: { ...service.endpoint, ports } };
}

function withoutPorts(service: Service): Service {
	if (!service.endpoint) return service;
	const { ports: _, ...endpoint }: Endpoint = service.endpoint;
	return { ...service, endpoint };
}

function keyOf(port: PortConfig): string {
	return `${port.name ?? ''} ${port.protocol} ${port.targetPort}`;
}
