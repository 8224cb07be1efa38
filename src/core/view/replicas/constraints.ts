// What decides where tasks can go, for the nodes on which it currently matters: labels and reservations.
import type { NodeSummary, ResourceAmount, ServiceSummary, TaskSummary } from '../../trace-events.ts';
import { isEnded } from '../task-states.ts';

/** One resource of a node, with the share that each service has reserved. */
export interface Reservations {
	resource: keyof ResourceAmount;
	total: number;
	/** `order` is the service's index, which determines its colour and pattern. */
	parts: { service: string; order: number; amount: number }[];
}

/** Reservations matter once they take this share of a node. */
const NOTICEABLE_SHARE = 0.1;

/**
 * Returns a function that gives those of a node's labels that a service's constraints or preferences name.
 * @param also the keys of further labels to include
 */
export function usedLabels(
	services: readonly ServiceSummary[],
	also: ReadonlySet<string>
): (node: NodeSummary) => string[] {
	const rules = services.flatMap(({ settings }) =>
		settings ? [...settings.value.constraints, ...settings.value.spread] : []
	);
	const keys = new Set(rules.map((rule) => /^node\.labels\.([^=!]+)/i.exec(rule)?.[1]));
	return ({ labels }) =>
		Object.entries(labels?.value ?? {}).flatMap(([key, value]) =>
			keys.has(key) || also.has(key) ? `${key}=${value}` : []
		);
}

/**
 * Returns each node's reservations of the scarcer resource, by node ID. The result is empty while the reservations are
 * too small to keep a task from a node.
 */
export function reservationsByNode(
	nodes: readonly NodeSummary[],
	services: readonly ServiceSummary[],
	tasks: readonly TaskSummary[]
): Map<string, Reservations> {
	const byNode = Map.groupBy(
		tasks.filter(({ reserved, state }) => reserved && !isEnded(state)),
		({ nodeId, state }) => (state === 'pending' ? '' : nodeId)
	);
	if (byNode.size === 0) return new Map();
	const known = nodes.filter(({ resources }) => resources?.value.memory);
	const sum = (resource: keyof ResourceAmount, own: readonly TaskSummary[] = []): number =>
		own.reduce((total, { reserved }) => total + reserved!.value[resource], 0);
	const waiting = byNode.get('')?.slice(0, 1);
	const fullest = (resource: keyof ResourceAmount): number =>
		Math.max(
			0,
			...known.map(
				({ id, resources }) => (sum(resource, byNode.get(id)) + sum(resource, waiting)) / resources!.value[resource]
			)
		);
	const resource = fullest('cpus') > fullest('memory') ? 'cpus' : 'memory';
	if (fullest(resource) < NOTICEABLE_SHARE) return new Map();
	const byId = new Map(services.map((service) => [service.id, service]));
	return new Map(
		known.map(({ id, resources }) => {
			const parts = (byNode.get(id) ?? [])
				.map(({ serviceId, reserved }) => ({
					service: byId.get(serviceId)?.name ?? '',
					order: byId.get(serviceId)?.order ?? 5,
					amount: reserved!.value[resource]
				}))
				.filter(({ amount }) => amount > 0)
				.sort((a, b) => a.order - b.order);
			return [id, { resource, total: resources!.value[resource], parts }];
		})
	);
}
