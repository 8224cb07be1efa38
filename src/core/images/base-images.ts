import { type ImageSource, PATH } from '../engine/images/source.ts';
import { ALPINE, layers, PLATFORMS } from './common/layers.ts';

/** Images that contain no application. The shell and the standard commands are supplied at run time. */
export const BASE_IMAGES: readonly ImageSource[] = [
	{
		name: 'busybox',
		tags: ['latest', '1', '1.37', 'musl', 'glibc'],
		content: '1.37.0',
		createdMs: Date.UTC(2024, 8, 26, 21, 31, 42),
		platforms: PLATFORMS,
		layers: layers([2.2, 4.3, 'BusyBox 1.37.0 (glibc), Debian 12']),
		config: { cmd: ['sh'], env: [PATH] },
		programs: {},
		userland: 'busybox'
	},
	{
		name: 'alpine',
		tags: ['latest', '3', '3.22', '3.22.0'],
		content: '3.22.0',
		createdMs: Date.UTC(2025, 4, 30, 16, 37, 53),
		platforms: PLATFORMS,
		layers: layers([...ALPINE]),
		config: { cmd: ['/bin/sh'], env: [PATH] },
		programs: {},
		userland: 'busybox'
	}
];
