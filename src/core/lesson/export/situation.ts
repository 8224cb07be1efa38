import type { ClusterView } from '../../view/cluster.ts';
import { isWanted } from '../../view/task-states.ts';
import { outcomeOf, type Outcome } from '../../world/outcome.ts';

/** What a script can wait for on a real swarm. */
export interface Situation extends Outcome {
	/** Host name → virtual milliseconds at which the node got its state. */
	since: Record<string, number>;
	/** Name of the service → IDs of its tasks. */
	tasks: Record<string, string>;
	/** Name of the service → the image that all its tasks have; left out while they have different ones. */
	images: Record<string, string>;
	/** Name of the service → state of its last update, '' for none. */
	updates: Record<string, string>;
	/** The swarm can elect a leader; undefined if there's no swarm. */
	hasLeader: boolean | undefined;
	/** Machines on which Docker is running. */
	docker: string[];
}

export function situationOf(view: ClusterView): Situation {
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

/** Something that has to be true before the next command can do what it did in the simulation. */
export type Condition = (
	| { type: 'docker'; machine: string }
	| { type: 'leader'; is: boolean }
	| { type: 'node'; node: string; role: string; state: 'ready' | 'down'; availability: string }
	| { type: 'service'; service: string; tasks: string; image: string }
	| { type: 'update'; service: string; state: string }
) & {
	/** It was also true before. For a moment, a swarm doesn't notice that it no longer is. */
	isAgain?: boolean;
};

/** States in which an update stays. */
const SETTLED = new Set(['completed', 'paused', 'rollback_completed', 'rollback_paused']);

/** What has changed and has settled. What was still changing isn't worth waiting for: nobody waited for it. */
export function conditionsBetween(before: Situation, after: Situation): Condition[] {
	const conditions: Condition[] = after.docker
		.filter((machine) => !before.docker.includes(machine))
		.map((machine) => ({ type: 'docker', machine }));
	if (after.hasLeader !== undefined && after.hasLeader !== (before.hasLeader ?? false))
		conditions.push({ type: 'leader', is: after.hasLeader });
	// Without a leader, no manager can say more.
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
