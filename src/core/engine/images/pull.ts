import { ChunkStream } from '../../api/chunk-stream.ts';
import { ApiError } from '../../api/error.ts';
import type { ApiStream } from '../../api/wire/http.ts';
import type { DistributionInspect, JsonMessage } from '../../api/wire/image.ts';
import { Deferred, sleep, type Process } from '../../sim/process.ts';
import { credentialsOf, type Credentials } from '../../formats/registry-auth.ts';
import type { EngineContext } from '../engine-context.ts';
import { checkDiskSpace } from '../daemon/disk-space.ts';
import { findImage, sessionWith } from '../registry/find.ts';
import { toResolverError, notInRegistry } from './containerd-store.ts';
import { pullLayers, pullSpeed } from './download.ts';
import {
	canonicalName,
	familiarName,
	familiarReference,
	parseAnyReference,
	parseReference,
	parseTagged,
	type ImageReference
} from './reference.ts';
import { isForPlatform, parsePlatform, platformOfMachine, platformMismatch, platformText } from './platform.ts';
import {
	connectionErrorMessage,
	NO_CREDENTIALS,
	timeoutOf,
	UNKNOWN_ACCOUNT,
	type Manifest,
	type LookupFailure
} from '../registry/registry.ts';
import type { ImageSource, Platform } from './source.ts';
import { draw, TIMING } from '../timings.ts';
import type { ImageDisk, Images, StoredImage } from './images.ts';

/** Download time from a registry in the cluster, as a fraction of the time from the internet. */
const LOCAL_DOWNLOAD_FACTOR = 0.25;

/** Pulls images and looks up their manifests for one engine. */
export class ImagePulls {
	private readonly pulling = new Map<string, { done: Deferred<void>; listeners: ((message: JsonMessage) => void)[] }>();

	constructor(
		private readonly context: EngineContext,
		private readonly disk: ImageDisk,
		private readonly images: Images
	) {}

	/**
	 * Pulls an image unless it's up to date. Only one download per image runs at a time.
	 * @throws ApiError with the message of `docker pull`
	 */
	*ensure(
		name: string,
		onProgress: (message: JsonMessage) => void = () => {},
		credentials?: Credentials,
		platform?: Platform
	): Process<'new' | 'up to date'> {
		const { context } = this;
		const reference = parseReference(name, context.era.id);
		yield* sleep(draw(context.rng, TIMING.manifest));
		const lookup = yield* findImage(context, reference, credentials);
		if (!('manifest' in lookup)) {
			const { trace } = context.sim;
			const { registry, net } = context;
			const because = registry.state === 'down' ? registry.stateCause : net.ruleBlockingWeb(context.where)?.by;
			if (lookup.fault === undefined) trace.cause = because ?? trace.cause;
			context.sim.trace.emit({
				type: 'image',
				where: context.where,
				image: familiarReference(reference),
				state: 'missing'
			});
			const error = this.pullError(reference, lookup);
			trace.logDaemonEvent({ what: 'no image', where: context.where, why: error.message });
			throw error;
		}
		const manifest = this.selectPlatform(lookup.manifest, platform);
		onProgress({
			status: `Pulling from ${reference.path}`,
			id: reference.digest === '' ? reference.tag : `${canonicalName(reference)}@${reference.digest}`
		});
		const known = this.images.find(familiarReference(reference));
		const before = known?.id;
		const id = this.images.idOf(manifest);
		// Skip the download if the image is already stored, even under another name.
		if (!this.images.hasManifest(manifest)) yield* this.download(reference, manifest, onProgress);
		onProgress({ status: `Digest: ${manifest.digest}` });
		const isKnown = before === id && known!.digests.includes(`${canonicalName(reference)}@${manifest.digest}`);
		if (!isKnown) checkDiskSpace(context, 'write', 'image/overlay2/.tmp-repositories.json#');
		this.images.store(reference, manifest);
		noteStandIn(context, reference, manifest.source);
		return before === id ? 'up to date' : 'new';
	}

	*pull(name: string, tag: string, auth = '', platform = ''): Process<ApiStream> {
		const wanted = platform === '' ? undefined : parsePlatform(platform, platformOfMachine(this.context.era));
		const reference = parseTagged(name.replace(/:$/, ''), tag, this.context.era.id);
		const full = tag === '' ? name : familiarReference(reference);
		const credentials = credentialsOf(auth);
		// A request without a tag or digest pulls all tags.
		const isAll = tag === '' && !name.includes('@');
		const tags = isAll ? yield* this.tagsOf(reference, credentials) : [];
		const names = tags.length > 0 ? tags.map((each) => `${name}:${each}`) : [full];
		const first = yield* findImage(this.context, parseReference(names[0]!, this.context.era.id), credentials);
		if (!('manifest' in first)) {
			yield* sleep(draw(this.context.rng, TIMING.manifest));
			throw this.pullError(reference, first, isAll);
		}
		const stream = new ChunkStream();
		const { context } = this;
		const ensure = (each: string): Process<'new' | 'up to date'> =>
			this.ensure(each, (message) => stream.pushJson(message), credentials, wanted);
		const shown = context.era.capabilities.fullErrors ? `${canonicalName(reference)}:${reference.tag}` : name;
		const find = (each: string): StoredImage | undefined => this.images.find(each);
		const mismatchOf = (image: StoredImage, requested: Platform): string | undefined =>
			platformMismatch(image, shown, requested, context.era);
		const pull = function* (): Process {
			try {
				let isNew = false;
				for (const each of names) {
					if ((yield* ensure(each)) === 'new') isNew = true;
					reportPull(context, each, find(each));
				}
				const outcome = isNew ? 'Downloaded newer image for' : 'Image is up to date for';
				const pulled = isAll ? familiarName(reference) : familiarReference(reference);
				stream.pushJson({ status: `Status: ${outcome} ${pulled}` });
				const image = wanted && find(familiarReference(reference));
				const warning = image && mismatchOf(image, wanted);
				if (warning !== undefined) stream.pushJson({ status: `WARNING: ${warning}` });
				context.events.emit('image', 'pull', familiarReference(reference), { name: familiarName(reference) });
			} catch (error) {
				if (!(error instanceof ApiError)) throw error;
				stream.pushJson({ errorDetail: { message: error.message }, error: error.message });
			}
			stream.end();
			return 0;
		};
		this.context.scope.spawn(pull(), { name: `pull ${full}`, onExit: () => stream.end() });
		return stream;
	}

	/**
	 * Looks up an image's digest and platforms in its registry.
	 * @throws ApiError `denied` (403) or `manifest unknown` (404)
	 */
	*distribution(name: string, auth = ''): Process<DistributionInspect> {
		const reference = parseAnyReference(name, this.context.era.id);
		if (typeof reference === 'string') throw new ApiError('system', 'no manifest found for full image ID');
		yield* sleep(draw(this.context.rng, TIMING.manifest));
		const lookup = yield* findImage(this.context, reference, credentialsOf(auth));
		if ('missing' in lookup) {
			if (lookup.missing !== 'repository' && lookup.missing !== 'tag') throw this.pullError(reference, lookup);
			throw lookup.missing === 'repository' && reference.domain === 'docker.io'
				? new ApiError('forbidden', 'denied')
				: new ApiError('notFound', 'manifest unknown');
		}
		const { manifest } = lookup;
		return {
			Descriptor: {
				mediaType: 'application/vnd.docker.distribution.manifest.v2+json',
				digest: manifest.digest,
				size: manifest.size
			},
			Platforms: manifest.platforms.map(({ architecture, os, variant }) => ({
				architecture,
				os,
				...(variant === undefined ? {} : { variant })
			}))
		};
	}

	/** @throws ApiError */
	private *tagsOf(reference: ImageReference, credentials: Credentials | undefined): Process<string[]> {
		const session = yield* sessionWith(this.context, reference.domain, credentials);
		const tags = session ? yield* session.tags(reference) : this.context.registry.tagsOf(reference);
		if (!tags) throw this.pullError(reference, { missing: 'repository' }, true);
		return tags;
	}

	/**
	 * Downloads an image, or joins a download in progress. It runs in a daemon process, so it continues if the caller is
	 * cancelled.
	 */
	private *download(
		reference: ImageReference,
		manifest: Manifest,
		onProgress: (message: JsonMessage) => void
	): Process<void> {
		const { context, disk, pulling } = this;
		const { id } = this.images.contentOf(manifest.source);
		const running = pulling.get(id);
		if (running) {
			running.listeners.push(onProgress);
			yield* running.done.wait();
			return;
		}
		const done = new Deferred<void>();
		const listeners = [onProgress];
		pulling.set(id, { done, listeners });
		const { domain } = reference;
		const { source } = manifest;
		const isPushed = source.making !== undefined || (source.registry ?? 'docker.io') !== domain;
		const name = isPushed
			? familiarReference({ ...reference, digest: '' })
			: `${source.name}:${source.tags[0] ?? 'latest'}`;
		const { trace } = context.sim;
		let pulled = 0;
		const fetch = function* (): Process {
			trace.emit({ type: 'image', where: context.where, image: name, state: 'pulling' });
			const speed = pullSpeed(context.era.hardware.architecture);
			const broadcast = (message: JsonMessage): void => listeners.forEach((listener) => listener(message));
			const { registry, registryClient } = context;
			const slowness = (): number => {
				checkDiskSpace(context, 'write', 'tmp/GetImageBlob#');
				if (manifest.fetch) return LOCAL_DOWNLOAD_FACTOR;
				return timeoutOf(registry.obstacle(domain, registryClient, undefined)) > 0 ? Infinity : registry.slowness;
			};
			try {
				if (manifest.fetch) yield* manifest.fetch((diffId) => disk.layers.has(diffId));
				yield* pullLayers(source, speed, disk.layers, broadcast, slowness);
			} catch (error) {
				if (!(error instanceof ApiError)) throw error;
				pulling.delete(id);
				done.reject(error);
				return 1;
			}
			pulled = trace.emit({ type: 'image', where: context.where, image: name, state: 'pulled' });
			pulling.delete(id);
			done.resolve();
			return 0;
		};
		context.scope.spawn(fetch(), { name: `download ${name}` });
		yield* done.wait();
		// Make the finished pull the cause of this caller's next trace events. Callers that joined the download keep their
		// own cause.
		trace.cause = pulled;
	}

	/**
	 * Selects one platform of a multi-platform image.
	 * @throws ApiError (404)
	 */
	private selectPlatform(manifest: Manifest, platform: Platform | undefined): Manifest {
		if (!platform) return manifest;
		const { source } = manifest;
		const found = source.platforms.find((candidate) => isForPlatform(candidate, platform));
		if (found) return { ...manifest, source: { ...source, platforms: [found] } };
		// Docker pulls a single-platform image even if the platform doesn't match (moby daemon/images/image_pull.go).
		if (source.platforms.length === 1) return manifest;
		throw new ApiError('notFound', `no matching manifest for ${platformText(platform)} in the manifest list entries`);
	}

	/**
	 * Converts a failed lookup to the error that `docker pull` shows. Source: moby distribution/errors.go
	 * (TranslatePullError).
	 */
	private pullError(reference: ImageReference, miss: LookupFailure, isAll = false): ApiError {
		const { era } = this.context;
		const { missing, scheme = 'https' } = miss;
		const name = familiarName(reference);
		const isHub = reference.domain === 'docker.io';
		if (era.capabilities.containerdStore && !isAll && (missing === 'repository' || missing === 'tag'))
			return notInRegistry(reference, missing === 'repository' && isHub);
		if (missing !== 'repository' && missing !== 'tag') {
			const fault =
				miss.fault ?? connectionErrorMessage(reference.domain, missing, era.id, this.context.registryClient);
			if (era.capabilities.containerdStore && !isAll && (fault !== undefined || missing === 'credentials')) {
				const full =
					canonicalName(reference) + (reference.digest === '' ? `:${reference.tag}` : `@${reference.digest}`);
				const why = toResolverError(
					fault ?? NO_CREDENTIALS,
					`${reference.path}/manifests/${reference.digest || reference.tag}`
				);
				return new ApiError('system', `failed to resolve reference "${full}": ${why}`);
			}
			if (fault !== undefined) return new ApiError('system', fault);
			const what = isAll ? 'tags/list' : `manifests/${reference.digest || reference.tag}`;
			const method = isAll || reference.digest !== '' ? 'Get' : 'Head';
			const why = missing === 'credentials' ? NO_CREDENTIALS : UNKNOWN_ACCOUNT;
			return new ApiError('system', `${method} "${scheme}://${reference.domain}/v2/${reference.path}/${what}": ${why}`);
		}
		if (!era.capabilities.explainsPulls) return new ApiError('notFound', `image ${name}:${reference.tag} not found`);
		if (missing === 'repository' && isHub) {
			return new ApiError(
				'notFound',
				`pull access denied for ${name}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied`
			);
		}
		if (missing === 'repository' && isAll) {
			return new ApiError(
				'notFound',
				`repository ${name} not found: name unknown: repository name not known to registry`
			);
		}
		return new ApiError(
			'notFound',
			`manifest for ${familiarReference({ ...reference, ...(reference.digest !== '' && { tag: '' }) })} not found: manifest unknown: manifest unknown`
		);
	}
}

function reportPull({ sim, where, era }: EngineContext, name: string, stored: StoredImage | undefined): void {
	const reference = parseReference(name, era.id);
	const pinned = stored?.digests.findLast((full) => full.startsWith(`${canonicalName(reference)}@`));
	const digest = reference.digest || (pinned?.split('@')[1] ?? '');
	const image = { repository: familiarName(reference), tag: reference.digest === '' ? reference.tag : '', digest };
	sim.trace.emit({ type: 'image.transfer', where, how: 'pulled', image });
}

/**
 * Warns the learner that an unknown image was replaced with a generic stand-in. Built images are skipped, because their
 * build has already warned.
 */
export function noteStandIn(
	{ sim }: EngineContext,
	reference: ImageReference,
	{ anyProgram, making }: ImageSource
): void {
	if (!anyProgram || making) return;
	const name = familiarReference({ ...reference, digest: '' });
	sim.notes.show(
		`Swarmlab doesn't know the image ${name} and can't run its program, so you get a stand-in. It has a shell and the usual commands, ignores its settings, and answers HTTP requests on its published ports with one line.`
	);
}
