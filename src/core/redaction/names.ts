import type { ClusterView } from '../view/cluster.ts';

/** Returns an image's reference with and without its digest. */
export const imageNames = (image: string): string[] => [image, image.replace(/@.*/, '')];

/** Returns the names and addresses of a cluster's objects. */
export function namesIn(view: ClusterView): string[] {
	const names: string[] = [];
	for (const { name, address, containers } of view.machines.values()) {
		names.push(name, address);
		for (const { id, name: own } of containers.values()) names.push(own, id.slice(0, 12));
	}
	for (const { services, tasks, networks, secrets, configs } of view.stores.values()) {
		for (const { name, image } of services.values()) names.push(name, ...imageNames(image));
		for (const { id, name, image } of tasks.values()) names.push(`${name}.${id}`, ...imageNames(image));
		names.push(...secrets.values(), ...configs.values());
		for (const { name } of networks.values()) names.push(name);
	}
	return names.filter((name) => name !== '');
}
