import type { Era } from '../../era/era.ts';
import { packageTable, type Package } from '../../programs/packages/package-table.ts';
import type { Release } from './sources.ts';

/**
 * Debian's Docker packages, plus the prerequisites that installation guides list. Source: Debian 12's package lists.
 */
export const DEBIAN_DOCKER = packageTable(`
apt-transport-https|2.6.2|all|25604|35|0||
containerd|1.6.20~ds1-1+deb12u3|amd64|25903404|98393|0|runc|
docker-compose|1.29.2-3|all|122800|525|0||
docker.io|20.10.24+dfsg1-1+deb12u1+b6|amd64|36256664|147576|0|containerd runc tini|
gnupg|2.2.40-1.1+deb12u2|all|846132|886|0||
gnupg2|2.2.40-1.1+deb12u2|all|445840|454|0||
gnupg-agent|2.2.40-1.1+deb12u2|all|445764|449|0||
gpg|2.2.40-1.1+deb12u2|amd64|949888|1582|0||
iptables|1.8.9-2|amd64|360192|2408|0||
iptables-persistent|1.0.20|all|9000|47|0|netfilter-persistent|
lsb-release|12.0-1|all|6416|17|0||
netfilter-persistent|1.0.20|all|7384|40|0||
runc|1.1.5+ds1-1+deb12u1|amd64|2709960|8633|0||
software-properties-common|0.99.30-4.1~deb12u1|all|62100|450|0||
tini|0.19.0-1+b3|amd64|267204|731|0||
ufw|0.36.2-1|all|167940|857|0||
vim|2:9.0.1378-2+deb12u2|amd64|1567756|3650|0||
`);

/** Packages that installation guides tell users to remove. apt recognizes these names, but they are never installed. */
export const NEVER_INSTALLED = packageTable('docker\ndocker-doc\npodman-docker');

/** Pairs of package groups that conflict with each other. */
const CONFLICTS: readonly (readonly [string[], string[]])[] = [
	[['docker-ce', 'docker-ce-cli'], ['docker.io']],
	[['ufw'], ['iptables-persistent', 'netfilter-persistent']],
	[['containerd.io'], ['containerd', 'runc']]
];

export function conflictsOf(name: string): string[] {
	return CONFLICTS.flatMap(([one, other]) => (one.includes(name) ? other : other.includes(name) ? one : []));
}

/** Returns the packages of one Docker version in Docker's repository. Sizes are approximate. */
export function dockerPackages({ engine, components }: Era, { id, version, codename }: Release): Package[] {
	const revision = `-1~${id}.${version}~${codename}`;
	const containerd = components.containerd.version.replace(/^v/, '');
	const table = packageTable(`
containerd.io|${containerd}${containerd.startsWith('1.') ? '-1' : revision}|amd64|30500000|121000|0||
docker-buildx-plugin|0.24.0${revision}|amd64|15700000|73000|0||
docker-ce|5:${engine.version}${revision}|amd64|19600000|88000|0|containerd.io docker-ce-cli|docker-ce-rootless-extras
docker-ce-cli|5:${engine.version}${revision}|amd64|16400000|45000|0||docker-buildx-plugin docker-compose-plugin
docker-ce-rootless-extras|5:${engine.version}${revision}|amd64|6480000|16000|0||
docker-compose-plugin|5.5.1${revision}|amd64|14200000|74000|0||
`);
	const origin = `https://download.docker.com/linux/${id} ${codename}/stable`;
	return [...table.values()].map((entry) => ({ ...entry, origin }));
}
