import type { Labels, ObjectMeta } from './meta.ts';

export interface Volume {
	CreatedAt?: string;
	Driver: string;
	Labels: Labels | null;
	Mountpoint: string;
	Name: string;
	Options: Record<string, string> | null;
	Scope: string;
	Status?: Record<string, unknown>;
	UsageData?: { RefCount: number; Size: number };
	/** Only set for cluster (CSI) volumes. */
	ClusterVolume?: ClusterVolume;
}

export interface ClusterVolume extends ObjectMeta {
	ID: string;
	Spec: ClusterVolumeSpec;
	PublishStatus?: { NodeID?: string; State?: string; PublishContext?: Record<string, string> }[];
	Info?: {
		CapacityBytes?: number;
		VolumeContext?: Record<string, string>;
		VolumeID?: string;
		AccessibleTopology?: Topology[];
	};
}

export interface Topology {
	Segments?: Record<string, string> | null;
}

export interface ClusterVolumeSpec {
	Group?: string;
	AccessMode?: {
		/** Either 'single' or 'multi'. */
		Scope?: string;
		/** One of 'none', 'readonly', 'onewriter' or 'all'. */
		Sharing?: string;
		MountVolume?: { FsType?: string; MountFlags?: string[] | null } | null;
		BlockVolume?: Record<string, never> | null;
	} | null;
	AccessibilityRequirements?: { Requisite?: Topology[] | null; Preferred?: Topology[] | null } | null;
	CapacityRange?: { RequiredBytes?: number; LimitBytes?: number } | null;
	Secrets?: { Key: string; Secret: string }[] | null;
	/** One of 'active', 'pause' or 'drain'. */
	Availability?: string;
}

export interface VolumeListResponse {
	Volumes: Volume[] | null;
	Warnings: string[] | null;
}

export interface VolumeCreateRequest {
	Name?: string;
	Driver?: string;
	DriverOpts?: Record<string, string> | null;
	Labels?: Labels | null;
	ClusterVolumeSpec?: ClusterVolumeSpec | null;
}

export interface VolumeUpdateRequest {
	Spec?: ClusterVolumeSpec | null;
}

export interface VolumePruneResponse {
	VolumesDeleted: string[] | null;
	SpaceReclaimed: number;
}
