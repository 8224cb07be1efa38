import type { ImageCreationBackend } from '../../api/backend.ts';
import { ChunkStream } from '../../api/chunk-stream.ts';
import { ApiError } from '../../api/error.ts';
import type { BuildOptions } from '../../api/wire/build.ts';
import type { NewImageOptions } from '../../api/wire/image.ts';
import { goArchitecture } from '../../api/wire/platform-names.ts';
import { writeTar } from '../../formats/tar.ts';
import type { ApiStream } from '../../api/wire/http.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { builder } from '../build/lazy.ts';
import { changedLayer, exportedFiles } from '../containers/filesystem/changes.ts';
import type { Containers } from '../containers/containers.ts';
import { changeConfig, mergeImageConfig } from './dockerfile-change.ts';
import { checkDiskSpace } from '../daemon/disk-space.ts';
import type { EngineContext } from '../engine-context.ts';
import { savedImages, writeArchive } from './archive.ts';
import { completeConfig, IMPORTED } from './content.ts';
import { loadArchive } from './load.ts';
import { makeImage, untar } from './make-image.ts';
import { isForPlatform, parsePlatform, platformOf, platformText, readPlatform } from './platform.ts';
import type { Images } from './images.ts';
import { familiarReference, parseReference, type ImageReference } from './reference.ts';
import { noSuchHost } from '../registry/registry.ts';
import type { Platform } from './source.ts';
import { draw, TIMING } from '../timings.ts';

/** Implements the commands that create images and archives: build, commit, export, import, save and load. */
export class ImageFactory implements ImageCreationBackend {
	constructor(
		private readonly context: EngineContext,
		private readonly containers: Containers,
		private readonly images: Images
	) {}

	*build(archive: string, options: BuildOptions): Process<ApiStream> {
		const { context, containers, images } = this;
		return (yield* builder.load()).startBuild({ context, containers, images }, archive, options);
	}

	/** Source: moby daemon/commit.go. */
	*commit(container: string, work: NewImageOptions & { author: string; pause: boolean }): Process<string> {
		const { context, containers, images } = this;
		const { era } = context;
		const record = containers.get(container);
		const reference = this.reference(work);
		const pauses = work.pause && record.status === 'running';
		if (pauses) yield* containers.pause(record);
		try {
			yield* sleep(draw(context.rng, TIMING.record));
			checkDiskSpace(context, 'mkdir', 'overlay2/@');
			const wanted = changeConfig(record.config, work.changes, era.id);
			const base = images.get(record.imageId);
			const source = makeImage(
				{
					base: base.source,
					platform: platformOf(base.source, era),
					layer: changedLayer(record),
					config: mergeImageConfig(wanted, record.config),
					createdMs: context.sim.wallMs,
					createdBy: (record.config.Cmd ?? []).join(' '),
					author: work.author,
					comment: work.comment,
					dockerVersion: era.engine.version,
					container: { id: record.id, config: record.config }
				},
				context.registry
			);
			const image = images.put(source, base.id);
			if (era.capabilities.newImageEvents) images.emitEvent(image, 'create');
			if (reference) images.tagImage(image, reference);
			containers.emitEvent(record, 'commit', {
				comment: work.comment,
				imageID: image.id,
				imageRef: reference ? familiarReference(reference) : ''
			});
			return image.id;
		} finally {
			if (pauses && record.status === 'paused') yield* containers.unpause(record);
		}
	}

	/** Source: moby daemon/export.go. */
	*export(container: string): Process<string> {
		const { context, containers, images } = this;
		const record = containers.get(container);
		yield* sleep(draw(context.rng, TIMING.record));
		const archive = writeTar(exportedFiles(record, images.find(record.imageId)));
		containers.emitEvent(record, 'export');
		return archive;
	}

	/** Source: moby daemon/images/image_import.go. */
	*import(source: string, archive: string, work: NewImageOptions & { platform: string }): Process<ApiStream> {
		const { context, images } = this;
		const { era } = context;
		const platform = work.platform === '' ? this.hostPlatform : parsePlatform(work.platform, this.hostPlatform);
		const reference = this.reference(work);
		if (source !== '-') throw unreachable(source);
		if (platform.os !== 'linux') throw new ApiError('invalid', 'operating system is not supported');
		const config = changeConfig(completeConfig({}), work.changes, era.id);
		const layer = untar(archive, era.id);
		yield* sleep(draw(context.rng, TIMING.record));
		const made = makeImage(
			{
				platform: era.capabilities.newImageEvents ? platform : this.hostPlatform,
				layer,
				config,
				createdMs: context.sim.wallMs,
				createdBy: '',
				author: '',
				comment: work.comment === '' ? IMPORTED : work.comment,
				dockerVersion: era.engine.version
			},
			context.registry
		);
		const image = images.put(made);
		if (reference) images.tagImage(image, reference);
		images.emitEvent(image, 'import');
		const stream = new ChunkStream();
		stream.pushJson({ status: image.id });
		stream.end();
		return stream;
	}

	*save(names: readonly string[], platform: string): Process<string> {
		const { context, images } = this;
		const { era } = context;
		yield* sleep(draw(context.rng, TIMING.record));
		const saved = savedImages(names, images.all(), ({ source }) => images.contentOf(source), era.id);
		const wanted = readPlatform(platform);
		for (const { image } of saved) {
			if (!wanted || isForPlatform(platformOf(image.source, era), wanted)) continue;
			throw new ApiError('system', `no suitable export target found for platform ${platformText(wanted)}`);
		}
		const archive = writeArchive(saved, era.id);
		for (const { image } of saved) images.emitEvent(image, 'save');
		return archive;
	}

	*load(archive: string, isQuiet: boolean, platform: string): Process<ApiStream> {
		const wanted = readPlatform(platform);
		const stream = new ChunkStream();
		yield* sleep(draw(this.context.rng, TIMING.record));
		try {
			const isWanted = (given: Platform): boolean => !wanted || isForPlatform(given, wanted);
			loadArchive(
				{ context: this.context, images: this.images },
				archive,
				(message) => stream.pushJson(message),
				isWanted,
				isQuiet
			);
		} catch (error) {
			if (!(error instanceof ApiError)) throw error;
			stream.pushJson({ errorDetail: { message: error.message }, error: error.message });
		}
		stream.end();
		return stream;
	}

	private get hostPlatform(): Platform {
		return { os: 'linux', architecture: goArchitecture(this.context.era.hardware.architecture) };
	}

	private reference({ repository, tag }: NewImageOptions): ImageReference | undefined {
		if (repository === '') return undefined;
		return parseReference(tag === '' ? repository : `${repository}:${tag}`, this.context.era.id);
	}
}

/** Creates the error for `docker import` from a URL, which always fails in the simulation. */
function unreachable(source: string): ApiError {
	const url = source.includes('://') ? source : `http://${source}`;
	const host = /^\w+:\/\/([^/:]*)/.exec(url)?.[1] ?? '';
	if (host === '') return new ApiError('system', `Get "http:": http: no Host in request URL`);
	return new ApiError('system', noSuchHost(host).replace(/^Get "[^"]*"/, `Get "${url}"`));
}
