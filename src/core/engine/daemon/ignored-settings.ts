import type { Era } from '../../era/era.ts';
import { KEY_OF_FLAG } from './options.ts';

/** Keys of daemon.json that `config.ts` reads. */
const SUPPORTED = `debug default-address-pools hosts insecure-registries labels live-restore log-driver log-opts min-api-version
node-generic-resources`;

/** Keys of daemon.json whose effect a learner couldn't observe, so they need no warning. */
const INVISIBLE = `allow-nondistributable-artifacts builder deprecated-key-path exec-root log-format log-level
max-concurrent-downloads max-concurrent-uploads max-download-attempts oom-score-adjust pidfile raw-logs`;

const QUIET = new Set(`${SUPPORTED} ${INVISIBLE}`.split(/\s+/));

/** Returns the values that match the simulated daemon's fixed behaviour, and so need no warning. */
function simulatedValues({ storage, capabilities }: Era): ReadonlyMap<string, unknown> {
	return new Map<string, unknown>([
		...['icc', 'ip-forward', 'ip-masq', 'iptables', 'userland-proxy', 'features.buildkit'].map(
			(key) => [key, true] as const
		),
		...['experimental', 'init', 'ipv6', 'selinux-enabled', 'tls', 'tlsverify'].map((key) => [key, false] as const),
		['data-root', '/var/lib/docker'],
		['default-runtime', 'runc'],
		['features.containerd-snapshotter', capabilities.containerdStore],
		['firewall-backend', 'iptables'],
		['mtu', 1500],
		['storage-driver', storage.driver]
	]);
}

/** Returns the keys in a daemon.json whose effect we don't simulate. */
export function ignoredSettings(file: Readonly<Record<string, unknown>>, era: Era): string[] {
	const usual = simulatedValues(era);
	const { features, ...others } = file;
	const ofFeatures = Object.entries(features ?? {}).map(([key, value]): [string, unknown] => [
		`features.${key}`,
		value
	]);
	// Skip flag names used as keys (`label` instead of `labels`), because a real daemon ignores them too.
	return [...Object.entries(others), ...ofFeatures]
		.filter(([key, value]) => !QUIET.has(key) && !KEY_OF_FLAG.has(key) && !isEmpty(value) && value !== usual.get(key))
		.map(([key]) => key);
}

function isEmpty(value: unknown): boolean {
	return value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0);
}
