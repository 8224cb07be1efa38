import { MountError, mountNfs } from '../../engine/volumes/nfs-client.ts';
import { mountList } from '../../programs/files/mount.ts';
import { Failure, gnuProgram } from '../../programs/common/options.ts';
import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Program } from '../../sim/sys.ts';
import { createTmpfs, MOUNT_FLAGS } from '../../sim/fs/tmpfs.ts';
import { FSTAB, type NfsMachine } from './machine-nfs.ts';

/** A parsed line of /etc/fstab. */
export interface FstabEntry {
	device: string;
	place: string;
	type: string;
	options: readonly string[];
}

/** Directories used by Docker or the system. Mounting over them isn't simulated. */
const SYSTEM_PATHS = /^\/(var(\/lib)?|(etc|run|proc|dev|var\/log|var\/lib\/docker)(\/.*)?)?$/;
/** Exit code of mount(8) for a failed mount. */
const FAILED = 32;
/** Options that mount(8) or systemd handle without passing them to the kernel. */
const USERSPACE_OPTIONS = /^(_netdev|nofail|(no)?auto|(no)?users?|owner|x-.*|comment=.*)$/;
/** How long mount.nfs retries an unreachable server by default. Source: `retry` in nfs(5). */
const RETRY_MINUTES = 2;
const RETRY_MS = 10_000;

/** Implements `mount` for NFS, tmpfs and bind mounts. The output matches util-linux 2.38 and nfs-utils 2.6.2. */
export function mountProgram(machine: NfsMachine): Program {
	return gnuProgram(
		{
			name: 'mount',
			short: 'at:o:Blrwv',
			long: { all: 'a', types: 't', options: 'o', bind: 'B', 'read-only': 'r', verbose: 'v' },
			unsimulated: 'f L M R U move rbind make-shared make-rshared make-private',
			help: 'Usage: mount [-t TYPE] [-o OPTIONS] SOURCE DIRECTORY'
		},
		function* (sys, options) {
			const [first, second] = options.operands;
			if (first === undefined && !options.has('a')) {
				yield* sys.stdout.write(mountList(machine.files, options.value('t')));
				return 0;
			}
			const given = options.values('o').flatMap((list) => list.split(','));
			if (given.includes('remount')) throw new Failure('swarmlab does not simulate -o remount', 1);
			const all = [...given, ...(options.has('B') ? ['bind'] : []), ...(options.has('r') ? ['ro'] : [])];
			let entries = pendingEntries(machine);
			if (first !== undefined && second !== undefined) {
				const device = all.includes('bind') ? absolutePath(sys.cwd, first) : first;
				entries = [{ device, place: absolutePath(sys.cwd, second), type: options.value('t') ?? 'auto', options: all }];
			} else if (first !== undefined) {
				entries = readFstab(machine).filter(
					({ device, place }) => device === first || place === absolutePath(sys.cwd, first)
				);
				if (entries.length === 0) throw new Failure(`${first}: can't find in ${FSTAB}.`, 1);
			}
			let code = 0;
			for (const entry of entries) {
				const problem = yield* mount(machine, entry);
				if (problem === undefined) continue;
				yield* sys.stderr.write(`${problem}\n`);
				code = FAILED;
			}
			return code;
		}
	);
}

export function umountProgram({ files }: NfsMachine): Program {
	return gnuProgram(
		{
			name: 'umount',
			short: 'flv',
			long: { force: 'f', lazy: 'l' },
			unsimulated: 'a R t all',
			help: 'Usage: umount DIRECTORY'
		},
		function* (sys, options) {
			if (options.operands.length === 0) throw new Failure("bad usage\nTry 'umount --help' for more information.", 1);
			for (const name of options.operands) {
				const asked = absolutePath(sys.cwd, name);
				const [place] = files.mountTable().findLast(([path, { device }]) => path === asked || device === name) ?? [];
				if (place === undefined)
					throw new Failure(`${name}: ${files.exists(asked) ? 'not mounted' : 'no mount point specified'}.`, FAILED);
				if (place === '/' || (!options.has('l') && `${sys.cwd}/`.startsWith(`${place}/`)))
					throw new Failure(`${place}: target is busy.`, FAILED);
				files.unmount(place);
			}
			return 0;
		}
	);
}

/** Returns the fstab entries that `mount -a` would mount. */
export function pendingEntries(machine: NfsMachine): FstabEntry[] {
	const mounted = machine.files.mountTable().map(([path]) => path);
	const isWanted = ({ place, type, options }: FstabEntry): boolean =>
		type !== 'swap' && !options.includes('noauto') && !mounted.includes(place);
	return readFstab(machine).filter(isWanted);
}

export function readFstab({ files }: NfsMachine): FstabEntry[] {
	const lines = files.exists(FSTAB) && !files.isDirectory(FSTAB) ? files.read(FSTAB).split('\n') : [];
	return lines.flatMap((line) => {
		const [device = '#', place, type = 'auto', options = 'defaults'] = line.match(/\S+/g) ?? [];
		if (device.startsWith('#') || place === undefined) return [];
		return [{ device, place: absolutePath('/', place), type, options: options.split(',') }];
	});
}

/**
 * Mounts a file system until the machine is powered off.
 * @returns an error message, or undefined on success
 */
export function* mount(machine: NfsMachine, entry: FstabEntry): Process<string | undefined> {
	const { files, runningScope } = machine;
	const { device, place, type } = entry;
	const options = entry.options.filter((option) => !USERSPACE_OPTIONS.test(option));
	const isNfs = /^nfs4?$/.test(type) || (type === 'auto' && device.includes(':'));
	const helper = `mount.${type === 'nfs4' ? type : 'nfs'}`;
	if (!files.exists(place))
		return isNfs ? `${helper}: mount point ${place} does not exist` : `mount: ${place}: mount point does not exist.`;
	const realPlace = files.realPath(place);
	if (SYSTEM_PATHS.test(realPlace)) return `mount: swarmlab does not simulate mounting on ${realPlace}`;
	const problem = isNfs
		? yield* mountRemote(machine, { ...entry, options })
		: mountLocal(machine, { ...entry, options });
	if (problem !== undefined) return isNfs ? `${helper}: ${problem}` : `mount: ${place}: ${problem}`;
	runningScope.onEnd(() => files.unmount(realPlace));
	return undefined;
}

function mountLocal({ files, sim }: NfsMachine, { device, place, type, options }: FstabEntry): string | undefined {
	const isBind = options.includes('bind');
	if (!isBind && type !== 'tmpfs') return 'swarmlab only simulates NFS, tmpfs and bind mounts';
	const source = isBind ? files : createTmpfs(sim, options.join(','));
	if (!source)
		return `wrong fs type, bad option, bad superblock on ${device}, missing codepage or helper program, or other error.`;
	try {
		files.mount(place, source, isBind ? device : '/', { isReadOnly: options.includes('ro') });
		return undefined;
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return error.code === 'ENOENT' ? `special device ${device} does not exist.` : 'mount point is not a directory.';
	}
}

/** Mounts an NFS share. Like mount.nfs, it tries NFSv4 and then NFSv3 unless a version is specified. */
function* mountRemote(machine: NfsMachine, { device, place, type, options }: FstabEntry): Process<string | undefined> {
	const { net, hostname, sim } = machine;
	if (!device.includes(':')) return "remote share not in 'host:dir' format";
	const name = device.slice(0, device.indexOf(':'));
	const address = /^[\d.]+$/.test(name) ? name : net.find(name, hostname)?.address;
	if (address === undefined) return `Failed to resolve server ${name}: Name or service not known`;
	const data = options.filter((option) => option === 'ro' || !MOUNT_FLAGS.has(option));
	const hasVersion = type === 'nfs4' || data.some((option) => /^((nfs)?vers=|v\d)/.test(option));
	const minutes = Number(data.find((option) => /^retry=\d+$/.test(option))?.slice(6) ?? RETRY_MINUTES);
	const until = sim.now + minutes * 60_000;
	const attempt = function* (version: string): Process<string | undefined> {
		try {
			yield* mountNfs(machine, { address, device, type: version, options: data }, place);
			return undefined;
		} catch (error) {
			if (!(error instanceof MountError || error instanceof FileError)) throw error;
			return error.text;
		}
	};
	for (;;) {
		let why = yield* attempt(hasVersion ? type : 'nfs4');
		if (!hasVersion && why === 'No such file or directory') why = yield* attempt('nfs');
		if (why === 'Permission denied') return `access denied by server while mounting ${device}`;
		if (why === 'Invalid argument') return 'an incorrect mount option was specified';
		if (why === 'Not a directory') return `mount spec ${device} or point ${place} is not a directory`;
		if (why === 'No such file or directory') return `mounting ${device} failed, reason given by server: ${why}`;
		if (why === undefined || sim.now >= until) return why;
		yield* sleep(RETRY_MS);
	}
}
