import { contains, parseAddress, parsePrefix } from '../../allocator/address.ts';
import type { IpamConfig, Network } from '../../objects.ts';
import { SwarmError } from '../../swarm.ts';
import { invalid, validateAnnotations } from './validate-name.ts';

/** The built-in network drivers. The misleading error message for other drivers matches SwarmKit's. */
const DRIVERS: ReadonlySet<string> = new Set(['overlay', 'bridge', 'host', 'macvlan', 'ipvlan']);

/** Source: swarmkit controlapi/network.go, validateNetworkSpec. */
export function validateNetworkSpec(spec: Network['spec']): void {
	if (spec.ingress && spec.attachable) throw invalid('ingress network cannot be attachable');
	validateAnnotations(spec.annotations);
	if (spec.annotations.labels?.['com.docker.swarm.predefined'] !== undefined)
		throw new SwarmError(
			'PermissionDenied',
			'label com.docker.swarm.predefined is for internally created predefined networks and cannot be applied by users'
		);
	const driver = spec.driverConfig?.name ?? '';
	// Engines have the null driver, but SwarmKit doesn't.
	if (driver === 'null') throw invalid('error during lookup of plugin null');
	if (driver !== '' && !DRIVERS.has(driver)) throw invalid('ingress network drivers are unavailable');
	const allocator = spec.ipam?.driver?.name || 'default';
	if (allocator.toLowerCase() !== 'default') throw invalid(`error during lookup of plugin ${allocator}`);
	for (const config of spec.ipam?.configs ?? []) validateIpamConfiguration(config);
}

export function validateIpamConfiguration({ subnet = '', range, gateway }: Partial<IpamConfig>): void {
	const network = parsePrefix(subnet);
	if (!network) throw invalid(`ipam configuration: invalid subnet ${subnet}`);
	if (range) {
		const slice = parsePrefix(range);
		if (!slice) throw invalid(`ipam configuration: invalid range ${range}`);
		if (!contains(network, { family: slice.family, value: slice.first })) {
			throw invalid(`ipam configuration: subnet ${subnet} does not contain range ${range}`);
		}
	}
	if (gateway) {
		const address = parseAddress(gateway);
		if (!address) throw invalid(`ipam configuration: invalid gateway ${gateway}`);
		if (!contains(network, address)) {
			throw invalid(`ipam configuration: subnet ${subnet} does not contain gateway ${gateway}`);
		}
	}
}
