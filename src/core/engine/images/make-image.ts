import { ApiError } from '../../api/error.ts';
import type { ContainerConfig } from '../../api/wire/container.ts';
import { rfc3339Nano } from '../../sim/sim.ts';
import { readTar, type TarEntry } from '../../formats/tar.ts';
import { capabilitiesOf } from '../../era/capabilities.ts';
import type { EraId } from '../../era/era.ts';
import { completeConfig, configJson, diffIdOf, diffIdsOf, historyOf } from './content.ts';
import { layerEntries, unpackedBytes, userlandOf, type Userland } from './layer.ts';
import { releaseFiles } from './release.ts';
import type { ImageHistory, ImageLayer, LocalImageMetadata, ImageSource, Platform } from './source.ts';
import { withStandIns } from './unfinished.ts';
import type { Registry } from '../registry/registry.ts';

/** The inputs for a new image: an optional base, one layer, and metadata. */
export interface NewImageOptions {
	base?: ImageSource;
	platform: Platform;
	/** The new layer's files. If empty, no layer is added to the base. */
	layer: readonly TarEntry[];
	config: ContainerConfig;
	createdMs: number;
	/** The command that wrote the layer. */
	createdBy: string;
	/** If true, no history entry is added. */
	isSilent?: true;
	author: string;
	comment: string;
	dockerVersion: string;
	container?: { id: string; config: ContainerConfig };
}

/** Source: moby image/image.go, NewChildImage; daemon/images/image_import.go. */
export function makeImage(options: NewImageOptions, registry: Registry): ImageSource {
	const { base, platform, config, author, comment, container } = options;
	const created = rfc3339Nano(options.createdMs);
	const isEmpty = base !== undefined && options.layer.length === 0;
	// Generate the base's layer entries now, because they can't be derived from the new image later.
	const taken = base?.layers.map((layer, i) => ({ ...layer, entries: layerEntries(base, i) })) ?? [];
	const layers = [...taken, ...(isEmpty ? [] : [createLayer(options.layer, options.createdBy)])];
	const step: ImageHistory = {
		created,
		...(options.createdBy !== '' && { created_by: options.createdBy }),
		...(author !== '' && { author }),
		...(comment !== '' && { comment }),
		...(isEmpty && { empty_layer: true })
	};
	const history = [...(base ? historyOf(base) : []), ...(options.isSilent ? [] : [step])];
	const below = base ? diffIdsOf(base) : [];
	const diffIds = isEmpty ? below : [...below, diffIdOf(options.layer)];
	const json = configJson({
		architecture: platform.architecture,
		...(author !== '' && { author }),
		// Only imports have a top-level comment. Commits store it in the history.
		...(comment !== '' && !base && { comment }),
		config,
		...(container && { container: container.id }),
		container_config: container?.config ?? completeConfig({}),
		created,
		docker_version: options.dockerVersion,
		history,
		os: platform.os,
		rootfs: { type: 'layers', diff_ids: diffIds },
		...(platform.variant !== undefined && { variant: platform.variant })
	});
	return sourceOf(
		{
			json,
			config,
			history,
			author,
			comment,
			dockerVersion: options.dockerVersion,
			container: container?.id ?? '',
			...(container && { containerConfig: container.config })
		},
		layers,
		platform,
		options.createdMs,
		mergeUserland(base, layers, registry)
	);
}

/** Creates an image from the config and layers of an archive. */
export function readImage(
	json: string,
	layers: readonly (readonly TarEntry[])[],
	registry: Registry
): { source: ImageSource; platform: Platform } {
	const given = JSON.parse(json) as {
		architecture?: string;
		os?: string;
		variant?: string;
		author?: string;
		comment?: string;
		container?: string;
		container_config?: ContainerConfig;
		docker_version?: string;
		created?: string;
		config?: Partial<ContainerConfig> | null;
		history?: ImageHistory[] | null;
	};
	const platform: Platform = {
		architecture: given.architecture ?? 'amd64',
		os: given.os || 'linux',
		...(given.variant ? { variant: given.variant } : {})
	};
	const config = completeConfig(given.config ?? {});
	const history = given.history ?? [];
	const steps = history.filter((step) => !step.empty_layer);
	const made = layers.map((entries, i) => createLayer(entries, steps[i]?.created_by ?? ''));
	const making: LocalImageMetadata = {
		json,
		config,
		history,
		author: given.author ?? '',
		comment: given.comment ?? '',
		dockerVersion: given.docker_version ?? '',
		container: given.container ?? '',
		...(given.container_config && { containerConfig: completeConfig(given.container_config) })
	};
	const createdMs = given.created === undefined ? Date.parse('0001-01-01T00:00:00Z') : Date.parse(given.created);
	return { source: sourceOf(making, made, platform, createdMs, userlandOf(layers, registry)), platform };
}

function createLayer(entries: readonly TarEntry[], createdBy: string): ImageLayer {
	const unpacked = unpackedBytes(entries);
	return { compressed: Math.max(32, Math.round(unpacked / 2.6)), unpacked, createdBy, entries };
}

function sourceOf(
	making: LocalImageMetadata,
	layers: readonly ImageLayer[],
	platform: Platform,
	createdMs: number,
	userland: Userland
): ImageSource {
	return {
		name: '',
		tags: [],
		content: making.json,
		createdMs,
		platforms: [platform],
		layers,
		config: {},
		making,
		...withStandIns(userland, making.config)
	};
}

/** Combines the base image's userland and programs with those added by the top layer. */
function mergeUserland(base: ImageSource | undefined, layers: readonly ImageLayer[], registry: Registry): Userland {
	if (!base)
		return userlandOf(
			layers.map(({ entries = [] }) => entries),
			registry
		);
	const { anyProgram, anyTool, isRedHat, name, baseName = name } = base;
	// The top layer may contain installed packages, or programs copied from another image.
	const added = userlandOf([layers.at(-1)?.entries ?? []], registry);
	const also = [...new Set([...(base.also ?? []), ...(added.also ?? [])])];
	const missing = added.missing ?? base.missing;
	return {
		programs: { ...base.programs, ...added.programs },
		userland: base.userland === 'none' ? added.userland : base.userland,
		baseName,
		releaseFiles: releaseFiles(base),
		...(anyProgram && { anyProgram }),
		...(anyTool && { anyTool }),
		...(isRedHat && { isRedHat }),
		...(also.length > 0 && { also }),
		...(missing && { missing })
	};
}

/**
 * Parses a tar archive.
 * @throws ApiError with Docker's message if it's invalid
 */
export function untar(archive: string, era: EraId): TarEntry[] {
	const entries = archive === '' ? [] : archive.length < 512 ? undefined : readTar(archive);
	if (entries) return entries;
	const why = archive.length < 512 ? 'unexpected EOF' : 'archive/tar: invalid tar header';
	throw new ApiError(
		'system',
		capabilitiesOf(era).unpacksItself ? why : `Error processing tar file(exit status 1): ${why}`
	);
}
