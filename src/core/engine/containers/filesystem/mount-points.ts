import { ApiError } from '../../../api/error.ts';
import type { ContainerCreateRequest, HostConfig, MountPoint } from '../../../api/wire/container.ts';
import type { Mount } from '../../../api/wire/service.ts';
import { absolutePath } from '../../../sim/fs/paths.ts';
import { imageConfig } from '../../images/content.ts';
import type { StoredImage } from '../../images/images.ts';
import { checkVolumeDriver, checkVolumeName, dataPath, type Volumes } from '../../volumes/volumes.ts';
import type { Containers } from '../containers.ts';
import { parseBind } from './mount-checks.ts';

export interface VolumeOptions {
	NoCopy?: boolean;
	Subpath?: string;
	Labels?: Record<string, string> | null;
	DriverConfig?: { Name?: string; Options?: Record<string, string> | null } | null;
}

/**
 * Returns the mount points of a new container, and creates any missing volumes. Source: moby daemon/volumes.go,
 * registerMountPoints.
 * @throws ApiError
 */
export function mountPoints(containers: Containers, request: ContainerCreateRequest, image: StoredImage): MountPoint[] {
	const { volumes, context } = containers;
	const host = request.HostConfig ?? {};
	const points = new Map<string, MountPoint>();
	const add = (point: MountPoint): void => void points.set(point.Destination, point);
	for (const text of (host['VolumesFrom'] ?? []) as string[]) {
		const [name = '', mode = ''] = text.split(':');
		for (const point of containers.get(name).mounts)
			if (point.Type !== 'tmpfs') add({ ...point, Mode: '', RW: point.RW && mode !== 'ro' });
	}
	const driver = { DriverConfig: { Name: (host['VolumeDriver'] ?? '') as string } };
	for (const bind of host.Binds ?? []) {
		const { source, target, mode } = parseBind(bind);
		const rw = !mode.split(',').includes('ro');
		if (source.startsWith('/')) add(bindPoint(source, target, rw, mode));
		else add(volumePoint(volumes, source, target, rw, mode === '' ? 'z' : mode, driver));
	}
	for (const mount of host.Mounts ?? []) {
		const { Type: type = 'volume', Source: source = '', Target: target = '', ReadOnly: readOnly = false } = mount;
		if (type === 'bind' && !context.files.exists(source) && !createsSource(host, target)) throw missingSource(source);
		if (type === 'bind') add(bindPoint(source, target, !readOnly, ''));
		else if (type === 'tmpfs')
			add({ Type: 'tmpfs', Source: '', Destination: target, Mode: '', RW: !readOnly, Propagation: '' });
		else add(volumePoint(volumes, source, target, !readOnly, 'z', mount.VolumeOptions ?? {}));
	}
	const taken = [...points.keys(), ...Object.keys(tmpfsOf(host))].map((target) => absolutePath('/', target));
	const wanted = { ...imageConfig(image.source).Volumes, ...request.Volumes };
	for (const target of Object.keys(wanted))
		if (!taken.includes(absolutePath('/', target))) add(volumePoint(volumes, '', target, true, '', driver));
	return [...points.values()];
}

/** Returns the `--mount` for a target path, or undefined if it was mounted another way, such as with `-v`. */
export function mountRequestAt({ Mounts }: HostConfig, target: string): Mount | undefined {
	return Mounts?.find(({ Target }) => Target === target);
}

/** Returns the `--tmpfs` options, keyed by mount path. */
export function tmpfsOf(host: HostConfig): Readonly<Record<string, string>> {
	return (host['Tmpfs'] ?? {}) as Record<string, string>;
}

/** True if a missing bind source should be created. `-v` creates it, while `--mount` fails by default. */
export function createsSource(host: HostConfig, target: string): boolean {
	const request = mountRequestAt(host, target);
	return !request || request.BindOptions?.['CreateMountpoint'] === true;
}

export function missingSource(source: string): ApiError {
	return new ApiError('invalid', `invalid mount config for type "bind": bind source path does not exist: ${source}`);
}

function bindPoint(source: string, target: string, rw: boolean, mode: string): MountPoint {
	return { Type: 'bind', Source: source, Destination: target, Mode: mode, RW: rw, Propagation: 'rprivate' };
}

function volumePoint(
	volumes: Volumes,
	name: string,
	target: string,
	rw: boolean,
	mode: string,
	{ Labels: labels, DriverConfig: driver }: VolumeOptions
): MountPoint {
	const isNew = name === '';
	if (!isNew) checkVolumeName(name);
	const own = isNew ? volumes.newName() : name;
	checkVolumeDriver(own, driver?.Name);
	volumes.ensure(own, { anonymous: isNew, labels: labels ?? null, options: driver?.Options ?? null });
	return {
		Type: 'volume',
		Name: own,
		Source: dataPath(own),
		Destination: target,
		Driver: 'local',
		Mode: mode,
		RW: rw,
		Propagation: ''
	};
}
