import type { FalsePart } from '../explain/false-parts.ts';
import type { Place } from './difference.ts';

const PLACEMENT = 'image deploy.mode deploy.replicas deploy.placement deploy.resources.reservations';
const UPDATE = 'image pushed deploy.update_config deploy.rollback_config healthcheck';
const FIREWALL = 'ufw iptables blocked';
/** The settings behind the fields and functions that aren't named after one. */
const BEHIND = new Map(
	Object.entries({
		'desired running on pending failed converged runningFor tasksOf': PLACEMENT,
		'update outdated mostDown fewest updated replaced rolledBack digest': UPDATE,
		'parallelism delay order onFailure monitor': 'deploy.update_config',
		'targets publish serves': 'ports',
		'firewall closed exposed': FIREWALL,
		'up powered state member': 'power docker connection swarm',
		connected: 'networks',
		mounts: 'volumes',
		env: 'environment',
		args: 'command',
		reserved: 'deploy.resources.reservations',
		limit: 'deploy.resources.limits',
		'restart maxAttempts': 'deploy.restart_policy',
		'spread maxPerNode': 'deploy.placement',
		'grace stopSignal': 'stop_grace_period stop_signal',
		'logDriver logOptions': 'logging',
		manager: 'role'
	}).flatMap(([names, settings]) => names.split(' ').map((name) => [name, settings.split(' ')] as const))
);
/** The settings that can keep a machine from running tasks. */
const OUTAGES = ['power', 'docker', 'connection', 'swarm', 'availability'];

/**
 * The points by which entries are ranked. A false part may `read` a place, be `blocked` by it as by a drained node, or
 * only have `named` its object. A place that the learner has changed in this step gets `ownChange` on top.
 */
export const RELEVANCE = { read: 8, blocked: 6, named: 4, ownChange: 3 };

export function relevanceOf(part: FalsePart, { kind, name, path }: Place): number {
	const { read, blocked, named } = RELEVANCE;
	const isCall = part.type === 'call';
	const [root, owner, field = ''] = isCall ? [part.name, undefined, part.name] : part.path;
	const names = isCall ? part.args : [owner ?? part.want?.value];
	const behind = BEHIND.get(field) ?? [];
	if (kind === 'node' || kind === 'machine') {
		// A machine that's missing from the swarm has an empty path.
		const isOutage = OUTAGES.includes(path[0] ?? 'swarm');
		if (root === 'swarm') return path[0] === 'role' || (isOutage && path[0] !== 'availability') ? read : 0;
		const needsAll = root === 'allReady' || root === 'answers' || (root === 'nodes' && owner === undefined);
		if (isOutage && (needsAll || behind.includes('deploy.placement'))) return blocked;
	}
	if (kind === 'swarm') return root === 'swarm' && owner === path[0] ? read : 0;
	if (root === 'files' && !isCall) {
		if (kind !== 'file' || String(names[0]).replace(/^[^:/]+:/, '') !== name) return 0;
		const isInData = field === 'data' && part.path.slice(3).every((key, i) => (path[i] ?? key) === key);
		return isInData || path.length === 0 || path[0] === field ? read : named;
	}
	const isInFile = kind === 'file' && path[0] === 'services';
	if (!names.some((one) => (isInFile ? isOfService(String(one), path[1]!) : one === name))) return 0;
	const keys = path.slice(isInFile ? 2 : 0);
	const isBehind = behind.some((setting) => `${keys.join('.')}.`.startsWith(`${setting}.`));
	return keys.length === 0 || isBehind || keys.includes(field) ? read : named;
}

/** Returns true if a service, or another object of a stack, may come from an entry of a stack file. */
export const isOfService = (service: string, entry: string): boolean => service.endsWith(`_${entry}`);
