import type { ContainerConfig } from '../../api/wire/container.ts';
import { compareBytes } from '../../api/compact.ts';
import { sha256Hex } from '../../formats/sha256.ts';
import { writeTar, type TarEntry } from '../../formats/tar.ts';
import { layerEntries } from './layer.ts';
import type { ImageHistory, ImageSource, Platform } from './source.ts';

/** The history comment that `docker import` writes when it reads from stdin. */
export const IMPORTED = 'Imported from -';

/** An image's serialised config and its content digests. */
export interface ImageContent {
	/** The SHA-256 digest of `json`, with the 'sha256:' prefix. */
	id: string;
	/** The image config as stored in an archive. */
	json: string;
	/** The SHA-256 digest of each layer's tar archive. */
	diffIds: readonly string[];
}

/** Caches content by image and platform, because many machines use the same images. */
const CONTENT_CACHE = new WeakMap<ImageSource, Map<string, ImageContent>>();

export function contentOf(source: ImageSource, platform: Pick<Platform, 'architecture' | 'variant'>): ImageContent {
	const { architecture, variant = '' } = platform;
	const known = CONTENT_CACHE.get(source) ?? new Map<string, ImageContent>();
	CONTENT_CACHE.set(source, known);
	let content = known.get(`${architecture}/${variant}`);
	if (!content) {
		const diffIds = source.layers.map((_, i) => diffIdOf(layerEntries(source, i)));
		const json = source.making?.json ?? configJson(configOf(source, platform, diffIds));
		content = { id: `sha256:${sha256Hex(json)}`, json, diffIds };
		known.set(`${architecture}/${variant}`, content);
	}
	return content;
}

/** Caches layer digests, because each build step reuses all layers of the previous step. */
const DIFF_IDS = new WeakMap<readonly TarEntry[], string>();

/** Returns the SHA-256 digest of a layer's tar archive. */
export function diffIdOf(layer: readonly TarEntry[]): string {
	const diffId = DIFF_IDS.get(layer) ?? `sha256:${sha256Hex(writeTar(layer))}`;
	DIFF_IDS.set(layer, diffId);
	return diffId;
}

/** Returns the digests that identify an image's layers on disk. */
export function diffIdsOf(source: ImageSource): readonly string[] {
	return contentOf(source, source.platforms[0] ?? { architecture: '' }).diffIds;
}

export function layerArchive(source: ImageSource, index: number): string {
	return writeTar(layerEntries(source, index));
}

/** Serialises an image config with its top-level keys sorted. Source: moby image/image.go, MarshalJSON. */
export function configJson(config: Record<string, unknown>): string {
	return JSON.stringify(Object.fromEntries(Object.entries(config).sort(([a], [b]) => compareBytes(a, b))));
}

function configOf(
	source: ImageSource,
	{ architecture, variant }: Pick<Platform, 'architecture' | 'variant'>,
	diffIds: readonly string[]
): Record<string, unknown> {
	return {
		architecture,
		config: imageConfig(source),
		created: new Date(source.createdMs).toISOString(),
		history: historyOf(source),
		os: 'linux',
		rootfs: { type: 'layers', diff_ids: diffIds },
		...(variant === undefined ? {} : { variant })
	};
}

/** Returns an image's history, oldest entry first. */
export function historyOf(source: ImageSource): readonly ImageHistory[] {
	if (source.making) return source.making.history;
	const created = new Date(source.createdMs).toISOString();
	if (source.imported) return [{ created, comment: IMPORTED }];
	const { cmd, entrypoint } = source.config;
	const comment = (text: string): Partial<ImageHistory> =>
		text.includes('buildkit') ? { comment: 'buildkit.dockerfile.v0' } : {};
	return [
		...source.layers.map(({ createdBy }) => ({ created, created_by: createdBy, ...comment(createdBy) })),
		...(entrypoint ? [{ created, created_by: `ENTRYPOINT ${JSON.stringify(entrypoint)}`, empty_layer: true }] : []),
		...(cmd ? [{ created, created_by: `CMD ${JSON.stringify(cmd)}`, empty_layer: true }] : [])
	];
}

/** Returns an image's config in API format. */
export function imageConfig(source: ImageSource): ContainerConfig {
	if (source.making) return source.making.config;
	const { config } = source;
	const set = (names: string[] | undefined): Record<string, Record<string, never>> | undefined =>
		names === undefined
			? undefined
			: Object.fromEntries(names.map((name): [string, Record<string, never>] => [name, {}]));
	const ports = set(config.exposedPorts);
	return completeConfig({
		User: config.user ?? '',
		...(ports === undefined ? {} : { ExposedPorts: ports }),
		Env: config.env ?? null,
		Cmd: config.cmd ?? null,
		...(config.healthcheck === undefined ? {} : { Healthcheck: config.healthcheck }),
		Volumes: set(config.volumes) ?? null,
		WorkingDir: config.workingDir ?? '',
		Entrypoint: config.entrypoint ?? null,
		Labels: config.labels ?? null,
		...(config.stopSignal === undefined ? {} : { StopSignal: config.stopSignal })
	});
}

/** Fills in the fields that Docker always includes in a config, in Docker's order. */
export function completeConfig(config: Partial<ContainerConfig>): ContainerConfig {
	const { ExposedPorts, Healthcheck, StopSignal, StopTimeout, Shell } = config;
	return {
		Hostname: config.Hostname ?? '',
		Domainname: config.Domainname ?? '',
		User: config.User ?? '',
		AttachStdin: config.AttachStdin ?? false,
		AttachStdout: config.AttachStdout ?? false,
		AttachStderr: config.AttachStderr ?? false,
		...(ExposedPorts === undefined ? {} : { ExposedPorts }),
		Tty: config.Tty ?? false,
		OpenStdin: config.OpenStdin ?? false,
		StdinOnce: config.StdinOnce ?? false,
		Env: config.Env ?? null,
		Cmd: config.Cmd ?? null,
		...(Healthcheck === undefined ? {} : { Healthcheck }),
		Image: config.Image ?? '',
		Volumes: config.Volumes ?? null,
		WorkingDir: config.WorkingDir ?? '',
		Entrypoint: config.Entrypoint ?? null,
		OnBuild: config.OnBuild ?? null,
		Labels: config.Labels ?? null,
		...(StopSignal === undefined ? {} : { StopSignal }),
		...(StopTimeout === undefined ? {} : { StopTimeout }),
		...(Shell === undefined ? {} : { Shell })
	};
}
