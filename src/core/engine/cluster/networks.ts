import { ApiError } from '../../api/error.ts';
import type { Network, NetworkCreateRequest } from '../../api/wire/network.ts';
import { isPredefinedNetwork } from '../../api/wire/predefined-networks.ts';
import type { Process } from '../../sim/process.ts';
import { NO_SWARM } from '../../swarm/membership/texts.ts';
import { SwarmError } from '../../swarm/swarm.ts';
import { isAtMost } from '../../swarm/task-state.ts';
import { networkSpecFromApi, networkToApi } from './convert/network.ts';
import type { ClusterOptions } from './cluster.ts';
import { checkIpam } from '../networks/ipam-config.ts';
import { checkNotPredefined, pluginNotFound } from '../networks/networks.ts';
import { listById, lookUp } from './lookup.ts';

const BUILT_IN_DRIVERS: readonly string[] = ['', 'bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'];

/**
 * Lists the swarm's networks. Returns an empty list if this node can't query the swarm, so that `docker network ls`
 * still works.
 */
export function* listNetworks(options: ClusterOptions): Process<Network[]> {
	try {
		const networks = yield* listById(options.swarm.control(), 'network');
		return networks.filter((n) => !isPredefinedNetwork(n.spec.annotations.name)).map((n) => networkToApi(n));
	} catch (error) {
		if (error instanceof SwarmError) return [];
		throw error;
	}
}

export function* inspectNetwork(options: ClusterOptions, term: string): Process<Network> {
	return networkToApi(yield* lookUp(options.swarm.control(), 'network', term));
}

/**
 * Returns the addresses that services, live tasks and nodes use on a network, or undefined if this node can't query the
 * swarm.
 */
export function* addressesOn(options: ClusterOptions, networkId: string): Process<string[] | undefined> {
	try {
		const control = options.swarm.control();
		const virtual = (yield* control.list('service')).flatMap(({ endpoint }) => endpoint?.virtualIps ?? []);
		const tasks = (yield* control.list('task')).filter(({ status }) => isAtMost(status.state, 'RUNNING'));
		const nodes = yield* control.list('node');
		const attached = [
			...tasks.flatMap((task) => task.networks ?? []),
			...nodes.flatMap((node) => node.attachments ?? [])
		];
		return [
			...virtual.filter((each) => each.networkId === networkId).map(({ addr }) => addr),
			...attached.filter((each) => each.networkId === networkId).flatMap(({ addresses }) => addresses)
		];
	} catch (error) {
		if (error instanceof SwarmError) return undefined;
		throw error;
	}
}

export function* createNetwork(options: ClusterOptions, request: NetworkCreateRequest): Process<string> {
	const { Name: name, Driver: driver = '', Scope: scope = '' } = request;
	const { strictNetworks } = options.era.capabilities;
	const info = options.swarm.local();
	checkNotPredefined(name);
	if (strictNetworks && driver === 'overlay' && !info.controlAvailable) throw new ApiError('forbidden', NO_SWARM);
	// Older engines only look for a duplicate on request. On a manager, the route has checked the swarm's networks.
	const own = strictNetworks || request.CheckDuplicate ? yield* options.localNetworks(name) : [];
	if (own.some(({ Name, Scope }) => Name === name && (Scope === 'local' || !info.controlAvailable)))
		throw new ApiError('conflict', `network with name ${name} already exists`);
	if (info.localNodeState === 'active' && !info.controlAvailable) {
		// Use libnetwork's message, because libnetwork rejects the request before it reaches SwarmKit.
		throw new ApiError(
			'forbidden',
			'Cannot create a multi-host network from a worker node. Please create the network from a manager node.'
		);
	}
	checkIpam(options.era, request);
	if (name.trim() === '' && !strictNetworks) throw new ApiError('system', `invalid name: ${name}`);
	// libnetwork makes these checks before the request reaches SwarmKit (controller.go, NewNetwork).
	if (!BUILT_IN_DRIVERS.includes(driver)) yield* pluginNotFound(driver);
	if (driver === 'overlay' && scope === 'local')
		throw new ApiError('forbidden', 'cannot downgrade network scope for overlay networks');
	if (request.Ingress && driver !== 'overlay')
		throw new ApiError('forbidden', 'Ingress network can only be global scope network');
	if (scope === 'swarm' && info.localNodeState === 'inactive')
		throw new ApiError('forbidden', 'cannot create a swarm scoped network when swarm is not active');
	let control;
	try {
		control = options.swarm.control();
	} catch (error) {
		// Docker reports swarm errors on this route as internal errors (500).
		if (error instanceof SwarmError) throw new ApiError('system', error.text);
		throw error;
	}
	return (yield* control.createNetwork(networkSpecFromApi(request))).id;
}

export function* removeNetwork(options: ClusterOptions, term: string): Process<void> {
	const control = options.swarm.control();
	const network = yield* lookUp(control, 'network', term);
	yield* control.removeNetwork(network.id);
}
