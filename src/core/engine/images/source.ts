import type { ContainerConfig } from '../../api/wire/container.ts';
import type { HealthConfig } from '../../api/wire/service.ts';
import type { TarEntry } from '../../formats/tar.ts';
import type { ContainerProgram } from '../runtime/program.ts';
import { entryOf } from '../../sim/table.ts';

/** Docker's default, which nearly all images also set. */
export const PATH = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export interface Platform {
	/** Go's names, as in manifests: 'amd64', 'arm', 'arm64'. */
	architecture: string;
	os: string;
	variant?: string;
}

export interface ImageLayer {
	/** Bytes, compressed as it travels and unpacked as it lies on the disk. */
	compressed: number;
	unpacked: number;
	createdBy: string;
	/** Tells layers of one size apart that are not the same. */
	content?: string;
	/** Of a layer made in this world: its files. The others' are made up from the image (images/layer.ts). */
	entries?: readonly TarEntry[];
}

/** One step of an image's making, as its configuration has it. */
export interface ImageHistory {
	created: string;
	created_by?: string;
	author?: string;
	comment?: string;
	empty_layer?: boolean;
}

/** What is known of an image that was made in this world: committed, imported, loaded. */
export interface ImageMaking {
	/** The configuration as it was written; the image's ID is its checksum. */
	json: string;
	config: ContainerConfig;
	history: readonly ImageHistory[];
	author: string;
	comment: string;
	dockerVersion: string;
	/** The container that was committed. */
	container: string;
	containerConfig?: ContainerConfig;
}

/** An image as its author pushed it, one entry for all tags that mean the same content. */
export interface ImageSource {
	/** Where it was pushed to; Docker Hub unless said otherwise. */
	registry?: string;
	/** 'nginx', 'hypriot/rpi-whoami' */
	name: string;
	tags: string[];
	/** Two sources of different content differ in this: ids and digests are made from it. */
	content: string;
	/** Milliseconds since 1970 */
	createdMs: number;
	/** What `latest` is in a world that begins before `untilMs`, if the difference matters. The oldest comes first. */
	formerLatest?: readonly { untilMs: number; content: string; config: Partial<ImageSource['config']> }[];
	platforms: readonly Platform[];
	layers: readonly ImageLayer[];
	config: {
		entrypoint?: string[];
		cmd?: string[];
		env?: string[];
		exposedPorts?: string[];
		workingDir?: string;
		user?: string;
		stopSignal?: string;
		volumes?: string[];
		healthcheck?: HealthConfig;
		labels?: Record<string, string>;
	};
	/** Commands that the image brings itself, by name. */
	programs: Readonly<Record<string, ContainerProgram>>;
	/** Runs in place of whatever else a container is started with: nobody knows what the image holds. */
	anyProgram?: ContainerProgram;
	/** Runs in place of what is executed in such a container: nobody knows whether the image has it. */
	anyTool?: ContainerProgram;
	/** Which of the usual commands (sh, ls, cat, …) are in it: none in an image built from scratch. */
	userland: 'none' | 'busybox' | 'debian';
	/** Users beyond those of its userland and `config.user`: 'postgres:999' */
	accounts?: readonly string[];
	/** Of its volumes' directories, where `accounts.ts` doesn't know it. */
	volumeMode?: number;
	/** Its userland is Red Hat's, which installs packages differently. */
	isRedHat?: boolean;
	/** Usual commands beyond those of its userland ('curl'). */
	also?: readonly string[];
	/** Made by `docker import` from an archive, and brought to each machine by `docker load`: no registry knows its digest. */
	imported?: boolean;
	/** Files of the image: '/etc/nginx/nginx.conf' → text; a directory ends with a slash. */
	files?: Readonly<Record<string, string>>;
	/** Made in this world. */
	making?: ImageMaking;
	/** Of one that was made in this world: the name of the registry's image at its bottom. */
	baseName?: string;
	/** Of one that was made in this world: those of its base (release.ts). */
	releaseFiles?: Readonly<Record<string, string>>;
	/** It's unfinished (unfinished.ts), and these programs would probably have been installed. */
	missing?: readonly string[];
}

/** What an image runs by this name. Anybody may type it: what every object has is none of its programs. */
export function programOf({ programs }: Pick<ImageSource, 'programs'>, name: string): ContainerProgram | undefined {
	return entryOf(programs, name);
}

/** Unpacked bytes. */
export function imageSize(source: ImageSource): number {
	return source.layers.reduce((sum, layer) => sum + layer.unpacked, 0);
}
