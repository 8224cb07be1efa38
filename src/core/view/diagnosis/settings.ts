// Finds the settings that explain why a service is failing. Diagrams show them next to the service, under their stack
// file keys.
import type { ResourceAmount, ServiceSettings, ServiceSummary, TaskSummary } from '../../trace-events.ts';
import type { ClusterView } from '../cluster.ts';
import type { StoreView } from '../reducers/stores.ts';
import { isEnded, isWanted } from '../task-states.ts';

export interface Setting {
	key: string;
	/** The formatted value, or '' if it isn't set. */
	value: string;
}

export const settingText = ({ key, value }: Setting): string => `${key}: ${value}`;

const amount = ({ cpus, memory }: ResourceAmount): string =>
	[cpus && `cpus ${cpus}`, memory && `memory ${Math.round(memory)}M`].filter(Boolean).join(', ');

export const SETTINGS = {
	constraints: ({ constraints }) => constraints.join(', '),
	max_replicas_per_node: ({ maxPerNode }) => String(maxPerNode || ''),
	reservations: ({ reserved }) => amount(reserved),
	limits: ({ limit }) => amount(limit),
	healthcheck: ({ healthcheck }) => healthcheck,
	restart_policy: ({ restart, maxAttempts }) =>
		`condition ${restart}${maxAttempts ? `, max_attempts ${maxAttempts}` : ''}`,
	order: ({ order }) => order,
	failure_action: ({ onFailure }) => onFailure,
	stop_grace_period: ({ grace }) => `${grace}s`,
	secrets: ({ secrets }) => secrets.join(', '),
	configs: ({ configs }) => configs.join(', '),
	volumes: ({ mounts }) => mounts.map(({ source, target }) => (source ? `${source}:${target}` : target)).join(', ')
} satisfies Record<string, (settings: ServiceSettings) => string>;

export type SettingKey = keyof typeof SETTINGS;

/** Maps Docker's error messages to the setting that causes them. */
const ERRORS: [RegExp, SettingKey][] = [
	[/scheduling constraints/, 'constraints'],
	[/max replicas per node/, 'max_replicas_per_node'],
	[/insufficient resources/, 'reservations'],
	[/unhealthy container/, 'healthcheck'],
	[/exit \(137\)$/, 'limits'],
	[/mount/, 'volumes']
];

/**
 * Returns the settings that prevent a service's tasks from running. Empty if all tasks are running or the settings are
 * unknown.
 * @param tasks all of the service's tasks, oldest first
 */
export function blockingSettings(service: ServiceSummary, tasks: readonly TaskSummary[], view: ClusterView): Setting[] {
	const settings = service.settings?.value;
	if (!settings) return [];
	const waiting = tasks.filter((task) => isWanted(task) && task.state !== 'running' && task.state !== 'complete');
	const replaced = new Set(waiting.map(({ replaces }) => replaces));
	const newest = new Map(tasks.map((task) => [task.slot || task.nodeId, task]));
	const abandoned = [...newest.values()].filter(
		({ state, desired }) => ['complete', 'failed', 'rejected'].includes(state) && desired === 'shutdown'
	);
	// Ignore failures of earlier spec versions, which had different settings.
	const failed = [...abandoned, ...tasks.filter(({ id }) => replaced.has(id))].filter(
		({ specVersion }) => specVersion === service.specVersion
	);
	// Also check the container's health, because a task has no error if it exits cleanly after being stopped as
	// unhealthy.
	const errorOf = ({ err, nodeId, containerId }: TaskSummary): string =>
		containerId &&
		view.seenBy === '' &&
		view.machines.get(view.machineOfNode(nodeId))?.containers.get(containerId)?.health === 'unhealthy'
			? 'unhealthy container'
			: err;
	const errors = [
		...new Set([...waiting, ...failed.filter(({ state }) => state !== 'shutdown' && isEnded(state))].map(errorOf))
	];
	const has = (pattern: RegExp): boolean => errors.some((error) => pattern.test(error));
	const keys = ERRORS.flatMap(([pattern, key]) => (has(pattern) ? key : []));
	if (service.updateState === 'updating' && settings.order === 'start-first' && has(/max replicas|insufficient|in use/))
		keys.push('order');
	if (abandoned.length > 0 && !service.mode.endsWith('-job') && (settings.restart !== 'any' || settings.maxAttempts))
		keys.push('restart_policy');
	const empty = has(/exit \(\d\d?\)$/) ? Object.keys(settings.env).filter((name) => settings.env[name] === '') : [];
	return [
		...keys.map((key) => ({ key, value: SETTINGS[key](settings) })).filter(({ value }) => value !== ''),
		...empty.map((key) => ({ key, value: '""' }))
	];
}

/** A network that has run out of addresses, with the number of addresses used by services, tasks and nodes. */
export interface FullNetwork {
	name: string;
	subnet: string;
	services: number;
	tasks: number;
	nodes: number;
}

/** Returns the first of a service's networks that has no free address, if any. */
export function fullNetworkOf({ networks = [] }: ServiceSummary, store: StoreView): FullNetwork | undefined {
	for (const { id, name, subnet, ingress } of networks.flatMap((one) => store.networks.get(one.id) ?? [])) {
		const services = [...store.services.values()].filter((one) => one.networks?.some((on) => on.id === id && on.vip));
		const tasks = [...store.tasks.values()].filter(
			(one) => !isEnded(one.state) && one.networks?.some((on) => on.id === id && on.address)
		);
		const nodes = ingress ? store.nodes.size : new Set(tasks.flatMap(({ nodeId }) => nodeId || [])).size;
		// Three addresses are reserved: the network address, the gateway and the broadcast address.
		if (services.length + tasks.length + nodes >= 2 ** (32 - Number(subnet.split('/')[1])) - 3)
			return { name, subnet, services: services.length, tasks: tasks.length, nodes };
	}
	return undefined;
}
