import type { VolumeBackend } from '../../api/backend.ts';
import { ApiError } from '../../api/error.ts';
import { sortKeys } from '../../api/compact.ts';
import { booleanFilter, validateFilters, matchExact, matchLabels } from '../../api/filters.ts';
import { matchPattern } from '../../api/pattern-filter.ts';
import type { Filters } from '../../api/wire/filters.ts';
import type { Volume, VolumeCreateRequest, VolumeListResponse, VolumePruneResponse } from '../../api/wire/volume.ts';
import { FileError } from '../../sim/fs/files.ts';
import { parentPath } from '../../sim/fs/paths.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { isValidName } from '../containers/name.ts';
import { checkDiskSpace } from '../daemon/disk-space.ts';
import type { EngineContext } from '../engine-context.ts';
import { pruneFilter } from '../../api/prune-filter.ts';
import { checkDriverOptions, mountDevice } from './local-driver.ts';
import { draw, TIMING } from '../timings.ts';
import { VolumeWatch } from './volume-watch.ts';

export interface StoredVolume {
	name: string;
	/** Creation time in RFC 3339 format, in whole seconds. */
	created: string;
	labels: Record<string, string> | null;
	options: Record<string, string> | null;
	/** True if the volume's name was generated. `docker rm -v` removes such volumes. */
	anonymous: boolean;
	/** The reference count of the volume's device mount. Always 0 for volumes without driver options. */
	users: number;
}

/** Returns the host directory that holds a volume's files. */
export function dataPath(name: string): string {
	return `/var/lib/docker/volumes/${name}/_data`;
}

export interface VolumeDisk {
	readonly volumes: Map<string, StoredVolume>;
	volumeWatch?: VolumeWatch;
}

export function createVolumeDisk(): VolumeDisk {
	return { volumes: new Map() };
}

/** Local volumes of one engine. */
export class Volumes implements VolumeBackend {
	/** Returns the IDs of the running or stopped containers that use a volume. Set by the engine at startup. */
	usedBy: (name: string) => string[] = () => [];

	constructor(
		private readonly context: EngineContext,
		private readonly disk: VolumeDisk
	) {}

	get watch(): VolumeWatch {
		const { sim, where, files } = this.context;
		return (this.disk.volumeWatch ??= new VolumeWatch(sim, where, files));
	}

	/** Returns the named volume, creating it if necessary. An existing volume keeps its labels and options. */
	ensure(
		name: string,
		given: { labels?: Record<string, string> | null; options?: Record<string, string> | null; anonymous?: boolean } = {}
	): StoredVolume {
		const known = this.disk.volumes.get(name);
		if (known) return known;
		const path = `volumes/${name}`;
		const before = `create ${name}: error while creating volume root path '/var/lib/docker/${path}': `;
		checkDriverOptions(name, given.options ?? {});
		checkDiskSpace(this.context, 'mkdir', path, before);
		try {
			this.context.files.mkdir(dataPath(name), { parents: true });
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			throw new ApiError('system', `${before}mkdir ${error.path}: ${error.text.toLowerCase()}`);
		}
		const volume: StoredVolume = {
			name,
			created: `${this.context.sim.timestamp().slice(0, 19)}Z`,
			labels: given.labels ?? null,
			options: given.options ?? null,
			anonymous: given.anonymous ?? false,
			users: 0
		};
		this.disk.volumes.set(name, volume);
		this.emitEvent(volume, 'create');
		// Volumes with a device are watched later, once they're mounted.
		if (this.isPlain(name)) this.watch.created(name, dataPath(name), volume.anonymous);
		return volume;
	}

	/** True if the volume is an ordinary host directory, without driver options. */
	isPlain(name: string): boolean {
		return Object.keys(this.disk.volumes.get(name)?.options ?? {}).length === 0;
	}

	/**
	 * Mounts the volume's device at its `dataPath`, if it has one.
	 * @returns a function that releases the mount
	 * @throws ApiError
	 */
	*mount(name: string): Process<() => void> {
		const { files } = this.context;
		const volume = this.required(name);
		const path = dataPath(name);
		if (volume.users === 0 && !files.exists(path))
			throw new ApiError('system', `lstat ${path}: no such file or directory`);
		if (this.isPlain(name)) return () => {};
		if (volume.users === 0) yield* mountDevice(this.context, path, volume.options!);
		volume.users++;
		return () => {
			if (--volume.users === 0) files.unmount(path);
		};
	}

	newName(): string {
		return this.context.rng.hex(64);
	}

	*list(filters: Filters): Process<VolumeListResponse> {
		const { era } = this.context;
		validateFilters(era, filters, ['dangling', 'driver', 'label', 'name']);
		// Older engines let `true` win over `false`.
		const dangling =
			(!era.capabilities.strictQueries && filters['dangling']?.includes('true')) ||
			booleanFilter(era, filters, 'dangling');
		const volumes = [...this.disk.volumes.values()].filter(
			({ name, labels }) =>
				(dangling === undefined || dangling === (this.usedBy(name).length === 0)) &&
				matchPattern(filters, 'name', name) &&
				matchExact(filters, 'driver', 'local') &&
				matchLabels(filters, 'label', labels ?? {})
		);
		return { Volumes: volumes.map(volumeToApi), Warnings: null };
	}

	*inspect(name: string): Process<Volume> {
		return volumeToApi(this.required(name));
	}

	*create(request: VolumeCreateRequest): Process<Volume> {
		yield* sleep(draw(this.context.rng, TIMING.record));
		const anonymous = request.Name === undefined || request.Name === '';
		const name = anonymous ? this.newName() : request.Name!;
		checkVolumeName(name);
		checkVolumeDriver(name, request.Driver);
		return volumeToApi(
			this.ensure(name, { labels: request.Labels ?? null, options: request.DriverOpts ?? null, anonymous })
		);
	}

	*remove(name: string, force: boolean): Process<void> {
		yield* sleep(draw(this.context.rng, TIMING.record));
		const volume = this.disk.volumes.get(name);
		if (!volume && force) return;
		this.required(name);
		const users = this.usedBy(name);
		if (users.length > 0) throw new ApiError('conflict', `remove ${name}: volume is in use - [${users.join(', ')}]`);
		this.delete(name);
	}

	*prune(filters: Filters): Process<VolumePruneResponse> {
		const { era, sim } = this.context;
		validateFilters(era, filters, ['all', 'label', 'label!']);
		const matches = pruneFilter(era, filters, sim.wallMs);
		// Since Docker 23 (API 1.42), named volumes are only pruned with the `all` filter.
		const all = ['1', 'true'].includes(filters['all']?.[0] ?? 'false');
		const deleted: string[] = [];
		for (const volume of [...this.disk.volumes.values()]) {
			if (this.usedBy(volume.name).length > 0 || (!all && !volume.anonymous) || !matches(volume.labels, 0)) continue;
			// Docker skips volumes with mount options, because removing them frees no space.
			if (Object.keys(volume.options ?? {}).length > 0) continue;
			this.delete(volume.name);
			deleted.push(volume.name);
		}
		return { VolumesDeleted: deleted, SpaceReclaimed: 0 };
	}

	all(): StoredVolume[] {
		return [...this.disk.volumes.values()];
	}

	/** Removes a volume if it's anonymous and no container uses it. */
	removeAnonymous(name: string): void {
		if (this.disk.volumes.get(name)?.anonymous && this.usedBy(name).length === 0) this.delete(name);
	}

	private delete(name: string): void {
		const volume = this.disk.volumes.get(name);
		this.disk.volumes.delete(name);
		try {
			// Only delete the directory if no device is mounted on it, so that the device's data survives.
			if (volume?.users === 0) this.context.files.removeTree(parentPath(dataPath(name)));
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
		}
		this.watch.removed(name);
		if (volume) this.emitEvent(volume, 'destroy');
	}

	private emitEvent({ name, anonymous }: StoredVolume, action: 'create' | 'destroy'): void {
		const { events, sim, where } = this.context;
		events.emit('volume', action, name, { driver: 'local' });
		// Don't trace anonymous volumes, because their names mean nothing to the user.
		if (anonymous) return;
		const what = action === 'create' ? 'created' : 'removed';
		sim.trace.emit({ type: 'object.change', where, kind: 'volume', name, what, isLocal: true });
	}

	private required(name: string): StoredVolume {
		const volume = this.disk.volumes.get(name);
		if (!volume) throw new ApiError('notFound', `get ${name}: no such volume`);
		return volume;
	}
}

export function volumeToApi(volume: StoredVolume): Volume {
	return {
		CreatedAt: volume.created,
		Driver: 'local',
		Labels: volume.labels && sortKeys(volume.labels),
		Mountpoint: dataPath(volume.name),
		Name: volume.name,
		Options: volume.options && sortKeys(volume.options),
		Scope: 'local'
	};
}

/** Wraps an error from `Volumes.mount` in the message for a failed container start. */
export function mountFailure(name: string, error: ApiError): ApiError {
	return new ApiError('system', `error while mounting volume '${dataPath(name)}': ${error.message}`);
}

/**
 * Rejects every driver except `local`, because we don't simulate volume plugins.
 * @throws ApiError (404)
 */
export function checkVolumeDriver(name: string, driver = ''): void {
	if (driver === '' || driver === 'local') return;
	throw new ApiError(
		'notFound',
		`create ${name}: error looking up volume plugin ${driver}: plugin "${driver}" not found`
	);
}

/** @throws ApiError with Docker 20.10's message if the name is invalid */
export function checkVolumeName(name: string): void {
	if (name.length === 1) {
		const why = 'volume name is too short, names should be at least two alphanumeric characters';
		throw new ApiError('invalid', `create ${name}: ${why}`);
	}
	if (isValidName(name)) return;
	throw new ApiError(
		'invalid',
		`create ${name}: "${name}" includes invalid characters for a local volume name, only "[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed. If you intended to pass a host directory, use absolute path`
	);
}
