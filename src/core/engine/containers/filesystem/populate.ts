import { ApiError } from '../../../api/error.ts';
import type { MountPoint } from '../../../api/wire/container.ts';
import { FileError, type Files } from '../../../sim/fs/files.ts';
import { absolutePath } from '../../../sim/fs/paths.ts';
import type { Process } from '../../../sim/process.ts';
import { packTree, unpackTree } from '../../../formats/tar.ts';
import { imageOwner } from '../../images/accounts.ts';
import type { ImageSource } from '../../images/source.ts';
import { mountFailure } from '../../volumes/volumes.ts';
import type { Containers } from '../containers.ts';
import { mountRequestAt, type VolumeOptions } from './mount-points.ts';
import type { ContainerRecord } from '../record.ts';

/**
 * Fills each empty volume with the image's files at its mount point, and copies the directory's owner and mode. Source:
 * moby daemon/create_unix.go, populateVolumes.
 * @throws ApiError
 */
export function* populateVolumes(containers: Containers, record: ContainerRecord, image: ImageSource): Process<void> {
	const { volumes, context } = containers;
	const isWrapped = context.era.capabilities.namesPopulating;
	for (const point of record.mounts) {
		if (point.Name === undefined || !shouldCopy(record, point)) continue;
		const target = absolutePath('/', point.Destination);
		if (!record.files.isDirectory(target)) {
			if (volumes.isPlain(point.Name)) chownToImageUser(context.files, point.Source, image);
			continue;
		}
		let release: () => void;
		try {
			release = yield* volumes.mount(point.Name);
		} catch (error) {
			if (!(error instanceof ApiError) || !isWrapped) throw error;
			throw new ApiError('system', `failed to populate volume: ${mountFailure(point.Name, error).message}`);
		}
		try {
			if (copyInto(context.files, point.Source, record.files, target)) volumes.watch.populated(point.Source);
		} finally {
			release();
		}
	}
}

function shouldCopy({ hostConfig }: ContainerRecord, { Destination, Mode }: MountPoint): boolean {
	const options: VolumeOptions = mountRequestAt(hostConfig, Destination)?.VolumeOptions ?? {};
	return !options.NoCopy && !options.Subpath && !Mode.split(',').includes('nocopy');
}

/**
 * Makes the image's non-root user the owner of an empty volume. Simulated images lack some data directories, so we
 * assume that this user would own them.
 */
function chownToImageUser(machine: Files, path: string, image: ImageSource): void {
	const owner = image.making ? undefined : imageOwner(image);
	if (owner && machine.isDirectory(path) && machine.list(path).length === 0) machine.chown(path, owner);
}

/**
 * Copies a directory of the image into an empty volume. Error messages are from containerd/continuity, fs/copy.go.
 * @returns false if the volume wasn't empty
 */
function copyInto(machine: Files, path: string, image: Files, target: string): boolean {
	const { mode, uid, gid } = image.stat(target);
	const attempt = (call: string, before: string, action: () => void): void => {
		try {
			action();
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			throw new ApiError('system', `${before}${call} ${error.path}: ${error.text.toLowerCase()}`);
		}
	};
	let isEmpty = false;
	attempt('open', '', () => (isEmpty = machine.list(path).length === 0));
	if (!isEmpty) return false;
	attempt('chmod', `failed to chmod on ${path}: `, () => machine.chmod(path, mode));
	const before = `failed to copy file info for ${path}: failed to chown ${path}: `;
	attempt('lchown', before, () => machine.chown(path, { uid, gid }));
	attempt('open', '', () => unpackTree(machine, path, packTree(image, image.realPath(target), '.').slice(1), true));
	return true;
}
