import type { BuildCacheRecord } from './build.ts';
import type { ContainerSummary } from './container.ts';
import type { ImageSummary } from './image.ts';
import type { GenericResource } from './service.ts';
import type { SwarmInfo } from './swarm.ts';
import type { Volume } from './volume.ts';

/** Response of GET /version. */
export interface VersionResponse {
	Platform?: { Name: string };
	Components?: { Name: string; Version: string; Details?: Record<string, string> }[];
	Version: string;
	ApiVersion: string;
	MinAPIVersion?: string;
	GitCommit: string;
	GoVersion: string;
	Os: string;
	Arch: string;
	KernelVersion?: string;
	Experimental?: boolean;
	BuildTime?: string;
}

/** Response of GET /info. The engine adds further fields, depending on its Docker version. */
export interface SystemInfo {
	ID: string;
	Containers: number;
	ContainersRunning: number;
	ContainersPaused: number;
	ContainersStopped: number;
	Images: number;
	Driver: string;
	DriverStatus: [string, string][];
	Plugins: { Volume: string[]; Network: string[]; Authorization: string[] | null; Log: string[] };
	SystemTime: string;
	LoggingDriver: string;
	CgroupDriver: string;
	KernelVersion: string;
	OperatingSystem: string;
	OSType: string;
	Architecture: string;
	NCPU: number;
	MemTotal: number;
	GenericResources: GenericResource[] | null;
	Name: string;
	Labels: string[];
	ServerVersion: string;
	Swarm: SwarmInfo;
	Warnings: string[] | null;
	[other: string]: unknown;
}

/** One line of GET /events. */
export interface EventMessage {
	/**
	 * `status`, `id` and `from` are legacy fields from before API 1.22. They repeat the action, ID and image of container
	 * and image events.
	 */
	status?: string;
	id?: string;
	from?: string;
	Type:
		| 'container'
		| 'image'
		| 'network'
		| 'volume'
		| 'daemon'
		| 'plugin'
		| 'node'
		| 'service'
		| 'secret'
		| 'config'
		| 'builder';
	Action: string;
	Actor: { ID: string; Attributes: Record<string, string> };
	scope?: 'local' | 'swarm';
	/** Unix timestamp in seconds. */
	time: number;
	timeNano: number;
}

/** Response of GET /system/df. */
export interface DiskUsage {
	LayersSize: number;
	Images: ImageSummary[] | null;
	Containers: ContainerSummary[] | null;
	Volumes: Volume[] | null;
	BuildCache: BuildCacheRecord[] | null;
	BuilderSize?: number;
}

export interface UsageOfKind<Item> {
	ActiveCount: number;
	Items: Item[];
	Reclaimable: number;
	TotalCount: number;
	TotalSize: number;
}

/**
 * Response of GET /system/df from API 1.52 on. Zero values are omitted, and `Items` is only included in verbose
 * responses.
 */
export interface UsageByKind {
	ImageUsage: UsageOfKind<ImageSummary>;
	ContainerUsage: UsageOfKind<ContainerSummary>;
	VolumeUsage: UsageOfKind<Volume>;
	BuildCacheUsage: UsageOfKind<BuildCacheRecord>;
}
