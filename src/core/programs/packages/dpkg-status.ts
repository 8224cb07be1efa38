import type { Files } from '../../sim/fs/files.ts';

const STATUS = '/var/lib/dpkg/status';

export interface Installed {
	version: string;
	/** True if the package was pinned with `apt-mark hold`. */
	isHeld: boolean;
}

/** Reads the installed packages from dpkg's status file, keyed by name. */
export function readStatus(files: Files): Map<string, Installed> {
	const text = files.exists(STATUS) && !files.isDirectory(STATUS) ? files.read(STATUS) : '';
	const entries = [...text.matchAll(/^Package: (.+)\nStatus: (\w+) .*\nVersion: (.+)$/gm)];
	return new Map(entries.map(([, name, wanted, version]) => [name!, { version: version!, isHeld: wanted === 'hold' }]));
}

/** Updates a package in dpkg's status file, or removes it if `installed` is undefined. */
export function setStatus(files: Files, name: string, installed: Installed | undefined): void {
	const status = readStatus(files);
	if (installed) status.set(name, installed);
	else status.delete(name);
	const entries = [...status].map(
		([each, { version, isHeld }]) =>
			`Package: ${each}\nStatus: ${isHeld ? 'hold' : 'install'} ok installed\nVersion: ${version}\n\n`
	);
	files.mkdir('/var/lib/dpkg', { parents: true });
	files.write(STATUS, entries.join(''));
}

/**
 * Returns true if `version` is older than `other`. Only correct for versions that differ in their numeric parts alone.
 */
export function isOlder(version: string, other: string): boolean {
	const padded = (text: string): string => text.replace(/\d+/g, (digits) => digits.padStart(9, '0'));
	return padded(version) < padded(other);
}
