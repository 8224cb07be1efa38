import { Apt } from '../../programs/packages/apt.ts';
import { withDependencies, type Package } from '../../programs/packages/package-table.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import type { Catalog } from './catalog.ts';
import { conflictsOf, NEVER_INSTALLED } from './docker-packages.ts';
import { configureDocker } from './maintainer-scripts.ts';
import { matches } from '../../shell/expansion/pattern.ts';
import { fetchLists, readSources } from './sources.ts';
import { firewallModule } from '../firewall/lazy.ts';

/** Extends the basic apt with support for installing, upgrading and removing Docker. */
export class MachineApt extends Apt {
	constructor(
		sys: Sys,
		private readonly machine: LinuxMachine,
		private readonly catalog: Catalog
	) {
		super(sys);
	}

	override *run(): Process<number> {
		if (this.catalog.preferences.error && /install|remove|purge|upgrade/.test(this.command))
			return yield* this.fail(this.catalog.preferences.error);
		const { error } = readSources(this.machine.files);
		return error === undefined ? yield* super.run() : yield* this.fail(error, 'The list of sources could not be read.');
	}

	protected override *updateExtraRepositories(nextNumber: number): Process<string[]> {
		const { lines, warnings } = yield* fetchLists(this.sys, this.catalog.release, nextNumber);
		for (const line of lines) yield* this.print(`${line}\n`);
		return warnings;
	}

	protected override find(name: string): Package | undefined {
		return (
			this.catalog.versions(name)[0] ??
			NEVER_INSTALLED.get(name) ??
			this.catalog.dockerRepository.find((entry) => entry.name === name)
		);
	}

	protected override outdated(): Package[] {
		return this.catalog.upgrades();
	}

	protected override *upgrade(): Process<number> {
		const packages = [...this.outdated(), ...this.catalog.downgrades()].filter(
			({ name }) => !this.catalog.installed.get(name)?.isHeld
		);
		// Docker 29 adds a dependency on nftables. Source: docker-ce-packaging, deb/common/control.
		const needsNftables = packages.some(({ name, version }) => name === 'docker-ce' && version.startsWith('5:29.'));
		const { argv } = this.sys;
		const addsPackages = this.command !== 'upgrade' || argv[0]!.endsWith('apt') || argv.includes('--with-new-pkgs');
		if (needsNftables && !addsPackages)
			this.machine.sim.notes.show(
				'Swarmlab upgrades Docker as if nftables were installed. On a server without it, apt-get upgrade holds Docker 29 back. This works on both: apt-get install docker-ce docker-ce-cli containerd.io'
			);
		return yield* this.applyChanges(packages);
	}

	protected override *configure(name: string): Process<void> {
		if (name === 'ufw' || name === 'iptables-persistent') (yield* firewallModule.load()).configure(this.machine, name);
		yield* configureDocker(this.sys, this.machine, name, this.catalog);
	}

	protected override *install(): Process<number> {
		yield* this.readLists();
		const isForDocker = (word: string): boolean => this.catalog.isForDocker(word.split('=')[0]!);
		const ofDebian = this.names.filter((word) => !isForDocker(word));
		const missing = ofDebian.filter((word) => !this.isSimulated(word));
		// Skip unsupported packages instead of failing, because guides often install unrelated tools in the same command.
		const skipped = this.hasLists() && missing.length < this.names.length ? missing : [];
		if (skipped.length > 0)
			this.machine.sim.notes.show(`Swarmlab skips the packages that it doesn't simulate: ${skipped.join(', ')}`);
		const others = yield* this.resolvePackages(ofDebian.filter((word) => !skipped.includes(word)));
		if (typeof others === 'number') return others;
		const { chosen, errors } = yield* this.chooseVersions(this.names.filter(isForDocker));
		if (errors.length > 0) return yield* this.fail(...errors);
		const table = new Map([...this.catalog.candidates(), ...chosen]);
		const packages = withDependencies(
			table,
			[...chosen.keys()],
			(name) => !chosen.has(name) && this.isInstalled(name),
			this.withRecommended
		);
		const wanted = [...this.names, ...packages.map(({ name }) => name)];
		for (const { name } of packages) {
			const other = conflictsOf(name).find((each) => wanted.includes(each));
			if (other === undefined) continue;
			yield* this.print(`The following packages have unmet dependencies:\n ${name} : Conflicts: ${other}\n`);
			return yield* this.fail('Unable to correct problems, you have held broken packages.');
		}
		const conflicting = packages.flatMap(({ name }) => conflictsOf(name)).filter((name) => this.isInstalled(name));
		if (conflicting.includes('docker-ce'))
			this.machine.sim.notes.show(
				"Swarmlab's machines already have Docker. The package docker.io replaces it with Debian's version, 20.10."
			);
		return yield* this.applyChanges([...others, ...packages], this.withDependents(conflicting));
	}

	/** @param words package arguments in the form `NAME` or `NAME=VERSION` */
	private *chooseVersions(words: readonly string[]): Process<{ chosen: Map<string, Package>; errors: string[] }> {
		const chosen = new Map<string, Package>();
		const errors: string[] = [];
		for (const word of words) {
			const [name = '', given] = word.split('=');
			const pattern = given ?? this.catalog.candidate(name)?.version ?? '';
			const versions = this.catalog.versions(name);
			const installed = this.versionOf(name);
			const entry = versions.find(({ version }) => matches(version, pattern));
			if (installed !== undefined && (entry ? entry.version === installed : matches(installed, pattern)))
				yield* this.print(`${name} is already the newest version (${installed}).\n`, 2);
			else if (entry && installed === undefined && this.sys.argv.includes('--only-upgrade'))
				yield* this.print(`Skipping ${name}, it is not installed and only upgrades are requested.\n`);
			else if (entry) chosen.set(name, entry);
			else if (given !== undefined && (versions.length > 0 || installed !== undefined)) {
				errors.push(`Version '${pattern}' for '${name}' was not found`);
				this.machine.sim.notes.show(
					'Swarmlab only has the versions of Docker that it simulates. To list them, use: apt-cache madison docker-ce'
				);
			} else if (versions.length > 0 || /^docker-ce(-cli)?$/.test(name)) {
				yield* this.print(
					`Package ${name} is not available, but is referred to by another package.\nThis may mean that the package is missing, has been obsoleted, or\nis only available from another source\n\n`
				);
				errors.push(`Package '${name}' has no installation candidate`);
			} else errors.push(`Unable to locate package ${name}`);
		}
		return { chosen, errors };
	}

	protected override remove(): Process<number> {
		if (this.names.includes('ufw') && !this.catalog.installed.has('ufw'))
			this.machine.sim.notes.show("Swarmlab's machines always have ufw. To turn it off, use: ufw disable");
		return super.remove(this.withDependents(this.names));
	}

	/** Returns `names`, preceded by the installed Docker packages that depend on them. */
	private withDependents(names: readonly string[]): string[] {
		const dependents = [...this.catalog.installed.keys()].filter(
			(name) => this.catalog.isForDocker(name) && this.find(name)?.needs.some((each) => names.includes(each))
		);
		return [...new Set([...dependents, ...names])];
	}
}
