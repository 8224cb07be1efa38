import type { ImageName, TraceEvent } from '../../trace-events.ts';

/** Which images are where. */
export interface ImageFacts {
	/** By machine. */
	machines: Map<string, ImageName[]>;
	/** By the ID of the registry's container. */
	registries: Map<string, ImageName[]>;
	/** What has been pushed to registries that are on no machine, by their address. */
	outside: Map<string, ImageName[]>;
}

export const noImages = (): ImageFacts => ({ machines: new Map(), registries: new Map(), outside: new Map() });

export function foldImages({ machines, registries, outside }: ImageFacts, event: TraceEvent): void {
	if (event.type === 'image.list') machines.set(event.where, event.images);
	else if (event.type === 'image.registry') registries.set(event.container, event.images);
	else if (event.type === 'container' && event.state === 'removed') registries.delete(event.id);
	else if (event.type === 'image.transfer' && event.outside !== undefined) {
		const image = { ...event.image, repository: event.image.repository.replace(`${event.outside}/`, '') };
		const others = (outside.get(event.outside) ?? []).filter(
			({ repository, tag }) => repository !== image.repository || tag !== image.tag
		);
		outside.set(event.outside, [...others, image]);
	}
}
