import { ApiError } from '../../api/error.ts';
import type { Process } from '../../sim/process.ts';
import type { ServiceSpec } from '../../swarm/objects.ts';
import type { ClusterOptions } from './cluster.ts';

/**
 * Pins the service's image to its registry digest, for clients older than API 1.30. If the lookup fails, adds a warning
 * and returns the spec unchanged. Source: moby daemon/cluster/services.go, CreateService.
 */
export function* pinImage(options: ClusterOptions, spec: ServiceSpec, warnings: string[]): Process<ServiceSpec> {
	const container = spec.task.container;
	if (!container || container.image.includes('@') || !options.era.capabilities.pinsDigests) return spec;
	const image = withTag(container.image);
	try {
		const { Descriptor: descriptor } = yield* options.distribution(image, container.pullOptions?.registryAuth ?? '');
		const pinned = { ...container, image: `${image}@${descriptor.digest}` };
		return { ...spec, task: { ...spec.task, container: pinned } };
	} catch (error) {
		if (!(error instanceof ApiError)) throw error;
		warnings.push(`unable to pin image ${container.image} to digest: ${error.message}`);
		return spec;
	}
}

/** Appends ':latest' if the image has no tag. A colon before the last slash belongs to the registry's port. */
function withTag(image: string): string {
	return image.lastIndexOf(':') > image.lastIndexOf('/') ? image : `${image}:latest`;
}
