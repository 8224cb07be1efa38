// Implements package pinning as described in apt_preferences(5). Verified against apt 2.6.1.
import { matches } from '../../shell/expansion/pattern.ts';
import type { Package } from '../../programs/packages/package-table.ts';
import type { LinuxMachine } from '../linux-machine.ts';

const FILE = '/etc/apt/preferences';
const FOLDER = `${FILE}.d`;
const ARCHIVE_PRIORITY = 500;
const INSTALLED_PRIORITY = 100;

interface Pin {
	/** Package name patterns. Undefined for `Package: *`, which sets the priority of a whole archive. */
	packages: string[] | undefined;
	type: 'version' | 'origin';
	pattern: string;
	priority: number;
}

/** A machine's apt pins, which determine the version that apt installs. */
export class Preferences {
	/** The error message for the first invalid record, if any. */
	error: string | undefined;
	private readonly pins: Pin[] = [];

	constructor(private readonly machine: LinuxMachine) {
		const { files, sim } = machine;
		const names = files.isDirectory(FOLDER) ? [...files.list(FOLDER)].sort() : [];
		for (const path of [FILE, ...names.map((name) => `${FOLDER}/${name}`)]) {
			if (!files.exists(path) || files.isDirectory(path)) continue;
			if (/\/([\w-]+|[\w.-]+\.pref)$/.test(path))
				for (const record of files.read(path).split(/\n\r?\n/)) this.readRecord(record, path);
			else sim.notes.show(`apt ignores ${path}. The name must end in .pref, or have no extension.`);
		}
	}

	archivePriority(entry: Package): number {
		return this.pins.find((pin) => !pin.packages && applies(pin, entry.version, entry))?.priority ?? ARCHIVE_PRIORITY;
	}

	/** @param entry the package in the archive, or undefined if this version is only installed locally */
	priority(name: string, version: string, entry: Package | undefined, isInstalled: boolean): number {
		const own = this.pins.find(
			(pin) => pin.packages?.some((pattern) => matches(name, pattern)) && applies(pin, version, entry)
		);
		if (own) return own.priority;
		return Math.max(entry ? this.archivePriority(entry) : -Infinity, isInstalled ? INSTALLED_PRIORITY : -Infinity);
	}

	private readRecord(record: string, path: string): void {
		if (!/^[^#\s]/m.test(record)) return;
		const field = (name: string): string[] => new RegExp(`^${name}:(.*)`, 'im').exec(record)?.[1]!.match(/\S+/g) ?? [];
		const packages = field('Package');
		const [type, pattern = ''] = field('Pin');
		const priority = Number.parseInt(field('Pin-Priority')[0] ?? '');
		const isGeneral = packages.join() === '*';
		const hasRegex = [pattern, ...packages].some((word) => word.startsWith('/'));
		if (packages.length === 0) this.error ??= `Invalid record in the preferences file ${path}, no Package header`;
		else if (type && !priority) this.error ??= 'No priority (or zero) specified for pin';
		else if (!hasRegex && (type === 'origin' || (type === 'version' && !isGeneral)))
			this.pins.push({ packages: isGeneral ? undefined : packages, type, pattern, priority });
		else
			this.machine.sim.notes.show(
				`Swarmlab skips a pin in ${path}. It only simulates "Pin: origin HOST" and, for named packages, "Pin: version PATTERN", without regular expressions.`
			);
	}
}

function applies({ type, pattern }: Pin, version: string, entry: Package | undefined): boolean {
	if (type === 'version') return matches(version, pattern);
	return entry !== undefined && matches(entry.origin?.split('/')[2] ?? 'deb.debian.org', pattern.replaceAll('"', ''));
}
