import { matchExact, matchLabels } from '../../api/filters.ts';
import { ApiError } from '../../api/error.ts';
import type { Filters } from '../../api/wire/filters.ts';
import { nameOf, type Config, type Secret, type Service, type SwarmNode, type Task } from '../../swarm/objects.ts';
import { serviceMode } from '../../swarm/manager/trace/summarise.ts';
import { TASK_STATES } from '../../swarm/task-state.ts';
import { nameOrHostname, taskName } from './lookup.ts';

/** The filter keys that each list endpoint accepts. Source: moby daemon/cluster/filters.go. */
export const ACCEPTED_FILTERS = {
	nodes: ['name', 'id', 'label', 'role', 'membership', 'node.label'],
	services: ['name', 'id', 'label', 'mode', 'runtime'],
	tasks: ['name', 'id', 'label', 'service', 'node', 'desired-state', '_up-to-date', 'runtime'],
	secrets: ['names', 'name', 'id', 'label'],
	configs: ['name', 'id', 'label']
} as const;

function isPrefixed(value: string, prefixes: readonly string[] | undefined): boolean {
	return !prefixes || prefixes.length === 0 || prefixes.some((prefix) => value.startsWith(prefix));
}

/**
 * True if the labels match the filter. In SwarmKit, 'key=' matches any value, like 'key'. If a key is repeated, Docker
 * keeps a random one of its values, and we keep the last. Source: swarmkit controlapi/common.go, filterMatchLabels.
 */
function hasLabels(filters: Filters, key: string, labels: Readonly<Record<string, string>> = {}): boolean {
	const terms = filters[key];
	if (!terms) return true;
	const byName = new Map(terms.map((term) => [term.split('=')[0], term.replace(/^([^=]*)=$/, '$1')]));
	return matchLabels({ [key]: [...byName.values()] }, key, labels);
}

export function nodeFilter(filters: Filters): (node: SwarmNode) => boolean {
	const roles = (filters['role'] ?? []).filter(Boolean).map((role) => {
		const word = role.toUpperCase();
		// Docker 20.10 responds to an invalid role with status 500 rather than 400.
		if (word !== 'WORKER' && word !== 'MANAGER') throw new ApiError('system', `Invalid role filter: '${role}'`);
		return word;
	});
	const memberships = (filters['membership'] ?? []).filter(Boolean).map((membership) => {
		const word = membership.toUpperCase();
		if (word !== 'ACCEPTED' && word !== 'PENDING')
			throw new ApiError('system', `Invalid membership filter: '${membership}'`);
		return word;
	});
	return (node) =>
		isPrefixed(node.id, filters['id']) &&
		isPrefixed(nameOrHostname('node', node), filters['name']) &&
		hasLabels(filters, 'label', node.description?.engine.labels) &&
		hasLabels(filters, 'node.label', node.spec.annotations.labels) &&
		(roles.length === 0 || roles.includes(node.role)) &&
		(memberships.length === 0 || memberships.includes(node.spec.membership));
}

export function serviceFilter(filters: Filters): (service: Service) => boolean {
	return (service) =>
		isPrefixed(service.id, filters['id']) &&
		isPrefixed(service.spec.annotations.name, filters['name']) &&
		hasLabels(filters, 'label', service.spec.annotations.labels) &&
		matchExact(filters, 'mode', serviceMode(service)) &&
		matchExact(filters, 'runtime', 'container');
}

/** Returns a predicate for task filters. The caller must first resolve `service` and `node` to full IDs. */
export function taskFilter(filters: Filters): (task: Task) => boolean {
	const desired = (filters['desired-state'] ?? []).filter(Boolean).map((state) => {
		const word = state.toUpperCase();
		if (!Object.hasOwn(TASK_STATES, word)) throw new ApiError('system', `Invalid desired-state filter: '${state}'`);
		return word;
	});
	return (task) =>
		isPrefixed(task.id, filters['id']) &&
		isPrefixed(taskName(task), filters['name']) &&
		hasLabels(filters, 'label', task.serviceAnnotations.labels) &&
		matchExact(filters, 'service', task.serviceId ?? '') &&
		matchExact(filters, 'node', task.nodeId ?? '') &&
		(desired.length === 0 || desired.includes(task.desiredState)) &&
		matchExact(filters, 'runtime', task.spec.attachment ? 'attachment' : 'container') &&
		// Hide network attachment tasks unless there is a `runtime` filter.
		(filters['runtime'] !== undefined || task.spec.attachment === undefined);
}

/**
 * Returns a predicate for secrets or configs. Unlike in other lists, `id`, `name` and `names` are alternatives, and names
 * ignore case. Source: swarmkit controlapi/secret.go, ListSecrets.
 */
export function fileFilter(filters: Filters, kind: 'secret' | 'config'): (object: Secret | Config) => boolean {
	const { id: ids = [], name: prefixes = [], names = [] } = filters;
	return (object) => {
		const name = nameOf(kind, object).toLowerCase();
		const isSelected =
			ids.length + prefixes.length + names.length === 0 ||
			ids.some((id) => object.id.startsWith(id)) ||
			prefixes.some((prefix) => name.startsWith(prefix.toLowerCase())) ||
			names.some((whole) => name === whole.toLowerCase());
		return isSelected && hasLabels(filters, 'label', object.spec.annotations.labels);
	};
}
