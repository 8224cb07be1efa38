import { ApiError } from '../../api/error.ts';
import type { ContainerRoutes } from '../runtime/container-net.ts';
import type { ContainerInstance } from '../runtime/container-instance.ts';
import type { Containers } from './containers.ts';
import type { ContainerRecord } from './record.ts';

/**
 * Implements `--network container:NAME`: the container shares the other container's hostname, DNS, addresses and ports.
 * Source: moby daemon/container_operations.go, getNetworkedContainer.
 * @throws ApiError
 */
export function joinNetwork(
	containers: Containers,
	record: ContainerRecord
): { instance: ContainerInstance; routes: ContainerRoutes } | undefined {
	const term = /^container:(.+)/.exec(record.hostConfig.NetworkMode ?? '')?.[1];
	if (term === undefined) return undefined;
	const other = containers.get(term);
	if (other === record) throw new ApiError('system', 'cannot join own network');
	const instance = containers.instanceOf(other)?.network;
	if (!instance) throw new ApiError('conflict', `cannot join network of a non running container: ${other.id}`);
	record.hostConfig.NetworkMode = `container:${other.id}`;
	record.config.Hostname = other.config.Hostname;
	for (const path of ['/etc/hostname', '/etc/hosts', '/etc/resolv.conf'])
		if (other.files.exists(path) && !other.files.isDirectory(path)) record.files.write(path, other.files.read(path));
	const routes = containers.routesOf(containers.find(instance.spec.id) ?? other);
	// The network stops working once the other container exits. Restarting that container doesn't help, because it gets a
	// new namespace.
	return {
		instance,
		routes: {
			...routes,
			resolve: (name) => (instance.isOver ? [] : routes.resolve(name)),
			route: (address, port) =>
				instance.isOver && !address.startsWith('127.') ? { kind: 'no network' } : routes.route(address, port)
		}
	};
}
