import type { ImageBackend, ImageListOptions } from '../../api/backend.ts';
import { ChunkStream } from '../../api/chunk-stream.ts';
import { ApiError } from '../../api/error.ts';
import { validateFilters, booleanFilter } from '../../api/filters.ts';
import type { BuildCacheRecord, BuildPruneResponse } from '../../api/wire/build.ts';
import type { Filters } from '../../api/wire/filters.ts';
import type { ApiStream } from '../../api/wire/http.ts';
import type {
	DistributionInspect,
	ImageDeleteItem,
	ImageHistoryItem,
	ImageInspect,
	ImagePruneResponse,
	ImageSummary,
	JsonMessage
} from '../../api/wire/image.ts';
import type { Era } from '../../era/era.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { credentialsOf, type Credentials } from '../../formats/registry-auth.ts';
import { checkDiskSpace } from '../daemon/disk-space.ts';
import type { EngineContext } from '../engine-context.ts';
import { buildCacheRecords, pruneBuildCache, type CachedStep } from './build-cache.ts';
import { contentOf, diffIdsOf, imageConfig, type ImageContent } from './content.ts';
import { contentOnDisk } from './containerd-store.ts';
import { imageNames } from './image-names.ts';
import { containerModule } from '../daemon/lazy.ts';
import {
	canonicalName,
	familiarName,
	familiarReference,
	parseAnyReference,
	parseReference,
	parseTagged,
	pushedDigest,
	type ImageReference
} from './reference.ts';
import { pruneFilter } from '../../api/prune-filter.ts';
import { parsePlatform, platformOfMachine, platformOf, platformMismatch, readPlatform } from './platform.ts';
import type { Manifest } from '../registry/registry.ts';
import type { ImageSource, Platform } from './source.ts';
import { imageHistory, inspectImage, listImages } from './view.ts';
import { draw, TIMING } from '../timings.ts';
import type { ImagePulls } from './pull.ts';

/** An image on the disk of one machine. */
export interface StoredImage {
	/** The digest of the image's config, or of its manifest in the containerd store. */
	id: string;
	source: ImageSource;
	/** Canonical tagged names such as 'docker.io/library/nginx:latest', oldest first. */
	tags: string[];
	/** Canonical references of the form `name@digest`. */
	digests: string[];
	/** The digest references that the image was pulled by, including any tag. Only used by the containerd store. */
	pinned?: string[];
	/** Unix time in ms when the image was stored. */
	pulledMs: number;
	/** The ID of the local image that this one was committed or built on. */
	parent?: string;
	/** Unix time in ms when the image was last tagged locally. */
	taggedMs?: number;
}

/** The image data that survives daemon restarts and power cuts. */
export interface ImageDisk {
	readonly images: Map<string, StoredImage>;
	/** The diff IDs of all layers on disk. */
	readonly layers: Set<string>;
	/** BuildKit's cache, keyed by a hash of each step's inputs. */
	readonly buildCache: Map<string, CachedStep>;
}

export function createImageDisk(): ImageDisk {
	return { images: new Map(), layers: new Set(), buildCache: new Map() };
}

/** The image store of one engine. */
export class Images implements ImageBackend {
	/** Returns the containers that use an image. Set by the engine at startup. */
	usedBy: (imageId: string) => { id: string; running: boolean }[] = () => [];
	private reported = '';
	private cachedPulls: ImagePulls | undefined;
	/** Temporary images for running build steps. `docker images` doesn't list them. */
	private readonly temporary = new Map<string, StoredImage>();

	constructor(
		private readonly context: EngineContext,
		private readonly disk: ImageDisk
	) {}

	private get pulls(): ImagePulls {
		return (this.cachedPulls ??= new containerModule.loaded.ImagePulls(this.context, this.disk, this));
	}

	get era(): Era {
		return this.context.era;
	}

	emitEvent(image: StoredImage, action: string): void {
		this.context.events.emit('image', action, image.id, { name: image.id });
	}

	/** Emits an `image.list` trace event if the image names have changed. */
	traceImageList(): void {
		const images = this.all().flatMap(imageNames);
		const text = JSON.stringify(images);
		if (text === this.reported) return;
		this.reported = text;
		this.context.sim.trace.emit({ type: 'image.list', where: this.context.where, images });
	}

	/** Finds an image by name, ID or unique ID prefix. */
	find(name: string): StoredImage | undefined {
		const id = name.replace(/^sha256:/, '');
		if (/^[0-9a-f]{64}$/.test(id)) {
			const exact = this.disk.images.get(`sha256:${id}`) ?? this.temporary.get(`sha256:${id}`);
			if (exact) return exact;
		}
		let reference: string | ImageReference = '';
		try {
			reference = parseAnyReference(name, this.context.era.id);
		} catch (error) {
			if (!(error instanceof ApiError)) throw error;
		}
		if (typeof reference !== 'string') {
			const wanted =
				reference.digest !== ''
					? `${canonicalName(reference)}@${reference.digest}`
					: `${canonicalName(reference)}:${reference.tag}`;
			for (const image of this.disk.images.values()) {
				if ((reference.digest !== '' ? image.digests : image.tags).includes(wanted)) return image;
			}
		}
		if (!/^[0-9a-f]+$/.test(id)) return undefined;
		const byPrefix = [...this.disk.images.values()].filter((image) => image.id.startsWith(`sha256:${id}`));
		return byPrefix.length === 1 ? byPrefix[0] : undefined;
	}

	/** @throws ApiError `No such image: nosuch:latest` (404), `invalid reference format` (400) */
	get(name: string): StoredImage {
		const wanted = parseAnyReference(name, this.context.era.id);
		const image = this.find(name);
		if (image) return image;
		throw new ApiError('notFound', `No such image: ${typeof wanted === 'string' ? wanted : familiarReference(wanted)}`);
	}

	/** Stores an image instantly, as if it had been pulled before the simulation began. */
	preload(name: string): void {
		const reference = parseReference(name, this.context.era.id);
		const lookup = this.context.registry.lookup(reference, this.context.registryClient);
		if (!('manifest' in lookup)) throw new ApiError('notFound', `No such image: ${familiarReference(reference)}`);
		for (const diffId of diffIdsOf(lookup.manifest.source)) this.disk.layers.add(diffId);
		this.store(reference, lookup.manifest, !lookup.manifest.source.imported);
	}

	/**
	 * Pulls an image unless it's up to date. Only one download per image runs at a time.
	 * @throws ApiError with the message of `docker pull`
	 */
	ensure(
		name: string,
		credentials?: Credentials,
		onProgress?: (message: JsonMessage) => void
	): Process<'new' | 'up to date'> {
		return this.pulls.ensure(name, onProgress, credentials);
	}

	pull(name: string, tag: string, auth?: string, platform?: string): Process<ApiStream> {
		return this.pulls.pull(name, tag, auth, platform);
	}

	*distribution(name: string, auth?: string): Process<DistributionInspect> {
		// Service creation also calls this method, possibly before the container code has been loaded.
		yield* containerModule.load();
		return yield* this.pulls.distribution(name, auth);
	}

	*push(name: string, tag: string, auth: string, platform = ''): Process<ApiStream> {
		const wanted = readPlatform(platform);
		if (wanted) this.requirePlatform(this.get(tag === '' ? name : `${name}:${tag}`), name, wanted);
		const { context, disk } = this;
		const reference = this.parseTarget(name, tag);
		const prefix = `${canonicalName(reference)}:`;
		const credentials = credentialsOf(auth);
		const known = [...disk.images.values()].flatMap((image) =>
			image.tags
				.filter((full) => full.startsWith(prefix))
				.map((full) => ({
					tag: full.slice(prefix.length),
					image,
					platform: platformOf(image.source, context.era)
				}))
		);
		const tags = tag === '' ? known : known.filter((each) => each.tag === tag);
		const stream = new ChunkStream();
		const onProgress = (message: JsonMessage): void => {
			// An `aux` message means that a tag has been pushed and now has a digest.
			if (message.aux) this.traceImageList();
			stream.pushJson(message);
		};
		const push = function* (): Process {
			// The old store only reports a missing tag if the repository has others. containerd's store always does.
			const namesTag = known.length > 0 || (context.era.capabilities.containerdStore && tag !== '');
			const fault = yield* containerModule.loaded.pushImage(
				context,
				reference,
				{ tags, namesTag },
				credentials,
				onProgress
			);
			if (fault !== undefined) stream.pushJson({ errorDetail: { message: fault }, error: fault });
			else context.events.emit('image', 'push', familiarReference(reference), { name: familiarName(reference) });
			stream.end();
			return 0;
		};
		context.scope.spawn(push(), { name: `push ${name}`, onExit: () => stream.end() });
		return stream;
	}

	*list(options: ImageListOptions): Process<ImageSummary[]> {
		return listImages(this, options);
	}

	/** @throws ApiError `no such image: nosuch: No such image: nosuch:latest` (404) */
	*inspect(name: string, platform = ''): Process<ImageInspect> {
		const image = this.inspected(name);
		this.requirePlatform(image, name, readPlatform(platform));
		return inspectImage(image, this.era);
	}

	private inspected(name: string): StoredImage {
		try {
			return this.get(name);
		} catch (error) {
			if (!(error instanceof ApiError) || this.era.capabilities.containerdStore) throw error;
			throw new ApiError(error.kind, `no such image: ${name}: ${error.message}`);
		}
	}

	*history(name: string, platform = ''): Process<ImageHistoryItem[]> {
		const image = this.get(name);
		this.requirePlatform(image, name, readPlatform(platform));
		return imageHistory(image, (id) => this.disk.images.get(id));
	}

	*tag(name: string, repository: string, tag: string): Process<void> {
		const { strictTags } = this.context.era.capabilities;
		const image = this.get(name);
		const reference = this.parseTarget(repository, tag);
		if (reference.digest !== '' && (strictTags || tag === '')) {
			throw new ApiError(
				'invalid',
				strictTags ? 'cannot import digest reference' : 'refusing to create a tag with a digest reference'
			);
		}
		checkDiskSpace(this.context, 'write', 'image/overlay2/.tmp-repositories.json#');
		this.tagImage(image, { ...reference, digest: '' });
	}

	/** Parses the target name of a tag or push request. */
	private parseTarget(name: string, tag: string): ImageReference {
		const { id, capabilities } = this.context.era;
		try {
			return parseTagged(name, tag, id);
		} catch (error) {
			throw error instanceof ApiError ? new ApiError(capabilities.badValue, error.message) : error;
		}
	}

	/** Tags an image and emits a `tag` event. Source: moby daemon/images/image_tag.go, TagImageWithReference. */
	tagImage(image: StoredImage, reference: ImageReference): void {
		this.addLocalTag(image, reference);
		image.taggedMs = this.context.sim.wallMs;
		this.context.events.emit('image', 'tag', image.id, { name: familiarReference(reference) });
	}

	*remove(name: string, options: { force: boolean; noprune: boolean; platform: string }): Process<ImageDeleteItem[]> {
		const image = this.get(name);
		this.requirePlatform(image, name, readPlatform(options.platform));
		yield* sleep(draw(this.context.rng, TIMING.record));
		return containerModule.loaded.removeImage(this, this.disk, image, name, options);
	}

	*prune(filters: Filters): Process<ImagePruneResponse> {
		const { era, sim } = this.context;
		validateFilters(era, filters, ['dangling', 'label', 'label!', 'until']);
		const isDangling = booleanFilter(era, filters, 'dangling') ?? true;
		const matches = pruneFilter(era, filters, sim.wallMs);
		return containerModule.loaded.pruneImages(this, this.disk, isDangling, (image) =>
			matches(imageConfig(image.source).Labels, image.source.createdMs)
		);
	}

	*pruneBuildCache(all: boolean, filters: Filters): Process<BuildPruneResponse> {
		return pruneBuildCache(this.context, this.disk, all, filters);
	}

	buildCacheRecords(): BuildCacheRecord[] {
		return buildCacheRecords(this.disk);
	}

	get buildCache(): ReadonlyMap<string, CachedStep> {
		return this.disk.buildCache;
	}

	cacheStep(key: string, result: Pick<CachedStep, 'description' | 'layer' | 'diffId' | 'bytes'>): CachedStep {
		const { rng, sim } = this.context;
		const step = { ...result, id: rng.hex(25), createdMs: sim.wallMs, usedMs: sim.wallMs, uses: 0 };
		this.disk.buildCache.set(key, step);
		return step;
	}

	/** Registers a temporary image, so that a build step can create a container from it. */
	addTemporary(source: ImageSource): { id: string; release: () => void } {
		const id = `sha256:${this.context.rng.hex(64)}`;
		this.temporary.set(id, { id, source, tags: [], digests: [], pulledMs: this.context.sim.wallMs });
		return { id, release: () => void this.temporary.delete(id) };
	}

	all(): StoredImage[] {
		return [...this.disk.images.values()];
	}

	newestFirst(): StoredImage[] {
		return [...this.disk.images.values()].sort(
			(a, b) => b.source.createdMs - a.source.createdMs || (a.id < b.id ? -1 : 1)
		);
	}

	/** Returns the size in bytes of the layers that this image shares with other images. */
	sharedSize({ id, source }: StoredImage): number {
		const others = new Set(this.all().flatMap((image) => (image.id === id ? [] : diffIdsOf(image.source))));
		const diffIds = diffIdsOf(source);
		return source.layers.reduce((sum, layer, i) => sum + (others.has(diffIds[i]!) ? layer.unpacked : 0), 0);
	}

	/** Returns the total size of all layers in bytes, counting shared layers once. */
	layersSize(): number {
		const seen = new Map<string, number>();
		for (const { source } of this.disk.images.values())
			diffIdsOf(source).forEach((diffId, i) => seen.set(diffId, source.layers[i]!.unpacked));
		const packed = this.era.capabilities.containerdStore ? contentOnDisk(this.all()) : 0;
		return [...seen.values()].reduce((sum, size) => sum + size, packed);
	}

	/**
	 * Stores a pulled image under its reference.
	 * @param isFromRegistry false for imported images, which have no repository digest
	 */
	store(reference: ImageReference, manifest: Manifest, isFromRegistry = true): void {
		const name = canonicalName(reference);
		const image = this.save(manifest.source, this.idOf(manifest));
		// Pulling by digest doesn't create a tag, so `docker images` shows <none>.
		if (reference.tag !== '' && reference.digest === '') this.addTag(image, reference);
		const digest = `${name}@${manifest.digest}`;
		if (isFromRegistry && !image.digests.includes(digest)) image.digests.push(digest);
		this.traceImageList();
		if (reference.digest === '' || !this.era.capabilities.containerdStore) return;
		const pinned = `${name}${reference.tag === '' ? '' : `:${reference.tag}`}@${manifest.digest}`;
		image.pinned = [...new Set([...(image.pinned ?? []), pinned])];
	}

	/** Stores an untagged image. */
	put(source: ImageSource, parent?: string): StoredImage {
		const { id } = this.contentOf(source);
		if (!this.era.capabilities.containerdStore) return this.save(source, id, parent);
		const same = this.all().find((image) => this.contentOf(image.source).id === id);
		return same ?? this.save(source, pushedDigest(id), parent);
	}

	/** Returns the ID that an image will have once it's pulled. */
	idOf({ source, digest }: Manifest): string {
		return this.era.capabilities.containerdStore ? digest : this.contentOf(source).id;
	}

	/** True if the manifest's image is already stored for the same platform. */
	hasManifest(manifest: Manifest): boolean {
		const image = this.disk.images.get(this.idOf(manifest));
		return image !== undefined && this.contentOf(image.source).id === this.contentOf(manifest.source).id;
	}

	private save(source: ImageSource, id: string, parent?: string): StoredImage {
		for (const diffId of this.contentOf(source).diffIds) this.disk.layers.add(diffId);
		let image = this.disk.images.get(id);
		if (!image) {
			image = { id, source, tags: [], digests: [], pulledMs: this.context.sim.wallMs };
			if (parent !== undefined) image.parent = parent;
			this.disk.images.set(id, image);
		}
		// In the containerd store, all platforms of an image share one ID. We keep only the most recent platform.
		if (this.era.capabilities.containerdStore) image.source = source;
		return image;
	}

	/**
	 * Adds a tag that was created locally rather than pulled.
	 * @returns the ID of the image that lost the tag, if any
	 */
	addLocalTag(image: StoredImage, reference: ImageReference): string | undefined {
		this.context.registry.recordLocalTag(
			reference,
			(source) => this.contentOf(source).id === this.contentOf(image.source).id
		);
		const former = this.addTag(image, reference);
		this.traceImageList();
		return former;
	}

	private addTag(image: StoredImage, reference: ImageReference): string | undefined {
		const full = `${canonicalName(reference)}:${reference.tag}`;
		if (image.tags.includes(full)) return undefined;
		const other = [...this.disk.images.values()].find(({ tags }) => tags.includes(full));
		if (other) other.tags = other.tags.filter((tag) => tag !== full);
		image.tags.push(full);
		return other?.id;
	}

	hasLayer(diffId: string): boolean {
		return this.disk.layers.has(diffId);
	}

	contentOf(source: ImageSource): ImageContent {
		return contentOf(source, platformOf(source, this.era));
	}

	children(id: string): StoredImage[] {
		return [...this.disk.images.values()].filter(({ parent }) => parent === id);
	}

	/**
	 * Checks that an image matches a platform such as 'linux/arm64'.
	 * @throws ApiError (404, 400)
	 */
	checkPlatform(name: string, platform: string): void {
		let wanted: Platform;
		try {
			wanted = parsePlatform(platform, platformOfMachine(this.era));
		} catch (error) {
			if (!(error instanceof ApiError)) throw error;
			throw new ApiError('invalid', `error parsing specified platform: ${error.message}`);
		}
		this.requirePlatform(this.get(name), name, wanted);
	}

	/** @throws ApiError (404) if the image is for a different platform */
	private requirePlatform(image: StoredImage, name: string, wanted: Platform | undefined): void {
		const mismatch = wanted && platformMismatch(image, name, wanted, this.era);
		if (mismatch !== undefined) throw new ApiError('notFound', mismatch);
	}
}
