import type { ImageName, TraceEvent } from '../../trace-events.ts';
import { imageName } from '../text/names.ts';

/** The images stored on each machine and in each registry. */
export interface ImageFacts {
	/** Local images, by machine name. */
	machines: Map<string, ImageName[]>;
	/** Images in self-hosted registries, by the registry's container ID. */
	registries: Map<string, ImageName[]>;
	/** Images pushed to registries outside the cluster, by registry address. A private one is listed once it's used. */
	outside: Map<string, ImageName[]>;
	/** The addresses of the registries that are known to take a login. */
	guarded: Set<string>;
	/** The saved logins, by machine, config file and registry. */
	logins: Map<string, { machine: string; registry: string }>;
}

export const noImages = (): ImageFacts => ({
	machines: new Map(),
	registries: new Map(),
	outside: new Map(),
	guarded: new Set(),
	logins: new Map()
});

/** Returns the digest of an image on a machine, if it has one by that name. */
export const digestOn = ({ machines }: ImageFacts, machine: string, image: string): string | undefined =>
	machines.get(machine)?.find((one) => imageName(one) === image)?.digest;

export function reduceImages({ machines, registries, outside, guarded, logins }: ImageFacts, event: TraceEvent): void {
	if (event.type === 'image.list') machines.set(event.where, event.images);
	else if (event.type === 'image.registry') registries.set(event.container, event.images);
	else if (event.type === 'container' && event.state === 'removed') registries.delete(event.id);
	else if (event.type === 'image.private') {
		guarded.add(event.registry);
		if (!outside.has(event.registry)) outside.set(event.registry, []);
	} else if (event.type === 'image.login') {
		const { where: machine, file, registry } = event;
		const key = `${machine} ${file} ${registry}`;
		if (event.isLoggedIn) {
			guarded.add(registry);
			logins.set(key, { machine, registry });
		} else logins.delete(key);
	} else if (event.type === 'image.transfer' && event.outside !== undefined) {
		const image = { ...event.image, repository: event.image.repository.replace(`${event.outside}/`, '') };
		const others = (outside.get(event.outside) ?? []).filter(
			({ repository, tag }) => repository !== image.repository || tag !== image.tag
		);
		outside.set(event.outside, [...others, image]);
	}
}
