import { ApiError } from '../../api/error.ts';
import { FileError } from '../../sim/fs/files.ts';
import { nameServerOf } from '../../formats/name-server.ts';
import type { Process } from '../../sim/process.ts';
import { createTmpfs, MOUNT_FLAGS } from '../../sim/fs/tmpfs.ts';
import type { EngineContext } from '../engine-context.ts';
import { MountError, mountNfs, reachPort } from './nfs-client.ts';

/** The options of `docker volume create --opt`. Source: moby volume/local/local_unix.go. */
export type DriverOptions = Readonly<Record<string, string>>;

const MANDATORY_OPTIONS: Readonly<Record<string, readonly string[]>> = {
	device: ['type'],
	type: ['device'],
	o: ['device', 'type']
};
const DISK_TYPES = ['ext2', 'ext3', 'ext4', 'xfs', 'btrfs', 'vfat'];
const SMB_PORT = 445;

/** @throws ApiError (400) */
export function checkDriverOptions(name: string, options: DriverOptions): void {
	const refusal = (why: string): ApiError => new ApiError('invalid', `create ${name}: ${why}`);
	const given = Object.keys(options);
	const unknown = given.find((key) => key !== 'size' && !Object.hasOwn(MANDATORY_OPTIONS, key));
	if (unknown !== undefined) throw refusal(`invalid option: ${JSON.stringify(unknown)}`);
	if (given.includes('size')) throw refusal('quota size requested but no quota support');
	const missing = given.flatMap((key) => MANDATORY_OPTIONS[key]!).find((key) => !given.includes(key));
	if (missing !== undefined) throw refusal(`missing required option: "${missing}"`);
}

/**
 * Mounts a volume's device at `path` on the host.
 * @throws ApiError
 */
export function* mountDevice(context: EngineContext, path: string, options: DriverOptions): Process<void> {
	const { type = '', device = '', o = '' } = options;
	if (device === '') throw new ApiError('system', 'missing device in volume options');
	const all = o.split(',').filter((option) => option !== '');
	const flags = all.reduce((bits, option) => bits | (MOUNT_FLAGS.get(option) ?? 0), 0);
	const isRemote = type === 'nfs' || type === 'cifs';
	const data = all
		.filter((option) => !MOUNT_FLAGS.has(option))
		.map((option) => (isRemote && option.startsWith('addr=') ? `addr=${addressOf(context, option.slice(5))}` : option));
	try {
		yield* mount(context, { type, device, path, data, flags });
	} catch (error) {
		if (!(error instanceof MountError || error instanceof FileError)) throw error;
		const shown = data
			.join(',')
			.replace(/(?<=password=)[^,]*/, (password) => (context.era.capabilities.namesPopulating ? '********' : password));
		const call = `mount ${device}:${path}${flags === 0 ? '' : `, flags: 0x${flags.toString(16)}`}${shown && `, data: ${shown}`}`;
		throw new ApiError('system', `failed to mount local volume: ${call}: ${error.text.toLowerCase()}`);
	}
}

/**
 * Simulates mount(2).
 * @throws MountError, FileError
 */
function* mount(
	{ files, sim, net, host }: EngineContext,
	{ type, device, path, data, flags }: { type: string; device: string; path: string; data: string[]; flags: number }
): Process<void> {
	const has = (flag: string): boolean => (flags & MOUNT_FLAGS.get(flag)!) !== 0;
	const options = { isReadOnly: has('ro') };
	const address = data.find((option) => option.startsWith('addr='))?.slice(5);
	if (has('bind')) return files.mount(path, files, device, options);
	if (type === 'tmpfs') {
		const tmpfs = createTmpfs(sim, data.join(','));
		if (!tmpfs) throw new MountError('Invalid argument');
		return files.mount(path, tmpfs, '/', options);
	}
	if (type === 'nfs' || type === 'nfs4') {
		// The kernel requires the `addr` option. Only the mount.nfs helper derives it from the device name.
		if (address === undefined || !/^[\d.]+$/.test(address) || !device.includes(':'))
			throw new MountError('Invalid argument');
		const request = { address, device, type, options: [...data, ...(has('ro') ? ['ro'] : [])] };
		return yield* mountNfs({ net, host, files }, request, path);
	}
	if (type === 'cifs') {
		const server = address ?? /^\/\/([\d.]+)\//.exec(device)?.[1];
		if (server === undefined) throw new MountError('Invalid argument');
		sim.notes.show("Swarmlab doesn't simulate SMB servers, so a cifs volume can't be mounted here. NFS works.");
		yield* reachPort({ net, host }, server, SMB_PORT);
		throw new MountError('Host is down');
	}
	if (!DISK_TYPES.includes(type)) throw new MountError('No such device');
	throw new MountError(files.exists(device) ? 'Block device required' : 'No such file or directory');
}

/** @throws ApiError */
function addressOf({ net, where, files }: EngineContext, name: string): string {
	const address = /^[\d.]+$/.test(name) ? name : net.resolve(name, where)[0];
	if (address !== undefined) return address;
	const why = `lookup ${name} on ${nameServerOf(files) ?? '127.0.0.1'}:53: no such host`;
	throw new ApiError('system', `error resolving passed in network volume address: ${why}`);
}
