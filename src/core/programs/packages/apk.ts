import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { entryOf } from '../../sim/table.ts';
import { ALPINE_ALIASES, ALPINE_PACKAGES } from './alpine-packages.ts';
import { connectToMirror, download } from './mirror.ts';
import { withDependencies, type Package } from './package-table.ts';
import { dryRunOption, refusePackages, removePrograms, unpack, lockError } from './provided.ts';

const MIRROR = 'dl-cdn.alpinelinux.org';
const REPOSITORIES = [`https://${MIRROR}/alpine/v3.22/main`, `https://${MIRROR}/alpine/v3.22/community`];
const INDEX = '/var/cache/apk/APKINDEX.tar.gz';
const INDEX_BYTES = 2_400_000;
const WORLD = '/etc/apk/world';
const INSTALLED = '/lib/apk/db/installed';
/** Number and total size of the packages in the base image. */
const BASE = { count: 16, kb: 8_100 };
const AVAILABLE = 26_322;

/** Imitates Alpine's package manager, apk-tools 2.14. The messages come from public build logs. */
export const apk: Program = { name: 'apk', run: (sys) => new Apk(sys).run() };

class Apk {
	private readonly command: string;
	private readonly names: readonly string[];
	private readonly isQuiet: boolean;
	private readonly cachesIndex: boolean;
	/** The name passed to `--virtual`, which groups packages so that they can be removed together. */
	private readonly group: string | undefined;

	constructor(private readonly sys: Sys) {
		const words = sys.argv.slice(1);
		const takesValue = (word: string | undefined): boolean => word === '-t' || word === '--virtual';
		[this.command = '', ...this.names] = words.filter((word, i) => !word.startsWith('-') && !takesValue(words[i - 1]));
		this.isQuiet = words.includes('-q') || words.includes('--quiet');
		this.cachesIndex = !words.includes('--no-cache');
		const at = words.findIndex(takesValue);
		this.group = at < 0 ? undefined : words[at + 1];
	}

	*run(): Process<number> {
		const { sys } = this;
		const locked = /^(add|del|update|upgrade)$/.test(this.command) ? lockError(sys.machine) : undefined;
		if (locked !== undefined) {
			yield* sys.stderr.write(
				`ERROR: Unable to lock database: ${locked}\nERROR: Failed to open apk database: ${locked}\n`
			);
			return 99;
		}
		if (dryRunOption(sys)) {
			yield* sys.stderr.write(`apk: swarmlab does not simulate ${dryRunOption(sys)}\n`);
			return 1;
		}
		switch (this.command) {
			case 'add':
				return yield* this.add();
			case 'del':
				return yield* this.remove();
			case 'update':
				return yield* this.update();
			case 'upgrade':
				yield* this.fetchIndex();
				yield* this.print(this.total());
				return 0;
			case 'info': {
				const installed = this.installed().map(({ name }) => name);
				yield* sys.stdout.write(installed.map((name) => `${name}\n`).join(''));
				return 0;
			}
			case '':
				yield* sys.stdout.write(
					'apk-tools 2.14.9, compiled for x86_64.\n\nusage: apk [<OPTIONS>...] COMMAND [<ARGUMENTS>...]\n'
				);
				return 1;
			default:
				yield* sys.stderr.write(`ERROR: '${this.command}' is not an apk command. See 'apk --help'.\n`);
				return 1;
		}
	}

	private *print(text: string): Process<void> {
		if (!this.isQuiet) yield* this.sys.stdout.write(text);
	}

	/** Downloads the package indexes. Returns the number of repositories that were unreachable. */
	private *fetchIndex(): Process<number> {
		let missing = 0;
		for (const repository of REPOSITORIES) {
			yield* this.print(`fetch ${repository}/x86_64/APKINDEX.tar.gz\n`);
			const failure = yield* connectToMirror(this.sys, MIRROR, 443);
			if (failure === undefined) {
				yield* download(INDEX_BYTES / REPOSITORIES.length);
				continue;
			}
			missing++;
			const why = typeof failure === 'string' ? 'temporary error (try again later)' : failure.error;
			yield* this.sys.stderr.write(`WARNING: fetching ${repository}: ${why}\n`);
		}
		const { files } = this.sys.machine;
		if (missing === 0 && this.cachesIndex) {
			files.mkdir('/var/cache/apk', { parents: true });
			files.write(INDEX, '');
		}
		return missing;
	}

	private *update(): Process<number> {
		const missing = yield* this.fetchIndex();
		if (missing > 0) {
			yield* this.print(`${missing} unavailable, 0 stale; ${BASE.count} distinct packages available\n`);
			return missing;
		}
		for (const repository of REPOSITORIES) yield* this.print(`v3.22.0-33-g1b8a4ef3a5c [${repository}]\n`);
		yield* this.print(`OK: ${AVAILABLE} distinct packages available\n`);
		return 0;
	}

	private *add(): Process<number> {
		const { machine, stderr } = this.sys;
		const hasIndex = this.cachesIndex && machine.files.exists(INDEX);
		const isOffline = !hasIndex && (yield* this.fetchIndex()) > 0;
		const installed = this.installed();
		const isInstalled = (name: string): boolean => installed.some((entry) => entry.name === name);
		const wanted = this.names.map((name) => entryOf(ALPINE_ALIASES, name) ?? name.replace(/[<>=~].*/, ''));
		const unknown = wanted.filter((name) => !isInstalled(name) && (isOffline || !ALPINE_PACKAGES.has(name))).sort();
		if (unknown.length > 0 && !isOffline) {
			yield* refusePackages(this.sys, unknown);
			return unknown.length;
		}
		if (unknown.length > 0) {
			const by =
				this.group === undefined ? (name: string) => `world[${name}]` : (name: string) => `${this.group}[${name}]`;
			const rows = unknown.map((name) => `  ${name} (no such package):\n    required by: ${by(name)}\n`);
			yield* stderr.write(`ERROR: unable to select packages:\n${rows.join('')}`);
			return unknown.length;
		}
		const packages = withDependencies(ALPINE_PACKAGES, wanted, isInstalled, false);
		for (const [i, { name, version, size }] of packages.entries()) {
			yield* download(size);
			yield* this.print(`(${i + 1}/${packages.length}) Installing ${name} (${version})\n`);
			if (name === 'bash' || name === 'busybox-extras')
				yield* this.print(`Executing ${name}-${version}.post-install\n`);
		}
		if (packages.length > 0) yield* this.print('Executing busybox-1.37.0-r18.trigger\n');
		unpack(machine, packages);
		const groups = this.groups();
		if (this.group !== undefined) groups.set(this.group, wanted);
		this.write([...installed, ...packages], groups);
		this.writeWorld([...this.world(), ...(this.group === undefined ? wanted : [this.group])]);
		yield* this.print(this.total());
		return 0;
	}

	/** Removes packages, along with dependencies that are no longer needed. */
	private *remove(): Process<number> {
		const { machine } = this.sys;
		const gone = this.names.map((name) => entryOf(ALPINE_ALIASES, name) ?? name);
		const world = this.world().filter((name) => !gone.includes(name));
		const groups = this.groups();
		for (const name of gone) groups.delete(name);
		const needed = world.flatMap((name) => groups.get(name) ?? [name]);
		const kept = new Set(withDependencies(ALPINE_PACKAGES, needed, () => false, false).map(({ name }) => name));
		const before = this.installed();
		const removed = before.filter(({ name }) => !kept.has(name)).reverse();
		for (const [i, { name, version }] of removed.entries()) {
			yield* this.print(`(${i + 1}/${removed.length}) Purging ${name} (${version})\n`);
			removePrograms(machine, name);
		}
		if (removed.length > 0) yield* this.print('Executing busybox-1.37.0-r18.trigger\n');
		this.write(
			before.filter(({ name }) => kept.has(name)),
			groups
		);
		this.writeWorld(world);
		yield* this.print(this.total());
		return 0;
	}

	private installed(): Package[] {
		const { files } = this.sys.machine;
		const names = files.exists(INSTALLED) ? [...files.read(INSTALLED).matchAll(/^P:(.*)$/gm)] : [];
		return names.flatMap(([, name]) => ALPINE_PACKAGES.get(name!) ?? []);
	}

	/** Returns the members of each package group that was created with `--virtual`. */
	private groups(): Map<string, readonly string[]> {
		const { files } = this.sys.machine;
		const found = files.exists(INSTALLED) ? files.read(INSTALLED).matchAll(/^P:(.*)\nV:0\nD:(.*)$/gm) : [];
		return new Map([...found].map(([, name, members]) => [name!, members!.split(' ')]));
	}

	private write(packages: readonly Package[], groups: ReadonlyMap<string, readonly string[]>): void {
		const { files } = this.sys.machine;
		files.mkdir('/lib/apk/db', { parents: true });
		const entries = packages.map(({ name, version }) => `P:${name}\nV:${version}\n\n`);
		const virtual = [...groups].map(([name, members]) => `P:${name}\nV:0\nD:${members.join(' ')}\n\n`);
		files.write(INSTALLED, [...entries, ...virtual].join(''));
	}

	/** Returns the explicitly installed packages, which apk lists in /etc/apk/world. */
	private world(): string[] {
		const { files } = this.sys.machine;
		return files.exists(WORLD) ? files.read(WORLD).split('\n').filter(Boolean) : [];
	}

	private writeWorld(names: readonly string[]): void {
		const { files } = this.sys.machine;
		files.mkdir('/etc/apk', { parents: true });
		files.write(
			WORLD,
			[...new Set(names)]
				.sort()
				.map((name) => `${name}\n`)
				.join('')
		);
	}

	private total(): string {
		const installed = this.installed();
		const kb = installed.reduce((sum, { installedKb }) => sum + installedKb, BASE.kb);
		return `OK: ${Math.round(kb / 1024)} MiB in ${BASE.count + installed.length} packages\n`;
	}
}
