import { byteLength } from '../../sim/utf8.ts';
import type { ImageContent } from '../images/content.ts';
import type { ImageSource } from '../images/source.ts';

export const MANIFEST_TYPE = 'application/vnd.docker.distribution.manifest.v2+json';

interface Blob {
	mediaType: string;
	size: number;
	digest: string;
}

/** The manifest that an engine pushes to a self-hosted registry after uploading the blobs. */
export interface PushedManifest {
	schemaVersion: 2;
	mediaType: string;
	config: Blob;
	layers: Blob[];
}

/** Builds an image's manifest. We don't compress layers, so a layer's digest equals its diff ID. */
export function manifestOf({ layers }: ImageSource, { id, json, diffIds }: ImageContent): PushedManifest {
	const mediaType = 'application/vnd.docker.image.rootfs.diff.tar.gzip';
	return {
		schemaVersion: 2,
		mediaType: MANIFEST_TYPE,
		config: { mediaType: 'application/vnd.docker.container.image.v1+json', size: byteLength(json), digest: id },
		layers: layers.map(({ compressed }, i) => ({ mediaType, size: compressed, digest: diffIds[i]! }))
	};
}
