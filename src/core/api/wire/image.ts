import type { ContainerConfig } from './container.ts';
import type { Labels } from './meta.ts';

/** One row of GET /images/json. */
export interface ImageSummary {
	Containers: number;
	/** Unix timestamp in seconds. */
	Created: number;
	Id: string;
	Labels: Labels | null;
	ParentId: string;
	RepoDigests: string[] | null;
	RepoTags: string[] | null;
	SharedSize: number;
	/** Size in bytes. */
	Size: number;
	/** Only set with the containerd image store. `Manifests` must also be requested explicitly. */
	Descriptor?: Descriptor;
	Manifests?: ManifestSummary[];
	/** Removed in API 1.44. */
	VirtualSize?: number;
}

/** Response of GET /images/{name}/json. */
export interface ImageInspect {
	Id: string;
	RepoTags: string[] | null;
	RepoDigests: string[] | null;
	Parent: string;
	Comment: string;
	Created: string;
	Container?: string;
	ContainerConfig?: ContainerConfig;
	DockerVersion: string;
	Author: string;
	Config: ContainerConfig | null;
	Architecture: string;
	Variant?: string;
	Os: string;
	Size: number;
	VirtualSize?: number;
	GraphDriver: { Data: Record<string, string> | null; Name: string };
	RootFS: { Type: string; Layers?: string[] };
	Metadata: { LastTagTime?: string };
	/** Only set with the containerd image store. */
	Descriptor?: Descriptor;
}

export interface ImageHistoryItem {
	Comment: string;
	Created: number;
	CreatedBy: string;
	Id: string;
	Size: number;
	Tags: string[] | null;
}

/** One entry in the response of DELETE /images/{name}. */
export interface ImageDeleteItem {
	Untagged?: string;
	Deleted?: string;
}

/** Response of GET /distribution/{name}/json: an image's metadata from its registry. */
export interface DistributionInspect {
	Descriptor: { mediaType: string; digest: string; size: number };
	Platforms: { architecture: string; os: string; variant?: string; 'os.version'?: string; 'os.features'?: string[] }[];
}

/** Options for creating an image with `docker commit` or `docker import`. */
export interface NewImageOptions {
	/** The repository name, or '' for an untagged image. */
	repository: string;
	tag: string;
	comment: string;
	/** Dockerfile instructions to apply to the image's config. */
	changes: readonly string[];
}

/** One line of a JSON progress stream, such as that of an image pull. */
export interface JsonMessage {
	status?: string;
	id?: string;
	progress?: string;
	progressDetail?: { current?: number; total?: number };
	errorDetail?: { message: string; code?: number };
	error?: string;
	/** Text that the client prints verbatim, as in `docker load`. */
	stream?: string;
	/** The result of a completed push. */
	aux?: { Tag: string; Digest: string; Size: number };
}

export interface ImagePruneResponse {
	ImagesDeleted: ImageDeleteItem[] | null;
	SpaceReclaimed: number;
}

/** An OCI descriptor, which identifies content by its digest. */
export interface Descriptor {
	mediaType: string;
	digest: string;
	size: number;
	platform?: { architecture: string; os: string; variant?: string };
}

/** The manifest for one platform of an image. */
export interface ManifestSummary {
	ID: string;
	Descriptor: Descriptor;
	Available: boolean;
	/** Sizes in bytes. `Content` is the download size, and `Total` adds the unpacked layers. */
	Size: { Content: number; Total: number };
	Kind: 'image' | 'attestation' | 'unknown';
	ImageData?: {
		Platform: NonNullable<Descriptor['platform']>;
		Containers: string[] | null;
		Size: { Unpacked: number };
	};
}
