import type { JsonMessage } from '../../api/wire/image.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Credentials } from '../../formats/registry-auth.ts';
import type { EngineContext } from '../engine-context.ts';
import { contentOf, diffIdsOf } from './content.ts';
import { toResolverError } from './containerd-store.ts';
import { progress } from './download.ts';
import type { StoredImage } from './images.ts';
import { canonicalName, familiarName, familiarReference, type ImageReference } from './reference.ts';
import { noteStandInRegistry, sessionWith } from '../registry/find.ts';
import {
	connectionErrorMessage,
	NO_CREDENTIALS,
	RegistryError,
	timeoutOf,
	UNKNOWN_ACCOUNT,
	type Manifest
} from '../registry/registry.ts';
import type { ImageSource, Platform } from './source.ts';
import { draw, TIMING } from '../timings.ts';

/** Upload speeds to the internet and within the cluster, in bytes per virtual millisecond. */
const UPLOAD_SPEED = 6_000;
const LOCAL_UPLOAD_SPEED = 40_000;

export interface PushedTag {
	tag: string;
	image: StoredImage;
	platform: Platform;
}

/** The target repository of a push. All methods may throw RegistryError. */
export interface PushTarget {
	/** Returns a repository in the registry that already has the layer, if any. */
	findLayer(diffId: string): Process<string | undefined>;
	sendLayer(source: ImageSource, index: number, diffId: string): Process<void>;
	sendManifest(source: ImageSource, tag: string): Process<Pick<Manifest, 'digest' | 'size'>>;
}

/**
 * Uploads the layers and manifest of each tag. Source: moby distribution/push.go, push_v2.go.
 * @returns an error message, or undefined on success
 */
export function* pushImage(
	context: EngineContext,
	reference: ImageReference,
	{ tags, namesTag }: { tags: readonly PushedTag[]; namesTag: boolean },
	credentials: Credentials | undefined,
	onProgress: (message: JsonMessage) => void
): Process<string | undefined> {
	onProgress({ status: `The push refers to repository [${canonicalName(reference)}]` });
	if (tags.length === 0 && namesTag) return `tag does not exist: ${familiarReference(reference)}`;
	if (tags.length === 0) return `An image does not exist locally with the tag: ${familiarName(reference)}`;
	try {
		const session = yield* sessionWith(context, reference.domain, credentials);
		if (session) yield* session.ping();
		const destination = session?.destination(reference) ?? (yield* externalTarget(context, reference, credentials));
		for (const pushed of tags) {
			const speed = session ? LOCAL_UPLOAD_SPEED : UPLOAD_SPEED;
			const digest = yield* pushTag(context, reference, pushed, { destination, speed, onProgress });
			const image = { repository: familiarName(reference), tag: pushed.tag, digest };
			context.sim.trace.emit({
				type: 'image.transfer',
				where: context.where,
				how: 'pushed',
				image,
				...(!session && { outside: reference.domain })
			});
		}
		return undefined;
	} catch (error) {
		if (!(error instanceof RegistryError)) throw error;
		if (!context.era.capabilities.containerdStore) return error.message;
		return toResolverError(error.message, `${reference.path}/blobs/${diffIdsOf(tags[0]!.image.source)[0] ?? ''}`);
	}
}

/** Pushes one tag, and returns its manifest digest. */
function* pushTag(
	context: EngineContext,
	reference: ImageReference,
	{ tag, image, platform }: PushedTag,
	{
		destination,
		speed,
		onProgress
	}: { destination: PushTarget; speed: number; onProgress: (message: JsonMessage) => void }
): Process<string> {
	// Push only the platform that is stored locally.
	const source = { ...image.source, platforms: [platform] };
	const layers = diffIdsOf(image.source).map((diffId, index) => ({ diffId, index, id: diffId.slice(7, 19) }));
	for (const { id } of layers) onProgress({ status: 'Preparing', progressDetail: {}, id });
	yield* sleep(draw(context.rng, TIMING.manifest));
	for (const { diffId, index, id } of layers) {
		const repository = yield* destination.findLayer(diffId);
		if (repository === undefined) {
			yield* progress('Pushing', id, source.layers[index]!.unpacked, speed, onProgress);
			yield* destination.sendLayer(source, index, diffId);
		}
		const status =
			repository === undefined
				? 'Pushed'
				: repository === reference.path
					? 'Layer already exists'
					: `Mounted from ${repository}`;
		onProgress({ status, progressDetail: {}, id });
	}
	const { digest, size } = yield* destination.sendManifest(source, tag);
	const pinned = `${canonicalName(reference)}@${digest}`;
	if (!image.digests.includes(pinned)) image.digests.push(pinned);
	onProgress({ status: `${tag}: digest: ${digest} size: ${size}` });
	onProgress({ progressDetail: {}, aux: { Tag: tag, Digest: digest, Size: size } });
	return digest;
}

/**
 * Returns the push target for a registry outside the cluster.
 * @throws RegistryError if it's unreachable
 */
function* externalTarget(
	context: EngineContext,
	reference: ImageReference,
	credentials: Credentials | undefined
): Process<PushTarget> {
	const { registry, registryClient, era, sim } = context;
	const { domain } = reference;
	const obstacle = registry.obstacle(domain, registryClient, credentials);
	const fault = obstacle && connectionErrorMessage(domain, obstacle, era.id, registryClient);
	if (fault !== undefined) {
		yield* sleep(timeoutOf(obstacle) || draw(context.rng, TIMING.manifest));
		throw new RegistryError(fault);
	}
	const checkAccess = (): void => {
		const isOfficial = domain === 'docker.io' && reference.path.startsWith('library/');
		if (registry.hasStandIns && !isOfficial) noteStandInRegistry(context, domain);
		else if (registry.isPublic(domain)) {
			sim.notes.show(
				'Swarmlab has no accounts on Docker Hub or other public registries. Push to registry:5004, which is open to everyone, or run your own with the image registry:3.'
			);
			throw new RegistryError('denied: requested access to the resource is denied');
		}
		if (obstacle) throw new RegistryError(obstacle === 'credentials' ? NO_CREDENTIALS : UNKNOWN_ACCOUNT);
	};
	return {
		*findLayer(diffId) {
			checkAccess();
			return registry.repositoryOf(reference, diffId);
		},
		*sendLayer() {},
		*sendManifest(source, tag) {
			checkAccess();
			registry.recordLayers(reference, diffIdsOf(source));
			return registry.push({ ...reference, tag }, source, contentOf(source, source.platforms[0]!).id);
		}
	};
}
