import type { Net } from '../../sim/net/net.ts';
import type { Rng } from '../../sim/rng.ts';
import { taskOf, type ContainerRecord, type NetworkWish } from '../containers/record.ts';
import type { Containers } from '../containers/containers.ts';
import type { Gossip } from './gossip.ts';
import type { EngineNetwork, Networks } from './networks.ts';

/** What an engine's name server knows. */
export interface NameSources {
	rng: Rng;
	net: Net;
	networks: Networks;
	containers: Containers;
	gossip: Gossip;
}

/**
 * What 127.0.0.11 answers a container: services and tasks of the networks it is on, containers on its own bridges, and
 * for all else what the machine knows. Empty means NXDOMAIN.
 *
 * `service` is its virtual address, or without one all its tasks; `tasks.service` always all its tasks. A name that several
 * services or containers have stands for all of them, shuffled. `name.network` only looks on that network, and case doesn't
 * matter. Only active tasks count. No names on ingress, none on the default bridge.
 * Source: moby daemon/libnetwork/service_common.go, resolver.go; a real Docker 20.10.24.
 */
export function resolveName(asked: string, record: ContainerRecord, sources: NameSources): string[] {
	if (asked === record.config.Hostname) return addressesOf(record);
	for (const entry of sources.networks.extraHosts(record)) {
		if (entry.startsWith(`${asked}:`)) return [entry.slice(asked.length + 1)];
	}
	const name = asked.toLowerCase().replace(/\.$/, '');
	for (const { wish, network } of networksOf(record, sources)) {
		// The default bridge knows no names but those of the old links.
		const isOld = network.name === 'bridge';
		const linked = linkedName(asked, isOld ? record.hostConfig.Links : wish.links)?.toLowerCase();
		if (isOld && linked === undefined) continue;
		const suffix = `.${network.name.toLowerCase()}`;
		const names =
			linked === undefined ? [name, ...(name.endsWith(suffix) ? [name.slice(0, -suffix.length)] : [])] : [linked];
		for (const wanted of names) {
			const ofSwarm = network.driver === 'overlay' ? onOverlay(wanted, network.id, sources.gossip) : [];
			const found = ofSwarm.length > 0 ? ofSwarm : onThisMachine(wanted, network, sources.containers);
			if (found.length > 0) return sources.rng.shuffle(found);
		}
	}
	return sources.net.resolve(name);
}

/** The other direction: 'web.1.2tf7yhmx9haol7e2b7xib2emj.backend' */
export function nameOfAddress(address: string, record: ContainerRecord, sources: NameSources): string | undefined {
	for (const { network } of networksOf(record, sources)) {
		if (network.name === 'bridge') continue;
		const task = sources.gossip
			.known()
			.find(({ networks }) => networks.some((one) => one.id === network.id && one.address === address));
		const name = task?.taskName ?? containerAt(address, network.id, sources.containers)?.name;
		if (name !== undefined) return `${name}.${network.name}`;
	}
	return undefined;
}

/** The container on this machine that has an address. */
export function containerAt(address: string, networkId: string, containers: Containers): ContainerRecord | undefined {
	return containers
		.all()
		.find(({ networks }) =>
			networks.some((wish) => wish.networkId === networkId && wish.endpoint?.address === address)
		);
}

function networksOf(
	record: ContainerRecord,
	{ networks }: NameSources
): { wish: NetworkWish; network: EngineNetwork }[] {
	return record.networks.flatMap((wish) => {
		const network = wish.networkId === undefined ? undefined : networks.lookup(wish.networkId);
		return network && !network.ingress ? [{ wish, network }] : [];
	});
}

/** `--link container:alias` is a name for a name. Source: moby daemon/container_operations.go, buildCreateEndpointOptions. */
function linkedName(name: string, links: readonly string[] | null | undefined): string | undefined {
	for (const link of links ?? []) {
		const [container = '', alias = container] = link.split(':');
		if (alias === name) return container;
	}
	return undefined;
}

/** @param name in lower case */
const isAmong = (name: string, names: readonly string[]): boolean => names.some((one) => one.toLowerCase() === name);

function onOverlay(name: string, networkId: string, gossip: Gossip): string[] {
	const allTasks = name.startsWith('tasks.');
	const service = allTasks ? name.slice('tasks.'.length) : name;
	const found = new Set<string>();
	for (const { isActive, networks, taskName, serviceName, containerNames = [] } of gossip.known()) {
		const attachment = isActive && networks.find(({ id }) => id === networkId);
		if (!attachment) continue;
		if (isAmong(name, [taskName, ...containerNames])) found.add(attachment.address);
		if (isAmong(service, [serviceName, ...attachment.aliases]))
			found.add(allTasks || attachment.vip === '' ? attachment.address : attachment.vip);
	}
	return [...found];
}

function onThisMachine(name: string, { id, driver }: EngineNetwork, containers: Containers): string[] {
	return containers.all().flatMap((other) => {
		const there = other.networks.find((candidate) => candidate.networkId === id && candidate.endpoint);
		if (!there?.endpoint) return [];
		// A task's aliases are those of its service, and only count while it's active. Source: moby issue 36737.
		const isTask = driver === 'overlay' && taskOf(other) !== '';
		const names = [other.name, other.id.slice(0, 12), other.config.Hostname, ...(isTask ? [] : (there.aliases ?? []))];
		return isAmong(name, names) ? [there.endpoint.address] : [];
	});
}

function addressesOf(record: ContainerRecord): string[] {
	return record.networks.flatMap(({ endpoint }) => (endpoint && endpoint.address !== '' ? [endpoint.address] : []));
}
