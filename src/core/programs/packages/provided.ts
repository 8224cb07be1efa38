import { byteLength } from '../../sim/utf8.ts';
import { installedProgram } from '../../sim/fs/installed-program.ts';
import type { Process } from '../../sim/process.ts';
import type { MachineApi, Sys } from '../../sim/sys.ts';
import { entryOf } from '../../sim/table.ts';
import type { Package } from './package-table.ts';

/**
 * The simulated programs that each Debian, Alpine or Red Hat package provides. Packages without an entry install no
 * programs.
 */
const PROGRAMS: Readonly<Record<string, readonly string[]>> = {
	'apache2-utils': ['htpasswd'],
	bash: ['bash'],
	'bind-tools': ['dig', 'host', 'nslookup'],
	'bind-utils': ['dig', 'host', 'nslookup'],
	'bind9-dnsutils': ['dig', 'nslookup'],
	'bind9-host': ['host'],
	'busybox-extras': ['httpd', 'telnet'],
	bsdextrautils: ['column', 'hexdump'],
	'ca-certificates': ['update-ca-certificates'],
	curl: ['curl'],
	dnsutils: ['dig', 'nslookup'],
	'docker-cli': ['docker'],
	gettext: ['envsubst'],
	'gettext-base': ['envsubst'],
	'gettext-envsubst': ['envsubst'],
	'httpd-tools': ['htpasswd'],
	'inetutils-telnet': ['telnet'],
	iproute: ['ip', 'ss'],
	iproute2: ['ip', 'ss'],
	iputils: ['ping'],
	'iputils-ping': ['ping'],
	jq: ['jq'],
	less: ['less'],
	nano: ['nano'],
	'net-tools': ['netstat'],
	'netcat-openbsd': ['nc'],
	'nfs-common': ['showmount'],
	'nfs-kernel-server': ['exportfs'],
	'nfs-utils': ['exportfs', 'showmount'],
	'nmap-ncat': ['nc'],
	'openssh-client': ['scp', 'ssh'],
	'openssh-client-default': ['scp', 'ssh'],
	'openssh-clients': ['scp', 'ssh'],
	openssl: ['openssl'],
	procps: ['ps', 'pkill', 'watch', 'free', 'top', 'uptime'],
	'procps-ng': ['ps', 'pkill', 'watch', 'free', 'top', 'uptime'],
	'redis-tools': ['redis-cli'],
	sudo: ['sudo'],
	tcpdump: ['tcpdump'],
	telnet: ['telnet'],
	wget: ['wget'],
	xxd: ['xxd']
};

const INSTALL_DIRECTORY = '/usr/bin';

export function programsOf(name: string): readonly string[] {
	return entryOf(PROGRAMS, name) ?? [];
}

/** Returns true if all of a package's programs are preinstalled on the machine. */
export function isBuiltIn(machine: MachineApi, name: string): boolean {
	const programs = programsOf(name);
	return (
		programs.length > 0 &&
		programs.every((each) => machine.program(each) && !machine.files.exists(`${INSTALL_DIRECTORY}/${each}`))
	);
}

/**
 * Writes the packages' programs to /usr/bin. The first program's file accounts for the installed size of all the
 * packages.
 */
export function unpack({ files }: MachineApi, packages: readonly Package[]): void {
	let bytes = 1000 * packages.reduce((sum, { installedKb }) => sum + installedKb, 0);
	for (const program of packages.flatMap(({ name }) => programsOf(name))) {
		files.mkdir(INSTALL_DIRECTORY, { parents: true });
		const content = installedProgram(program, bytes);
		files.write(`${INSTALL_DIRECTORY}/${program}`, content, 0o755);
		bytes = byteLength(content);
	}
}

export function removePrograms({ files }: MachineApi, name: string): void {
	for (const program of programsOf(name))
		if (files.exists(`${INSTALL_DIRECTORY}/${program}`)) files.unlink(`${INSTALL_DIRECTORY}/${program}`);
}

/**
 * Reports packages as not simulated, because we can't tell whether they really exist. `docker build` searches its
 * output for this message.
 */
export function* refusePackages({ stderr }: Sys, names: readonly string[]): Process<void> {
	yield* stderr.write(names.map((name) => `swarmlab does not simulate the package ${name}\n`).join(''));
}

/** Returns the strerror(3) text that explains why packages can't be installed, or undefined if they can. */
export function lockError({ files, user }: MachineApi): string | undefined {
	if (files.mountOf('/').isReadOnly) return 'Read-only file system';
	return (user?.uid ?? 0) === 0 ? undefined : 'Permission denied';
}

/**
 * Returns the dry-run option on the command line, if any. Callers reject it, because ignoring it would really install
 * the packages.
 */
export function dryRunOption({ argv }: Sys): string | undefined {
	return argv.find((word) => /^(-s|--(simulate|dry-run|just-print|download-only|downloadonly|print-uris))$/.test(word));
}
