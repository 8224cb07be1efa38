import { ApiError } from '../../../api/error.ts';
import type { MountPoint } from '../../../api/wire/container.ts';
import { FileError, Files } from '../../../sim/fs/files.ts';
import { absolutePath, parentPath } from '../../../sim/fs/paths.ts';
import type { Filesystem } from '../../../sim/fs/filesystem.ts';
import type { Mount } from '../../../sim/fs/mounts.ts';
import type { Process } from '../../../sim/process.ts';
import { createTmpfs } from '../../../sim/fs/tmpfs.ts';
import { stableHex } from '../../images/reference.ts';
import { mountFailure } from '../../volumes/volumes.ts';
import { ENGINE_MANAGED_FILES } from './changes.ts';
import type { Containers } from '../containers.ts';
import { containerDirectory } from './directory.ts';
import { createsSource, missingSource, mountRequestAt, tmpfsOf, type VolumeOptions } from './mount-points.ts';
import type { ContainerRecord } from '../record.ts';

/** A container's root file system with its mounts applied. */
export interface MountedFiles {
	files: Files;
	/** The tmpfs mounts. Their contents count towards the container's memory usage. */
	tmpfs: Filesystem[];
	/** Unmounts the volumes and secrets. */
	release: () => void;
}

/** A mount failure reported by runc. */
export class RuncMountError extends Error {
	override name = 'RuncMountError';
}

interface MountSpec {
	target: string;
	/** The path to bind, or undefined for a tmpfs. */
	source?: { files: Files; path: string };
	/** The mount options of a tmpfs, such as 'size=1024,mode=1777'. */
	data?: string;
	options: Partial<Omit<Mount, 'root'>>;
}

const DEVICES = new Files(undefined, {
	...Object.fromEntries(['full', 'null', 'random', 'tty', 'urandom', 'zero'].map((n) => [`/${n}`, { device: true }])),
	'/shm/': {}
}).snapshot();
const SHM_BYTES = 64 * 1024 * 1024;

/**
 * Sets up all mounts for a starting container. Mounted files aren't part of the writable layer, so `docker commit` and
 * `docker export` only see empty mount points. Source: moby daemon/oci_linux.go, WithMounts; runc
 * libcontainer/rootfs_linux.go.
 * @throws ApiError, RuncMountError
 */
export function mountForRun(containers: Containers, record: ContainerRecord): Process<MountedFiles> {
	const { sim, files: machine } = containers.context;
	const { hostConfig } = record;
	return mountAll(containers, record, (releases) => [
		{
			target: '/dev',
			source: { files: Files.fromSnapshot(DEVICES, sim, 0), path: '/' },
			options: { device: 'tmpfs', type: 'tmpfs' }
		},
		{
			target: '/dev/shm',
			data: `size=${Number(hostConfig['ShmSize'] ?? 0) || SHM_BYTES},mode=1777`,
			options: { device: 'shm', isNoExec: true }
		},
		...Object.entries(tmpfsOf(hostConfig)).map(([target, data]) => tmpfsSpec(target, data)),
		...record.mounts.filter(({ Type }) => Type === 'tmpfs').map((point) => tmpfsPointSpec(record, point)),
		...ENGINE_MANAGED_FILES.map((path) => ({
			target: path,
			source: { files: record.files, path },
			options: { isReadOnly: hostConfig.ReadonlyRootfs === true }
		})),
		...taskFileMounts(machine, record, releases)
	]);
}

/**
 * Sets up the mounts for `docker cp`, which sees volumes and bind mounts, but not tmpfs, secrets or configs.
 * @throws ApiError
 */
export function* mountForCopy(containers: Containers, record: ContainerRecord): Process<MountedFiles> {
	try {
		return yield* mountAll(containers, record, () => []);
	} catch (error) {
		throw error instanceof RuncMountError ? new ApiError('system', error.message) : error;
	}
}

function* mountAll(
	containers: Containers,
	record: ContainerRecord,
	more: (releases: (() => void)[]) => MountSpec[]
): Process<MountedFiles> {
	const releases: (() => void)[] = [];
	const mounted: MountedFiles = {
		files: record.files.unshare({ device: 'overlay', type: 'overlay' }),
		tmpfs: [],
		release: () => releases.splice(0).forEach((release) => release())
	};
	let isDone = false;
	try {
		const specs: MountSpec[] = [];
		for (const point of record.mounts) {
			if (point.Type === 'tmpfs') continue;
			const path = yield* sourceOf(containers, record, point, releases);
			const source = { files: containers.context.files, path };
			specs.push({ target: point.Destination, source, options: { isReadOnly: !point.RW } });
		}
		const depth = ({ target }: MountSpec): number => absolutePath('/', target).split('/').length;
		const own = more(releases).filter((spec) => !specs.some(({ target }) => target === spec.target));
		for (const spec of [...own, ...specs].sort((a, b) => depth(a) - depth(b))) mountOne(mounted, spec, record.id);
		if (record.hostConfig.ReadonlyRootfs) mounted.files.makeRootReadOnly();
		isDone = true;
		return mounted;
	} finally {
		if (!isDone) mounted.release();
	}
}

/** Prepares the source of a volume or bind mount, and returns its host path. */
function* sourceOf(
	{ context: { files }, volumes }: Containers,
	{ hostConfig }: ContainerRecord,
	{ Name: name, Source: source, Destination: target }: MountPoint,
	releases: (() => void)[]
): Process<string> {
	if (name === undefined) {
		if (files.exists(source)) return source;
		if (!createsSource(hostConfig, target)) throw missingSource(source);
		try {
			files.mkdir(source, { parents: true });
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			// Leave ENOTDIR for runc to report when it tries the mount.
			if (error.code === 'ENOTDIR') return source;
			const why = `mkdir ${error.path}: ${error.text.toLowerCase()}`;
			throw new ApiError('system', `error while creating mount source path '${source}': ${why}`);
		}
		return source;
	}
	try {
		releases.push(yield* volumes.mount(name));
	} catch (error) {
		throw error instanceof ApiError ? mountFailure(name, error) : error;
	}
	const { Subpath: subpath }: VolumeOptions = mountRequestAt(hostConfig, target)?.VolumeOptions ?? {};
	if (!subpath) return source;
	const path = source + absolutePath('/', subpath);
	if (files.exists(path)) return path;
	throw new ApiError('notFound', `cannot access path ${path}: lstat ${path}: no such file or directory`);
}

function tmpfsSpec(target: string, data: string): MountSpec {
	const options = data.split(',');
	return { target, data, options: { isReadOnly: options.includes('ro'), isNoExec: !options.includes('exec') } };
}

function tmpfsPointSpec({ hostConfig }: ContainerRecord, { Destination, RW }: MountPoint): MountSpec {
	const given: { SizeBytes?: number; Mode?: number; Options?: string[][] | null } =
		mountRequestAt(hostConfig, Destination)?.TmpfsOptions ?? {};
	const data = [
		RW ? 'rw' : 'ro',
		...(given.SizeBytes ? [`size=${given.SizeBytes}`] : []),
		...(given.Mode ? [`mode=${given.Mode.toString(8)}`] : []),
		...(given.Options ?? []).map((option) => option.join('='))
	];
	return tmpfsSpec(Destination, data.join(','));
}

/**
 * Writes a task's secrets and configs to a tmpfs on the host, and returns a bind mount for each. Source: moby
 * daemon/container_operations_unix.go.
 */
function taskFileMounts(
	machine: Files,
	{ id: container, taskFiles = [] }: ContainerRecord,
	releases: (() => void)[]
): MountSpec[] {
	if (taskFiles.length === 0) return [];
	const tmpfs = createTmpfs(machine.filesystem.clock, 'mode=700')!;
	for (const { id, content, mode, owner } of taskFiles) {
		tmpfs.write(`/${id}`, content, mode);
		tmpfs.chown(`/${id}`, owner);
	}
	const directory = `${containerDirectory(container)}/mounts/secrets`;
	try {
		machine.mkdir(directory, { parents: true, mode: 0o700 });
		machine.mount(directory, tmpfs, '/', { isReadOnly: true });
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		throw new ApiError('system', `could not create secret mount dir: mkdir ${error.path}: ${error.text.toLowerCase()}`);
	}
	releases.push(() => machine.unmount(directory));
	return taskFiles.map(({ id, path }) => ({
		target: path,
		source: { files: machine, path: `${directory}/${id}` },
		options: { isReadOnly: true }
	}));
}

/** Performs one mount. Error messages match runc 1.1. */
function mountOne({ files, tmpfs }: MountedFiles, { target, source, data = '', options }: MountSpec, id: string): void {
	// Engines before 19.03 don't check the target, so it can be relative, or the root itself.
	const mountPath = absolutePath('/', target);
	if (mountPath === '/') return;
	const shown = source?.path ?? 'tmpfs';
	const failure = (why: string): RuncMountError =>
		new RuncMountError(`error mounting "${shown}" to rootfs at "${mountPath}": ${why}`);
	const call = `mount ${shown}:${mountPath} (via /proc/self/fd/6), flags:`;
	const attempt = <T>(describe: (error: FileError) => string, action: () => T): T => {
		try {
			return action();
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			throw failure(`${describe(error)}: ${error.text.toLowerCase()}`);
		}
	};
	const isDirectory = attempt(
		() => `stat ${shown}`,
		() => !source || source.files.stat(source.path).kind === 'directory'
	);
	const oldMode = files.isDirectory(mountPath) ? `mode=${files.stat(mountPath).mode.toString(8)},` : '';
	attempt(
		({ path }) =>
			`${isDirectory || path !== mountPath ? 'mkdir' : 'open'} /var/lib/docker/overlay2/${stableHex(`layer ${id}`)}/merged${path}`,
		() => {
			if (files.exists(mountPath)) return;
			files.mkdir(isDirectory ? mountPath : parentPath(mountPath), { parents: true });
			if (!isDirectory) files.write(mountPath, '', 0o755);
		}
	);
	const from = source?.files ?? createTmpfs(files.filesystem.clock, oldMode + data);
	if (!from) throw failure(`${call} 0xe, data: ${data}: invalid argument`);
	if (!source) tmpfs.push(from.filesystem);
	attempt(
		() => `${call} 0x5000`,
		() => files.mount(mountPath, from, source?.path ?? '/', options)
	);
}
