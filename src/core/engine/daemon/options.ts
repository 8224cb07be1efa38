import type { EraId } from '../../era/era.ts';
import { isInEra, type VersionRange } from '../../era/rows.ts';

/**
 * Options with a separate daemon.json key, such as `--label` and `labels`. Each line has the flag, the key and the Go
 * type. Like dockerd, we accept the flag's name as a key but ignore it. Source: `dockerd --help` (20.10.24) and moby
 * daemon/config/config.go.
 */
const NAMED_OPTIONS = `
add-runtime runtimes map
allow-nondistributable-artifacts allow-nondistributable-artifacts []string
authorization-plugin authorization-plugins []string
default-address-pool default-address-pools pools
default-ulimit default-ulimits map
dns-opt dns-opts []string
exec-opt exec-opts []string
host hosts []string
insecure-registry insecure-registries []string
label labels []string
log-opt log-opts map[string]string
node-generic-resource node-generic-resources []string
registry-mirror registry-mirrors []string
storage-opt storage-opts []string
`;

const PLAIN_OPTIONS = `
api-cors-header string, bip string, bridge string, cgroup-parent string, containerd string, containerd-namespace string,
containerd-plugin-namespace string, cpu-rt-period int64, cpu-rt-runtime int64, cri-containerd bool, data-root string,
debug bool, default-cgroupns-mode string, default-gateway ip, default-gateway-v6 ip, default-ipc-mode string,
default-runtime string, default-shm-size bytes, dns []string, dns-search []string, exec-root string, experimental bool,
fixed-cidr string, fixed-cidr-v6 string, group string, host-gateway-ip ip, icc bool, init bool, init-path string, ip ip,
ip-forward bool, ip-masq bool, ip6tables bool, iptables bool, ipv6 bool, live-restore bool, log-driver string,
log-level string, max-concurrent-downloads int, max-concurrent-uploads int, max-download-attempts int,
metrics-addr string, mtu int, network-control-plane-mtu int, no-new-privileges bool, oom-score-adjust int,
pidfile string, raw-logs bool, rootless bool, seccomp-profile string, selinux-enabled bool, shutdown-timeout int,
storage-driver string, swarm-default-advertise-addr string, tls bool, tlscacert string, tlscert string, tlskey string,
tlsverify bool, userland-proxy bool, userland-proxy-path string, userns-remap string
`;

/**
 * Options added after Docker 20.10. Source: dockerd's flags and `skipValidateOptions` in moby v28.2.2 and
 * docker-v29.5.2.
 */
const NEWER_OPTIONS: readonly (VersionRange & { keys: string })[] = [
	{
		since: '28.2',
		keys: `allow-direct-routing bool, bip6 string, cdi-spec-dirs []string, default-network-opts map,
			host-gateway-ips []string, http-proxy string, https-proxy string, ip-forward-no-drop bool, log-format string,
			no-proxy string`
	},
	{ since: '29', keys: 'firewall-backend string, min-api-version string, nri-opts map' }
];

/** Valid daemon.json keys that have no corresponding flag. */
const WITHOUT_FLAG = ['features', 'builder', 'deprecated-key-path'];

/** Keys whose value is a map, which must not be flattened into separate options. */
const FLAT_OPTIONS = [
	'cluster-store-opts',
	'log-opts',
	'runtimes',
	'default-ulimits',
	'features',
	'builder',
	'default-network-opts',
	'nri-opts'
];

const named = NAMED_OPTIONS.trim()
	.split('\n')
	.map((line) => line.split(' ') as [string, string, string]);
const pairsOf = (text: string): [string, string][] =>
	text
		.trim()
		.split(/,\s+/)
		.map((pair) => pair.split(' ') as [string, string]);
const datesOfKey = new Map(NEWER_OPTIONS.flatMap((row) => pairsOf(row.keys).map(([key]) => [key, row] as const)));

/** The Go type of each daemon.json key. */
export const OPTION_TYPES: ReadonlyMap<string, string> = new Map([
	...[PLAIN_OPTIONS, ...NEWER_OPTIONS.map(({ keys }) => keys)].flatMap(pairsOf),
	...named.map(([, key, type]) => [key, type] as const)
]);

/** Maps a dockerd flag to its daemon.json key. */
export const KEY_OF_FLAG: ReadonlyMap<string, string> = new Map(named.map(([flag, key]) => [flag, key]));

export const isFlat = (key: string): boolean => FLAT_OPTIONS.includes(key);

export const isOption = (key: string, era: EraId): boolean =>
	(OPTION_TYPES.has(key) && isInEra(era, datesOfKey.get(key) ?? {})) ||
	KEY_OF_FLAG.has(key) ||
	WITHOUT_FLAG.includes(key);
