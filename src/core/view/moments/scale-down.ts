// The story of a service that is scaled down.
import type { ClusterView, SeenEvent } from '../cluster.ts';
import { conditionOf } from '../machine-mark.ts';
import { isWanted } from '../task-states.ts';
import { taskName } from '../text/names.ts';
import { serviceDetail } from '../text/trace-texts.ts';
import type { Consequences } from './consequences.ts';
import { latest, unique, type Moment, type Statement, type Story } from './story.ts';
import { actionMoment, reached, storedMoment } from './task-moments.ts';

/** Returns the story of the surplus tasks: those of the service that `news` is about, if it's one of several. */
export function scaleDownStory(found: Consequences, view: ClusterView, news: SeenEvent): Story | undefined {
	const changes = found.of('service.change').filter(({ detail }) => {
		const { replicas } = serviceDetail(detail);
		return replicas !== undefined && replicas.to < replicas.from;
	});
	const change =
		changes.find(({ service }) => news.type === 'task.state' && service.id === news.task.serviceId) ?? changes.at(-1);
	const store = view.bestStore();
	if (!change || store?.services.get(change.service.id)?.replicas !== change.service.replicas) return undefined;

	const { id: serviceId, name: service, replicas } = change.service;
	const dismissals = [
		...found
			.of('task.state')
			.filter(({ task, wasDesired }) => !isWanted(task) && wasDesired !== 'none' && isWanted({ desired: wasDesired })),
		// Older versions delete a surplus task without stopping it first.
		...found.of('task.gone').filter(({ task }) => isWanted(task))
	].filter(({ task, seq }) => task.serviceId === serviceId && seq > change.seq);
	const surplus = dismissals.toSorted((a, b) => a.task.slot - b.task.slot);
	if (surplus.length === 0) return undefined;

	const ids = surplus.map(({ task }) => task.id);
	const tasks = surplus.map(({ task }) => taskName(task, service));
	const shown = { diagram: 'replicas', services: [serviceId] } satisfies Partial<Moment>;
	const moments: Moment[] = [
		actionMoment(found),
		storedMoment(change, found),
		{ ...shown, at: change, statement: { is: 'surplus', service, tasks, replicas }, tasks: ids, tag: 'surplus' }
	];
	const endOf = (id: string): SeenEvent | undefined =>
		found.of('task.gone').find(({ task }) => task.id === id) ?? reached(found, id, 'shutdown', 'complete', 'failed');
	const ends = ids.flatMap((id) => endOf(id) ?? []);
	const isInReach = (node: string): boolean =>
		conditionOf(view, node) === 'up' &&
		view.partition.every((side) => side.includes(node) === side.includes(change.where));
	const told = surplus.filter(({ task, node }) => node !== '' && task.state === 'running' && isInReach(node));
	const nodes = unique(told.map(({ node }) => node)).sort();
	if (told.length > 0)
		moments.push({
			// A deleted task has left the picture, so show it just before.
			at: told.some(({ type }) => type === 'task.gone') ? change : latest(told),
			diagram: 'replicas',
			statement: { is: 'dismissed', nodes, count: told.length },
			machines: nodes,
			tasks: told.map(({ task }) => task.id),
			arrows: nodes.map((to) => ({
				kind: 'stop',
				from: change.where,
				to,
				tasks: told.flatMap(({ node, task }) => (node === to ? taskName(task, service) : []))
			}))
		});
	const isDone = ends.length === ids.length;
	const result: Statement = { is: 'scaled down', service, count: ids.length, replicas, isDone };
	if (isDone) {
		const at = latest([...ends, ...surplus]);
		const kept = [...store.tasks.values()].filter(
			(task) => task.serviceId === serviceId && isWanted(task) && task.createdAt < change.t
		);
		moments.push({ ...shown, at, statement: result, tasks: kept.map(({ id }) => id) });
	}
	return { kind: 'scale down', result, moments };
}
