import type { KeyPath } from './key-path.ts';
import { isMap, type Yaml, type YamlMap } from './yaml/read.ts';

/** Compose options that `stack deploy` ignores with a warning. Source: docker/cli cli/compose/types. */
export const UNSUPPORTED = [
	'build',
	'cgroupns_mode',
	'cgroup_parent',
	'devices',
	'domainname',
	'external_links',
	'ipc',
	'links',
	'mac_address',
	'network_mode',
	'pid',
	'privileged',
	'restart',
	'security_opt',
	'shm_size',
	'userns_mode'
];
export const DEPRECATED: Record<string, string> = {
	container_name: 'Setting the container name is not supported.',
	expose: "Exposing ports is unnecessary - services on the same network can access each other's containers on any port."
};
/** Options that pass validation but are then silently ignored. Source: docker/cli cli/compose/convert. */
const SILENT = ['depends_on', 'tmpfs'];
const SILENT_IN_NETWORKS = ['ipv4_address', 'ipv6_address'];

const IGNORED = [...UNSUPPORTED, ...Object.keys(DEPRECATED), ...SILENT];

/** Returns true if Swarm ignores the key at this path. */
export function isIgnored(place: KeyPath): boolean {
	const [top, , key = '', , option = ''] = place;
	if (top !== 'services') return false;
	if (place.length === 3) return IGNORED.includes(key);
	return place.length === 5 && key === 'networks' && SILENT_IN_NETWORKS.includes(option);
}

export interface IgnoredKey {
	place: KeyPath;
	/** True if `docker stack deploy` prints no warning about the key. */
	isSilent: boolean;
	/**
	 * True if the key takes effect despite Docker's warning. This happens for `restart: on-failure` if there's no
	 * `restart_policy`.
	 */
	isUsed: boolean;
}

/** Returns the keys in a file that Swarm ignores. */
export function ignoredKeys(file: YamlMap): IgnoredKey[] {
	return entriesOf(file['services']).flatMap(([name, service]) => {
		const options = new Map(entriesOf(service));
		const inNetworks = entriesOf(options.get('networks')).flatMap(([network, settings]) =>
			entriesOf(settings).map(([key]) => ['networks', network, key])
		);
		const restart = options.get('restart');
		const hasPolicy = entriesOf(options.get('deploy')).some(([key]) => key === 'restart_policy');
		const isRestartUsed = typeof restart === 'string' && restart.startsWith('on-failure') && !hasPolicy;
		return [...[...options.keys()].map((key) => [key]), ...inNetworks]
			.map((keys) => ['services', name, ...keys])
			.filter(isIgnored)
			.map((place) => ({
				place,
				isSilent: [...SILENT, ...SILENT_IN_NETWORKS].includes(place.at(-1)!),
				isUsed: place[2] === 'restart' && isRestartUsed
			}));
	});
}

const entriesOf = (value: Yaml | undefined): [string, Yaml][] => (isMap(value) ? Object.entries(value) : []);
