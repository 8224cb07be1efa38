import { atLeast, type Era } from '../../era/era.ts';
import { eraOf, ERAS } from '../../era/eras.ts';
import { DOCKER_KEY } from '../../internet/docker-downloads.ts';
import { DEBIAN_PACKAGES } from '../../programs/packages/debian-packages.ts';
import { isOlder, readStatus, setStatus, type Installed } from '../../programs/packages/dpkg-status.ts';
import { withDependencies, type Package } from '../../programs/packages/package-table.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import { DEBIAN_DOCKER, dockerPackages } from './docker-packages.ts';
import { Preferences } from './preferences.ts';
import { DOCKER_LIST, readSources, releaseOf, SOURCES, type Release } from './sources.ts';

/** The Docker version in Debian's docker.io package. All other versions come from Docker's repository. */
const DEBIAN_ERA = eraOf('20.10');
/** Minimum pin priority at which apt will downgrade a package. */
const DOWNGRADE_PRIORITY = 1000;
const described = new WeakSet<LinuxMachine>();

/** The installed and available packages of a machine. */
export class Catalog {
	readonly release: Release;
	readonly preferences: Preferences;
	/** The packages in Docker's repository, newest first, up to the cluster's Docker version. */
	readonly dockerRepository: readonly Package[];

	constructor(private readonly machine: LinuxMachine) {
		const { newestEra } = machine;
		this.preferences = new Preferences(machine);
		this.release = releaseOf(machine.era.hardware.operatingSystem);
		const isOffered = ({ id }: Era): boolean =>
			id === newestEra.id ? id !== DEBIAN_ERA.id : atLeast(id, '28.2') && atLeast(newestEra.id, id);
		const eras = ERAS.filter(isOffered).reverse();
		this.dockerRepository = (eras.length > 0 ? eras : [eraOf('28.2')]).flatMap((era) =>
			dockerPackages(era, this.release)
		);
		if (!described.has(machine) && machine.hasDaemon) this.recordPreinstalled();
		described.add(machine);
	}

	get installed(): Map<string, Installed> {
		return readStatus(this.machine.files);
	}

	/** True for Docker's packages and their installation prerequisites. */
	isForDocker(name: string): boolean {
		return DEBIAN_DOCKER.has(name) || this.dockerRepository.some((entry) => entry.name === name);
	}

	/** Returns the installable versions of a package, newest first. */
	versions(name: string): Package[] {
		const debian = DEBIAN_DOCKER.get(name) ?? DEBIAN_PACKAGES.get(name);
		if (debian) return [debian];
		if (!this.machine.files.exists(DOCKER_LIST)) return [];
		return [
			...new Map(
				this.dockerRepository.filter((entry) => entry.name === name).map((entry) => [entry.version, entry])
			).values()
		];
	}

	/** Returns all available and installed versions of a package, with their pin priorities. */
	ranked(
		name: string,
		installed = this.installed
	): { version: string; entry: Package | undefined; priority: number }[] {
		const now = installed.get(name)?.version;
		const entries = new Map<string, Package | undefined>(this.versions(name).map((entry) => [entry.version, entry]));
		if (now !== undefined && !entries.has(now)) entries.set(now, undefined);
		return [...entries].map(([version, entry]) => ({
			version,
			entry,
			priority: this.preferences.priority(name, version, entry, version === now)
		}));
	}

	/**
	 * Returns the version that apt would install: the one with the highest priority, preferring newer versions on a tie.
	 */
	candidate(name: string, installed = this.installed): { version: string; entry: Package | undefined } | undefined {
		const now = installed.get(name)?.version ?? '';
		return this.ranked(name, installed)
			.filter(({ version, priority }) => priority >= (isOlder(version, now) ? DOWNGRADE_PRIORITY : 1))
			.sort((a, b) => b.priority - a.priority)[0];
	}

	/** Returns the installation candidate of every package, keyed by name. */
	candidates(): Map<string, Package> {
		const { installed } = this;
		const all = [...DEBIAN_PACKAGES.values(), ...DEBIAN_DOCKER.values(), ...this.dockerRepository];
		return new Map(
			all.flatMap(({ name }) => this.candidate(name, installed)?.entry ?? []).map((entry) => [entry.name, entry])
		);
	}

	upgrades(): Package[] {
		return this.changes((now, next) => isOlder(now, next));
	}

	/** Returns the packages that are pinned to an older version than the installed one. */
	downgrades(): Package[] {
		return this.changes((now, next) => isOlder(next, now));
	}

	private changes(isWanted: (now: string, next: string) => boolean): Package[] {
		const { installed } = this;
		return [...installed].flatMap(([name, { version }]) => {
			const entry = this.candidate(name, installed)?.entry;
			return entry && isWanted(version, entry.version) ? entry : [];
		});
	}

	/** Returns the Docker version that an installed package provides. */
	eraIn(name: string): Era | undefined {
		const version = this.installed.get(name)?.version.replace(/^\d+:/, '');
		return ERAS.find(({ engine }) => version?.startsWith(`${engine.version}-`));
	}

	/** Creates the dpkg entries, repository file and signing key for a preinstalled Docker. */
	private recordPreinstalled(): void {
		const { files, era } = this.machine;
		const isDebians = era.id === DEBIAN_ERA.id;
		const packages = isDebians
			? withDependencies(DEBIAN_DOCKER, ['docker.io'], () => false, false)
			: dockerPackages(era, this.release);
		for (const { name, version } of packages) setStatus(files, name, { version, isHeld: false });
		if (isDebians || readSources(files).sources.some(({ isDockers }) => isDockers) || !files.isDirectory(SOURCES))
			return;
		const { id, codename } = this.release;
		const key = '/etc/apt/keyrings/docker.asc';
		for (const folder of ['/etc/apt/keyrings', '/var/lib/apt/lists']) files.mkdir(folder, { parents: true });
		if (!files.exists(key)) files.write(key, DOCKER_KEY);
		if (!files.exists(`${SOURCES}/docker.list`))
			files.write(
				`${SOURCES}/docker.list`,
				`deb [signed-by=${key}] https://download.docker.com/linux/${id} ${codename} stable\n`
			);
		// If an older Docker is installed, omit the package list, so that upgrading requires `apt-get update`.
		if (era.id === this.machine.newestEra.id) files.write(DOCKER_LIST, '');
	}
}
