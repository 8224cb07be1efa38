/** API output of the containerd image store, the default since Docker 29. Source: moby daemon/containerd. */
import { ApiError } from '../../api/error.ts';
import type { Descriptor, ImageInspect, ImageSummary, ManifestSummary } from '../../api/wire/image.ts';
import type { Era } from '../../era/era.ts';
import { NO_CREDENTIALS } from '../registry/registry.ts';
import { diffIdsOf } from './content.ts';
import type { StoredImage } from './images.ts';
import { platformOf, platformOfMachine } from './platform.ts';
import { canonicalName, familiarName, familiarText, stableHex, type ImageReference } from './reference.ts';
import { imageSize, type ImageSource, type Platform } from './source.ts';

const MANIFEST = 'application/vnd.oci.image.manifest.v1+json';
const INDEX = 'application/vnd.oci.image.index.v1+json';
/** The size in bytes that we report for every manifest and index. */
const MANIFEST_SIZE = 1023;

/** Returns the descriptor of an image's manifest for one platform, by default the machine's. */
export function platformManifest(
	imageId: string,
	era: Era,
	{ architecture, variant }: Pick<Platform, 'architecture' | 'variant'> = platformOfMachine(era)
): Descriptor {
	return {
		mediaType: MANIFEST,
		digest: `sha256:${stableHex(`platform of ${imageId}`)}`,
		size: MANIFEST_SIZE,
		platform: { architecture, os: 'linux', ...(variant ? { variant } : {}) }
	};
}

/** Returns an image's tags, plus any digest references that it was pulled by. */
export function namesOf({ tags, pinned = [] }: StoredImage): string[] {
	return [...tags, ...pinned];
}

/**
 * Adapts a `docker images` row to the containerd store, where the size includes both compressed and unpacked layers.
 * @param users IDs of the containers that use the image
 */
export function containerdSummary(
	summary: ImageSummary,
	image: StoredImage,
	{ era, users, withManifests }: { era: Era; users: string[]; withManifests: boolean }
): ImageSummary {
	const content = contentSize(image.source);
	const unpacked = imageSize(image.source);
	const descriptor = platformManifest(image.id, era, platformOf(image.source, era));
	const manifest: ManifestSummary = {
		ID: descriptor.digest,
		Descriptor: descriptor,
		Available: true,
		Size: { Content: content, Total: content + unpacked },
		Kind: 'image',
		ImageData: {
			Platform: descriptor.platform!,
			Containers: users.length > 0 ? users : null,
			Size: { Unpacked: unpacked }
		}
	};
	const { RepoDigests: _digests, RepoTags: _tags, SharedSize, Size: _size, VirtualSize: _virtual, ...first } = summary;
	return {
		...first,
		Containers: users.length,
		Labels: summary.Labels ?? {},
		Descriptor: indexOf(image),
		...(withManifests && { Manifests: [manifest] }),
		...references(image),
		SharedSize,
		Size: content + unpacked,
		VirtualSize: content + unpacked
	};
}

/** Adapts `docker image inspect` to the containerd store, where it reports only the compressed size. */
export function containerdInspect(inspected: ImageInspect, image: StoredImage, era: Era): ImageInspect {
	const size = contentSize(image.source);
	return {
		...inspected,
		...references(image),
		DockerVersion: '',
		Size: size,
		VirtualSize: size,
		GraphDriver: { Data: null, Name: era.storage.driver },
		Metadata: { LastTagTime: new Date(image.taggedMs ?? image.pulledMs).toISOString() },
		Descriptor: indexOf(image)
	};
}

/**
 * Creates containerd's error for a missing image.
 * @param isDenied true if the registry denied access rather than reporting "not found"
 */
export function notInRegistry(reference: ImageReference, isDenied: boolean): ApiError {
	const full = canonicalName(reference) + (reference.digest === '' ? `:${reference.tag}` : `@${reference.digest}`);
	return new ApiError(
		'notFound',
		isDenied
			? `pull access denied for ${familiarName(reference)}, repository does not exist or may require 'docker login'`
			: `failed to resolve reference "${full}": ${full}: not found`
	);
}

/**
 * Rewrites a registry error in containerd's format. containerd doesn't ping /v2/ first, so its errors name the actual
 * request.
 * @param request the request path after /v2/
 */
export function toResolverError(fault: string, request: string): string {
	if (fault !== NO_CREDENTIALS) return fault.replace(/^Get "(.*?\/v2\/)"/, `failed to do request: Head "$1${request}"`);
	const verb = request.includes('/blobs/') ? 'push' : 'pull';
	return `${verb} access denied, repository does not exist or may require authorization: authorization failed: ${fault}`;
}

/** Returns the total compressed size of the images in bytes, counting shared layers once. */
export function contentOnDisk(images: readonly StoredImage[]): number {
	const sizes = new Map<string, number>();
	for (const { source } of images) diffIdsOf(source).forEach((id, i) => sizes.set(id, source.layers[i]!.compressed));
	return [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

function contentSize({ layers }: ImageSource): number {
	return layers.reduce((sum, { compressed }) => sum + compressed, MANIFEST_SIZE);
}

function indexOf({ id }: StoredImage): Descriptor {
	return { mediaType: INDEX, digest: id, size: MANIFEST_SIZE };
}

/** Returns RepoTags and RepoDigests. In the containerd store, an image has a digest even if it was never pushed. */
function references(image: StoredImage): { RepoDigests: string[]; RepoTags: string[] } {
	const names = namesOf(image).map(familiarText);
	const repositories = names.map((name) => name.replace(/@.*/, '').replace(/:[^:/]*$/, ''));
	return { RepoDigests: [...new Set(repositories)].map((name) => `${name}@${image.id}`), RepoTags: names };
}
