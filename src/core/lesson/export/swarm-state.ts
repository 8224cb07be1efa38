import type { ClusterView } from '../../view/cluster.ts';
import { isWanted } from '../../view/task-states.ts';
import { outcomeOf, type Outcome } from '../../world/outcome.ts';

/** The parts of a swarm's state that an exported script can wait for. */
export interface SwarmState extends Outcome {
	/** The virtual time, in ms, of each node's last state change, by hostname. */
	since: Record<string, number>;
	/** The space-separated task IDs of each service, by service name. */
	tasks: Record<string, string>;
	/** The image of each service, by service name. A service is omitted while its tasks have different images. */
	images: Record<string, string>;
	/** The state of each service's last update, or an empty string if it was never updated. */
	updates: Record<string, string>;
	/** True if the swarm has a leader. Undefined if there is no swarm. */
	hasLeader: boolean | undefined;
	/** Machines on which Docker is running. */
	docker: string[];
}

export function swarmStateOf(view: ClusterView): SwarmState {
	const store = view.bestStore();
	const services = [...(store?.services.values() ?? [])];
	const wanted = [...(store?.tasks.values() ?? [])].filter(isWanted);
	const tasksOf = (id: string): typeof wanted => wanted.filter(({ serviceId }) => serviceId === id);
	return {
		...outcomeOf(view),
		since: Object.fromEntries(
			[...(store?.nodes.values() ?? [])].map(({ id, hostname }) => [hostname || id, view.nodeStateAt.get(id) ?? 0])
		),
		tasks: Object.fromEntries(
			services.map(({ id, name }) => [
				name,
				tasksOf(id)
					.map((task) => task.id)
					.sort()
					.join(' ')
			])
		),
		images: Object.fromEntries(
			services
				.filter(({ id, image }) => tasksOf(id).every((task) => task.image === image))
				.map(({ name, image }) => [name, image.replace(/@.*/, '')])
		),
		updates: Object.fromEntries(services.map(({ name, updateState }) => [name, updateState])),
		hasLeader: store ? view.leader() !== undefined : undefined,
		docker: [...view.machines.values()]
			.filter(({ power, paused, daemon }) => power === 'on' && !paused && daemon === 'up')
			.map(({ name }) => name)
	};
}

/** A condition that the exported script waits for before it runs the next command. */
export type Condition = (
	| { type: 'docker'; machine: string }
	| { type: 'leader'; is: boolean }
	| { type: 'node'; node: string; role: string; state: 'ready' | 'down'; availability: string }
	| { type: 'service'; service: string; tasks: string; image: string }
	| { type: 'update'; service: string; state: string }
) & {
	/** True if the condition also held before the change, so a check made too early could pass on stale state. */
	isAgain?: boolean;
};

/** Update states that don't change without user action. */
const SETTLED = new Set(['completed', 'paused', 'rollback_completed', 'rollback_paused']);

/**
 * Returns the conditions for the changes between two states. Changes that were still in progress are omitted, because
 * the user didn't wait for them either.
 */
export function conditionsBetween(before: SwarmState, after: SwarmState): Condition[] {
	const conditions: Condition[] = after.docker
		.filter((machine) => !before.docker.includes(machine))
		.map((machine) => ({ type: 'docker', machine }));
	if (after.hasLeader !== undefined && after.hasLeader !== (before.hasLeader ?? false))
		conditions.push({ type: 'leader', is: after.hasLeader });
	// Nodes and services can't be queried without a leader.
	if (!after.hasLeader) return conditions;
	for (const [node, text] of Object.entries(after.nodes)) {
		const [role = '', state, availability = ''] = text.split(' ');
		const isAgain = text === before.nodes[node];
		if (isAgain && after.since[node] === before.since[node]) continue;
		if (state === 'ready' || state === 'down')
			conditions.push({ type: 'node', node, role, state, availability, isAgain });
	}
	for (const [service, replicas] of Object.entries(after.services)) {
		const update = after.updates[service] ?? '';
		if (update !== before.updates[service] && SETTLED.has(update))
			conditions.push({ type: 'update', service, state: update });
		const image = after.images[service];
		const [running = '', wanted] = replicas.split('/');
		const isSame = after.tasks[service] === before.tasks[service] && replicas === before.services[service];
		if (isSame || running !== wanted || image === undefined) continue;
		const isAgain = replicas === before.services[service] && image === before.images[service];
		conditions.push({ type: 'service', service, tasks: running, image, isAgain });
	}
	return conditions;
}
