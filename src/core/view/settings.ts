// Which of a service's settings explain its trouble. Diagrams show them at the service, with their keys in a stack file.
import type { ResourceAmount, ServiceSettings, ServiceSummary, TaskSummary } from '../trace-events.ts';
import type { ClusterView } from './cluster.ts';
import type { StoreView } from './fold/stores.ts';
import { isEnded, isWanted } from './task-states.ts';

export interface Setting {
	key: string;
	/** '' if it isn't set. */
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

/** Docker's errors, and the setting that each of them is about. */
const ERRORS: [RegExp, SettingKey][] = [
	[/scheduling constraints/, 'constraints'],
	[/max replicas per node/, 'max_replicas_per_node'],
	[/insufficient resources/, 'reservations'],
	[/unhealthy container/, 'healthcheck'],
	[/exit \(137\)$/, 'limits'],
	[/mount/, 'volumes']
];

/**
 * The settings that keep tasks from running. There are none while all tasks are running, or if the settings aren't known.
 * @param tasks all of the service's, oldest first
 */
export function decidingSettings(service: ServiceSummary, tasks: readonly TaskSummary[], view: ClusterView): Setting[] {
	const settings = service.settings?.value;
	if (!settings) return [];
	const waiting = tasks.filter((task) => isWanted(task) && task.state !== 'running' && task.state !== 'complete');
	const replaced = new Set(waiting.map(({ replaces }) => replaces));
	const newest = new Map(tasks.map((task) => [task.slot || task.nodeId, task]));
	const abandoned = [...newest.values()].filter(
		({ state, desired }) => ['complete', 'failed', 'rejected'].includes(state) && desired === 'shutdown'
	);
	// An error of an earlier version says nothing about today's settings.
	const failed = [...abandoned, ...tasks.filter(({ id }) => replaced.has(id))].filter(
		({ specVersion }) => specVersion === service.specVersion
	);
	// A program that exits cleanly when it's stopped for being unhealthy leaves no error.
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

/** A network without a free address, and how many of them services, tasks and nodes have. */
export interface FullNetwork {
	name: string;
	subnet: string;
	services: number;
	tasks: number;
	nodes: number;
}

/** The first of a service's networks that has no address left for another task. */
export function fullNetworkOf({ networks = [] }: ServiceSummary, store: StoreView): FullNetwork | undefined {
	for (const { id, name, subnet, ingress } of networks.flatMap((one) => store.networks.get(one.id) ?? [])) {
		const services = [...store.services.values()].filter((one) => one.networks?.some((on) => on.id === id && on.vip));
		const tasks = [...store.tasks.values()].filter(
			(one) => !isEnded(one.state) && one.networks?.some((on) => on.id === id && on.address)
		);
		const nodes = ingress ? store.nodes.size : new Set(tasks.flatMap(({ nodeId }) => nodeId || [])).size;
		// The network itself, its gateway and broadcasts take three addresses.
		if (services.length + tasks.length + nodes >= 2 ** (32 - Number(subnet.split('/')[1])) - 3)
			return { name, subnet, services: services.length, tasks: tasks.length, nodes };
	}
	return undefined;
}
