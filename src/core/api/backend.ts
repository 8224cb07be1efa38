import type { Process } from '../sim/process.ts';
import type * as container from './wire/container.ts';
import type * as image from './wire/image.ts';
import type * as network from './wire/network.ts';
import type * as system from './wire/system.ts';
import type * as volume from './wire/volume.ts';
import type { Config, ConfigSpec } from './wire/config.ts';
import type { BuildOptions, BuildPruneResponse } from './wire/build.ts';
import type { PruneFilter } from './prune-filter.ts';
import type { Filters } from './wire/filters.ts';
import type { ApiStream } from './wire/http.ts';
import type { Node, NodeSpec } from './wire/node.ts';
import type { Secret, SecretSpec } from './wire/secret.ts';
import type { Service, ServiceCreateResponse, ServiceSpec, ServiceUpdateResponse } from './wire/service.ts';
import type { Swarm, SwarmInfo, SwarmInitRequest, SwarmJoinRequest, SwarmSpec } from './wire/swarm.ts';
import type { Task } from './wire/task.ts';

/**
 * The engine operations that the API routes call. Backends always use the newest API version; adjust.ts converts for
 * older clients. Callers may modify the results, so return fresh objects.
 *
 * User errors are thrown as ApiError, with Docker's exact message. Backends validate filter keys with
 * `validateFilters`.
 */
export interface Backend {
	readonly system: SystemBackend;
	readonly containers: ContainerBackend;
	readonly images: ImageBackend;
	readonly imageCreation: ImageCreationBackend;
	/** This engine's local networks. The routes merge them with the swarm's networks. */
	readonly networks: NetworkBackend;
	readonly volumes: VolumeBackend;
	/** Implemented in engine/cluster/cluster.ts. */
	readonly swarm: SwarmBackend;
}

export interface SystemBackend {
	/** Returns the system info without the `Swarm` field, which the route adds. */
	info(): Process<Omit<system.SystemInfo, 'Swarm'>>;
	version(): Process<system.VersionResponse>;
	/**
	 * Streams events as JSON lines. The stream ends at `until`, if set. Times are Unix timestamps in seconds, and may be
	 * fractional. If `isLean` is true, events omit the `status`, `id` and `from` fields.
	 */
	events(options: { since?: number; until?: number; filters: Filters; isLean?: boolean }): Process<ApiStream>;
	diskUsage(): Process<system.DiskUsage>;
	/**
	 * Logs in to a registry. `auth` has the keys username, password and serveraddress.
	 * @throws ApiError
	 */
	login(auth: Record<string, string>): Process<{ Status: string; IdentityToken: string }>;
}

export interface LogOptions {
	stdout: boolean;
	stderr: boolean;
	follow: boolean;
	/** `since` and `until` are optional time bounds, as Unix timestamps in seconds. */
	since?: number;
	until?: number;
	timestamps: boolean;
	/** Number of lines to return from the end of the log, or undefined for all lines. */
	tail?: number;
	details: boolean;
}

export interface AttachOptions {
	stream: boolean;
	stdin: boolean;
	stdout: boolean;
	stderr: boolean;
	/** True to send the container's earlier output first. */
	logs: boolean;
}

/**
 * A result that isn't available yet. The response headers are sent immediately, and the body follows when the result is
 * ready.
 */
export interface Pending<T> {
	result(): Process<T>;
	/** Called when the client disconnects. */
	cancel(): void;
}

export interface ContainerBackend {
	list(options: {
		all: boolean;
		limit?: number;
		size: boolean;
		filters: Filters;
	}): Process<container.ContainerSummary[]>;
	inspect(id: string, options: { size: boolean }): Process<container.ContainerInspect>;
	create(
		name: string,
		request: container.ContainerCreateRequest,
		platform: string
	): Process<container.ContainerCreateResponse>;
	/** Starts a container. Returns false if it's already running (status 304). */
	start(id: string): Process<boolean>;
	/** Stops a container, with SIGKILL after `timeout` seconds. Returns false if it's already stopped (status 304). */
	stop(id: string, options: { signal?: string; timeout?: number }): Process<boolean>;
	restart(id: string, options: { signal?: string; timeout?: number }): Process<void>;
	/** @param signal the signal's name or number, or '' for SIGKILL */
	kill(id: string, signal: string): Process<void>;
	pause(id: string): Process<void>;
	unpause(id: string): Process<void>;
	rename(id: string, name: string): Process<void>;
	update(id: string, request: container.ContainerUpdateRequest): Process<{ Warnings: string[] | null }>;
	remove(id: string, options: { force: boolean; volumes: boolean; link: boolean }): Process<void>;
	/** Streams a container's logs. If the container has a TTY, the chunks are of kind 'raw'. */
	logs(id: string, options: LogOptions): Process<ApiStream>;
	attach(id: string, options: AttachOptions): Process<ApiStream>;
	/**
	 * Starts waiting for the condition immediately, so the result is available even if the container is removed later.
	 */
	wait(
		id: string,
		condition: 'not-running' | 'next-exit' | 'removed'
	): Process<Pending<container.ContainerWaitResponse>>;
	/** @param psArgs the arguments for `ps`, or '' for the default, '-ef' */
	top(id: string, psArgs: string): Process<container.ContainerTopResponse>;
	/** Streams one JSON line of statistics per second, or a single line if `stream` is false. */
	stats(id: string, options: { stream: boolean; oneShot: boolean }): Process<ApiStream>;
	changes(id: string): Process<container.FilesystemChange[]>;
	/** Returns information about a path in the container, without following symlinks. */
	archiveStat(id: string, path: string): Process<container.PathStat>;
	/** Reads a path in the container as a tar archive, encoded as a string (see sim/stream.ts). */
	readArchive(id: string, path: string): Process<{ stat: container.PathStat; archive: string }>;
	writeArchive(id: string, path: string, archive: string, options: { noOverwriteDirNonDir: boolean }): Process<void>;
	resize(id: string, size: { height: number; width: number }): Process<void>;
	prune(filters: Filters): Process<container.ContainerPruneResponse>;
	/** @returns the exec's ID */
	execCreate(id: string, request: container.ExecCreateRequest): Process<string>;
	/** Starts an exec instance and returns its stream, or undefined if it's detached. */
	execStart(execId: string, request: container.ExecStartRequest): Process<ApiStream | undefined>;
	execInspect(execId: string): Process<container.ExecInspect>;
	execResize(execId: string, size: { height: number; width: number }): Process<void>;
}

export interface ImageListOptions {
	all: boolean;
	digests: boolean;
	filters: Filters;
	/** True to list each image's platform manifests, if the image store supports them. */
	manifests?: boolean;
}

export interface ImageBackend {
	list(options: ImageListOptions): Process<image.ImageSummary[]>;
	/** @param platform a JSON-encoded platform, or '' for any platform */
	inspect(name: string, platform: string): Process<image.ImageInspect>;
	history(name: string, platform: string): Process<image.ImageHistoryItem[]>;
	/**
	 * Pulls an image and streams the progress as JsonMessage lines. Failures throw an ApiError before the stream starts,
	 * and produce an `error` line afterwards.
	 * @param tag the tag to pull, or '' for all tags
	 */
	pull(reference: string, tag: string, registryAuth: string, platform: string): Process<ApiStream>;
	/** Pushes an image and streams the progress as JsonMessage lines. An empty `tag` pushes all tags. */
	push(name: string, tag: string, registryAuth: string, platform: string): Process<ApiStream>;
	tag(name: string, repository: string, tag: string): Process<void>;
	remove(
		name: string,
		options: { force: boolean; noprune: boolean; platform: string }
	): Process<image.ImageDeleteItem[]>;
	prune(filters: Filters): Process<image.ImagePruneResponse>;
	pruneBuildCache(all: boolean, filters: Filters): Process<BuildPruneResponse>;
	/** Fetches an image's descriptor and platforms from its registry. */
	distribution(name: string, registryAuth: string): Process<image.DistributionInspect>;
}

/** Builds, commits, imports and exports images. Archives are encoded as strings (see sim/stream.ts). */
export interface ImageCreationBackend {
	/** Builds an image from the build context in `archive`, and streams BuildMessage lines. */
	build(archive: string, options: BuildOptions): Process<ApiStream>;
	/** @returns the image's ID */
	commit(container: string, options: image.NewImageOptions & { author: string; pause: boolean }): Process<string>;
	export(container: string): Process<string>;
	/**
	 * Imports a filesystem as an image, and streams JsonMessage lines.
	 * @param source a URL, or '-' to use `archive`
	 */
	import(source: string, archive: string, options: image.NewImageOptions & { platform: string }): Process<ApiStream>;
	/** @param platform a JSON-encoded platform, or '' for any platform */
	save(names: readonly string[], platform: string): Process<string>;
	/** Loads images from an archive, and streams the progress as JsonMessage lines. */
	load(archive: string, isQuiet: boolean, platform: string): Process<ApiStream>;
}

export interface NetworkBackend {
	/** Lists this engine's networks. The route adds the swarm's networks and applies the filters. */
	list(): Process<network.Network[]>;
	/**
	 * Returns this engine's networks that match `term` by full ID, name or ID prefix, in that order. Includes overlay
	 * networks that have tasks on this engine.
	 */
	find(term: string): Process<network.Network[]>;
	/**
	 * Returns the services on an overlay network, for `?verbose=true`.
	 * @param id the network's full ID
	 */
	services(id: string): Process<Record<string, network.NetworkService>>;
	/**
	 * Creates a network with local scope.
	 * @throws ApiError if, for example, the driver is unknown or the name is taken
	 */
	create(request: network.NetworkCreateRequest): Process<network.NetworkCreateResponse>;
	/** @param id the network's full ID */
	remove(id: string): Process<void>;
	connect(id: string, container: string, endpoint: Partial<network.EndpointSettings> | undefined): Process<void>;
	disconnect(id: string, container: string, force: boolean): Process<void>;
	/**
	 * Returns the predicate that `prune` uses, so that the route can apply it to the swarm's networks too.
	 * @throws ApiError if a filter is invalid
	 */
	pruneFilter(filters: Filters): PruneFilter;
	prune(filters: Filters): Process<network.NetworkPruneResponse>;
}

export interface VolumeBackend {
	list(filters: Filters): Process<volume.VolumeListResponse>;
	inspect(name: string): Process<volume.Volume>;
	create(request: volume.VolumeCreateRequest): Process<volume.Volume>;
	remove(name: string, force: boolean): Process<void>;
	prune(filters: Filters): Process<volume.VolumePruneResponse>;
}

export interface ServiceUpdateOptions {
	version: number;
	registryAuthFrom: 'spec' | 'previous-spec';
	rollback: '' | 'previous';
	registryAuth: string;
	queryRegistry: boolean;
}

/** Connects the API routes to SwarmKit, like moby's daemon/cluster. */
export interface SwarmBackend {
	info(): Process<SwarmInfo>;
	/**
	 * Returns the `Swarm` header for /_ping: 'inactive', 'active/worker', 'active/manager', 'pending', 'error' or
	 * 'locked'.
	 */
	status(): Process<string>;
	/** @returns the node's ID */
	init(request: SwarmInitRequest): Process<string>;
	join(request: SwarmJoinRequest): Process<void>;
	leave(force: boolean): Process<void>;
	inspect(): Process<Swarm>;
	update(
		version: number,
		spec: SwarmSpec,
		rotate: { workerToken: boolean; managerToken: boolean; unlockKey: boolean }
	): Process<void>;
	unlockKey(): Process<string>;
	unlock(key: string): Process<void>;

	nodes(filters: Filters): Process<Node[]>;
	node(id: string): Process<Node>;
	updateNode(id: string, version: number, spec: NodeSpec): Process<void>;
	removeNode(id: string, force: boolean): Process<void>;

	services(options: { filters: Filters; status: boolean }): Process<Service[]>;
	service(id: string, options: { insertDefaults: boolean }): Process<Service>;
	createService(
		spec: ServiceSpec,
		options: { registryAuth: string; queryRegistry: boolean }
	): Process<ServiceCreateResponse>;
	updateService(id: string, spec: ServiceSpec, options: ServiceUpdateOptions): Process<ServiceUpdateResponse>;
	removeService(id: string): Process<void>;
	/** Streams the logs of the selected services and tasks. */
	logs(selector: { services: string[]; tasks: string[] }, options: LogOptions): Process<ApiStream>;

	tasks(filters: Filters): Process<Task[]>;
	task(id: string): Process<Task>;

	secrets(filters: Filters): Process<Secret[]>;
	secret(id: string): Process<Secret>;
	createSecret(spec: SecretSpec): Process<string>;
	updateSecret(id: string, version: number, spec: SecretSpec): Process<void>;
	removeSecret(id: string): Process<void>;
	configs(filters: Filters): Process<Config[]>;
	config(id: string): Process<Config>;
	createConfig(spec: ConfigSpec): Process<string>;
	updateConfig(id: string, version: number, spec: ConfigSpec): Process<void>;
	removeConfig(id: string): Process<void>;

	/** Lists the cluster (CSI) volumes. The routes merge them with the engine's local volumes. */
	volumes(): Process<volume.Volume[]>;
	volume(id: string): Process<volume.Volume>;
	createVolume(request: volume.VolumeCreateRequest): Process<volume.Volume>;
	updateVolume(id: string, version: number, request: volume.VolumeUpdateRequest): Process<void>;
	removeVolume(id: string, force: boolean): Process<void>;

	/** Lists the swarm's networks. Returns an empty list if this node isn't a manager. */
	networks(): Process<network.Network[]>;
	/** Finds a network by full ID, exact name or ID prefix. */
	network(id: string): Process<network.Network>;
	/**
	 * Returns the addresses allocated to services, tasks and nodes on a network, or undefined if this node can't look
	 * them up.
	 */
	addressesOn(networkId: string): Process<string[] | undefined>;
	createNetwork(request: network.NetworkCreateRequest): Process<string>;
	removeNetwork(id: string): Process<void>;
}
