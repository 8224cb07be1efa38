import type { ImageSource, Platform } from '../../engine/images/source.ts';

/** The platforms that images support. Lessons use amd64 machines and ARM-based Raspberry Pis. */
export const PLATFORMS: readonly Platform[] = [
	{ architecture: 'amd64', os: 'linux' },
	{ architecture: 'arm', os: 'linux', variant: 'v7' },
	{ architecture: 'arm64', os: 'linux', variant: 'v8' }
];

const MB = 1_000_000;

export function layers(
	...sizes: readonly (readonly [compressedMb: number, unpackedMb: number, createdBy: string])[]
): ImageSource['layers'] {
	return sizes.map(([compressed, unpacked, createdBy]) => ({
		compressed: Math.round(compressed * MB),
		unpacked: Math.round(unpacked * MB),
		createdBy
	}));
}

export const DEBIAN = [28.2, 74.8, "# debian.sh --arch 'amd64' out/ 'bookworm'"] as const;
export const ALPINE = [3.6, 8.3, 'ADD alpine-minirootfs-3.22.0-x86_64.tar.gz / # buildkit'] as const;
