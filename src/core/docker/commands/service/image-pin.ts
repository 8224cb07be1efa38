import { encodeAuth, registryOf } from '../../config-file.ts';
import type { CommandContext } from '../../context.ts';
import { isOlder } from '../../../era/api-version.ts';
import { CliError } from '../../errors.ts';
import { parseImage, withDefaultTag } from '../../format/image-name.ts';
import type { DistributionInspect } from '../../../api/wire/image.ts';
import type { ServiceSpec } from '../../../api/wire/service.ts';
import type { Process } from '../../../sim/process.ts';

/** Returns the header for `--with-registry-auth`, which holds the stored credentials for the image's registry. */
export function registryAuth(context: CommandContext, spec: Pick<ServiceSpec, 'TaskTemplate'>): Record<string, string> {
	if (!context.flags.bool('with-registry-auth')) return {};
	const image = parseImage(spec.TaskTemplate.ContainerSpec?.Image ?? '');
	if (!image) throw new CliError('invalid reference format');
	return { 'X-Registry-Auth': encodeAuth(context.config.authOf(registryOf(image.domain))) };
}

/**
 * Looks up the image's digest and platforms and writes them into the spec, so that every node runs the same image.
 * Before API 1.30, this is left to the engine (docker/cli cli/command/service/create.go).
 * @returns a warning if the registry lookup failed
 */
export function* pinImage(
	context: CommandContext,
	spec: Pick<ServiceSpec, 'TaskTemplate'>,
	auth: Record<string, string>
): Process<string | undefined> {
	yield* context.engine.negotiate();
	if (isOlder(context.engine.apiVersion, '1.30')) {
		tagImage(spec);
		return undefined;
	}
	const container = spec.TaskTemplate.ContainerSpec;
	const image = container?.Image ?? '';
	const parsed = parseImage(image);
	if (!container || parsed?.digest !== undefined) return undefined;
	const taggedImage = parsed && parsed.tag === undefined ? withDefaultTag(image) : image;
	try {
		const found = yield* context.engine.get<DistributionInspect>(`/distribution/${taggedImage}/json`, {}, auth);
		container.Image = `${taggedImage}@${found.Descriptor.digest}`;
		const platforms = found.Platforms.map(({ architecture, os }) => ({
			// Omit the architecture for ARM, because SwarmKit doesn't support ARM variants. Source: docker/client
			// service_create.go.
			...(architecture.toLowerCase() !== 'arm' && { Architecture: architecture }),
			OS: os
		}));
		if (platforms.length > 0) spec.TaskTemplate.Placement = { ...spec.TaskTemplate.Placement, Platforms: platforms };
		return undefined;
	} catch (error) {
		if (!(error instanceof CliError)) throw error;
		container.Image = taggedImage;
		return (
			`image ${taggedImage} could not be accessed on a registry to record\n` +
			'its digest. Each node will access ' +
			`${taggedImage} independently,\npossibly leading to different nodes running different\nversions of the image.\n`
		);
	}
}

/** Adds the default tag to the spec's image if it has none. */
export function tagImage(spec: Pick<ServiceSpec, 'TaskTemplate'>): void {
	const container = spec.TaskTemplate.ContainerSpec;
	if (container?.Image !== undefined) container.Image = withDefaultTag(container.Image);
}
