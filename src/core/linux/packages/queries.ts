import { Failure } from '../../programs/common/options.ts';
import { setStatus } from '../../programs/packages/dpkg-status.ts';
import type { Package } from '../../programs/packages/package-table.ts';
import { refusePackages } from '../../programs/packages/provided.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { matches } from '../../shell/expansion/pattern.ts';
import type { Catalog } from './catalog.ts';

const FAILED = 100;
const SHORT_LIST = "Swarmlab only lists Docker's packages and those that you've installed.";

const operands = ({ argv }: Sys): string[] => argv.slice(1).filter((word) => !word.startsWith('-'));
const indexOf = ({ origin = 'http://deb.debian.org/debian bookworm/main' }: Package): string =>
	`${origin} amd64 Packages`;
const isAmong = (patterns: readonly string[], name: string): boolean =>
	patterns.length === 0 || patterns.some((pattern) => matches(name, pattern));

/** Implements `apt-cache madison` and `apt-cache policy`. */
export function* aptCache(sys: Sys, catalog: Catalog): Process<number> {
	const [verb, ...names] = operands(sys);
	if ((verb !== 'madison' && verb !== 'policy') || names.length === 0)
		throw new Failure('swarmlab only simulates apt-cache madison PACKAGE and apt-cache policy PACKAGE', FAILED);
	for (const name of names) {
		const versions = catalog.versions(name);
		if (versions.length === 0 && !catalog.isForDocker(name)) yield* refusePackages(sys, [name]);
		else if (verb === 'policy') yield* sys.stdout.write(policy(name, catalog));
		else
			for (const entry of versions)
				yield* sys.stdout.write(`${name.padStart(10)} | ${entry.version.padStart(10)} | ${indexOf(entry)}\n`);
	}
	const { error } = catalog.preferences;
	if (error) yield* sys.stderr.write(`E: ${error}\n`);
	return error ? FAILED : 0;
}

function policy(name: string, catalog: Catalog): string {
	const installed = catalog.installed.get(name)?.version;
	const rows = catalog.ranked(name).map(({ version, entry, priority }) => {
		const archive = entry
			? `${String(catalog.preferences.archivePriority(entry)).padStart(11)} ${indexOf(entry)}\n`
			: '';
		const row = `${version} ${priority}\n${archive}`;
		return version === installed ? ` *** ${row}        100 /var/lib/dpkg/status\n` : `     ${row}`;
	});
	return `${name}:\n  Installed: ${installed ?? '(none)'}\n  Candidate: ${catalog.candidate(name)?.version ?? '(none)'}\n  Version table:\n${rows.join('')}`;
}

export function* aptList(sys: Sys, catalog: Catalog): Process<number> {
	const patterns = operands(sys).slice(1);
	const has = (option: RegExp): boolean => sys.argv.some((word) => option.test(word));
	const { installed } = catalog;
	const upgrades = catalog.upgrades().map(({ name }) => name);
	const isUpgrades = has(/^(-u|--upgrade?able)$/);
	const names = isUpgrades
		? upgrades
		: [...installed.keys(), ...(has(/^(-i|--installed)$/) || patterns.length === 0 ? [] : catalog.candidates().keys())];
	if (!isUpgrades && patterns.length === 0) sys.machine.sim.notes.show(SHORT_LIST);
	yield* sys.stdout.write(`Listing...${sys.terminal(1) ? ' Done' : ''}\n`);
	for (const name of [...new Set(names)].filter((each) => isAmong(patterns, each)).sort()) {
		const now = installed.get(name)?.version;
		const versions = catalog.versions(name);
		if (versions.length === 0) yield* sys.stdout.write(`${name}/now ${now} amd64 [installed,local]\n`);
		const next = catalog.candidate(name)?.version ?? now;
		const isUpgradable = upgrades.includes(name);
		for (const { version, origin, architecture } of versions) {
			const isShown = has(/^(-a|--all-versions)$/) || (has(/^(-i|--installed)$/) ? version === now : version === next);
			const mark =
				version === now
					? ` [installed${isUpgradable ? `,upgradable to: ${next}` : ''}]`
					: version === next && isUpgradable
						? ` [upgradable from: ${now}]`
						: '';
			const suite = `${origin ? catalog.release.codename : 'oldstable'}${version === now ? ',now' : ''}`;
			if (isShown)
				yield* sys.stdout.write(`${name}/${suite} ${version} ${architecture === 'all' ? 'all' : 'amd64'}${mark}\n`);
		}
	}
	return 0;
}

export function* aptMark(sys: Sys, { installed }: Catalog): Process<number> {
	const [verb, ...names] = operands(sys);
	if (verb === 'showhold') {
		for (const name of [...installed.keys()].sort())
			if (installed.get(name)!.isHeld) yield* sys.stdout.write(`${name}\n`);
		return 0;
	}
	if ((verb !== 'hold' && verb !== 'unhold') || names.length === 0 || names.some((name) => !installed.has(name)))
		throw new Failure('swarmlab only simulates hold, unhold and showhold, for installed packages', FAILED);
	const isHeld = verb === 'hold';
	for (const name of names) {
		const before = installed.get(name)!;
		setStatus(sys.machine.files, name, { ...before, isHeld });
		const change = isHeld ? `${name} set on hold` : `Canceled hold on ${name}`;
		yield* sys.stdout.write(
			`${before.isHeld === isHeld ? `${name} was already ${isHeld ? 'set' : 'not'} on hold` : change}.\n`
		);
	}
	return 0;
}

export function* dpkg(sys: Sys, { installed }: Catalog): Process<number> {
	const [, action = '', ...patterns] = sys.argv;
	if (action === '--print-architecture') {
		yield* sys.stdout.write(sys.machine.files.read('/proc/sys/kernel/arch').startsWith('arm') ? 'armhf\n' : 'amd64\n');
		return 0;
	}
	if (!/^(-l|--list|--get-selections)$/.test(action))
		throw new Failure('swarmlab only simulates -l, --get-selections and --print-architecture', 2);
	const isList = action !== '--get-selections';
	const names = [...installed.keys()].filter((name) => isAmong(patterns, name)).sort();
	const unmatched = patterns.filter((pattern) => !names.some((name) => matches(name, pattern)));
	if (patterns.length === 0 || (isList && unmatched.length > 0)) sys.machine.sim.notes.show(SHORT_LIST);
	const width = Math.max(14, ...names.map(({ length }) => length));
	if (isList && names.length > 0)
		yield* sys.stdout.write(`||/ ${'Name'.padEnd(width)} Version\n+++-${'='.repeat(width)}-============\n`);
	for (const name of names) {
		const { version, isHeld } = installed.get(name)!;
		const tabs = '\t'.repeat(Math.max(1, 6 - (name.length >> 3)));
		yield* sys.stdout.write(
			isList
				? `${isHeld ? 'h' : 'i'}i  ${name.padEnd(width)} ${version}\n`
				: `${name}${tabs}${isHeld ? 'hold' : 'install'}\n`
		);
	}
	for (const pattern of unmatched)
		yield* sys.stderr.write(`dpkg${isList ? '-query' : ''}: no packages found matching ${pattern}\n`);
	return isList && unmatched.length > 0 ? 1 : 0;
}
