// The stories that end with new tasks: a command's way to a running task, a lost node, and an update.
import type { ClusterView, SeenEvent } from '../cluster.ts';
import { isWanted } from '../task-states.ts';
import { serviceDetail } from '../text/trace-texts.ts';
import type { Consequences } from './consequences.ts';
import { MAX_MOMENTS, unique, type Moment, type Statement, type Story } from './story.ts';
import {
	actionMoment,
	idOf,
	isRunning,
	lastToRun,
	nameOf,
	reached,
	startMoments,
	stateMoment,
	storedMoment,
	trimmed,
	type TaskEvent
} from './task-moments.ts';

/** Returns the ID of the task that an event is about, if any. */
const taskIdOf = (event: SeenEvent): string | undefined =>
	event.type === 'task.state' ? event.task.id : 'taskId' in event ? event.taskId : undefined;

/** Returns the new tasks that don't merely retry another new task. */
function firstAttempts(found: Consequences): TaskEvent[] {
	const { created } = found;
	const ids = new Set(created.map(idOf));
	return created.filter(({ task }) => !ids.has(task.replaces));
}

/** Returns the story of how the task that `news` is about, or else the last new task, came to run. */
export function taskStory(found: Consequences, view: ClusterView, news: SeenEvent): Story | undefined {
	const first = firstAttempts(found);
	const meant = found.created.find(({ task }) => task.id === taskIdOf(news));
	if (first.length === 0) return undefined;
	const isRetry = meant !== undefined && !first.includes(meant);
	const isDone = !isRetry && first.every((one) => isRunning(one, view));
	const batch = isRetry ? [meant] : first;
	const followed = meant && !isDone ? meant : lastToRun(found, batch);

	const moments = [actionMoment(found)];
	const ended = reached(found, followed.task.replaces, 'failed', 'rejected', 'complete');
	const change =
		found
			.of('service.change')
			.findLast(({ service, seq }) => service.id === followed.task.serviceId && seq < followed.seq) ??
		found.of('node.spec').findLast(({ seq }) => seq < followed.seq);
	if (ended && ended.seq < batch[0]!.seq) moments.push(stateMoment(ended));
	else if (change) moments.push(storedMoment(change, found));
	moments.push(...startMoments(found, batch, followed));

	const services = unique(batch.map(({ service }) => service));
	const running = reached(found, idOf(followed), 'running');
	const result: Statement | undefined =
		batch.length > 1
			? { is: 'started', service: services.length === 1 ? services[0] : undefined, count: batch.length }
			: running && { is: 'event', event: running };
	return { kind: 'task', result: isDone ? result : undefined, moments: trimmed(moments, MAX_MOMENTS) };
}

/** Returns the story of nodes that stopped sending heartbeats and are still Down, and of their tasks' replacements. */
export function lostNodeStory(found: Consequences, view: ClusterView): Story | undefined {
	const known = view.bestStore()?.nodes;
	const downs = found
		.of('node.state')
		.filter(
			({ node, gone, was }) =>
				node.state === 'down' && was !== 'down' && !gone && node.message.startsWith('heartbeat failure')
		)
		.filter(({ node, t }) => known?.get(node.id)?.state === 'down' && view.nodeStateAt.get(node.id) === t);
	const [down] = downs;
	if (!down) return undefined;

	const leader = down.where;
	const lost = downs.map(({ node }) => node.hostname);
	const batch = firstAttempts(found).filter(({ seq, task }) => seq > down.seq && task.replaces !== '');
	const followed = batch.length > 0 ? lastToRun(found, batch) : undefined;
	// Nodes time out one after the other. Show those that were Down when the followed task was created.
	const marked = downs.filter(({ seq }) => seq < (followed?.seq ?? Infinity));
	const nodes = marked.map(({ node }) => node.hostname);
	const moments: Moment[] = [
		// A partition has no machine of its own, so those that it cuts off stand out.
		{ machines: nodes, ...actionMoment(found) },
		{
			at: { t: down.t - 1, seq: down.seq - 1 },
			diagram: 'replicas',
			statement: { is: 'silent', nodes },
			machines: nodes,
			arrows: nodes.map((from) => ({ kind: 'no heartbeat', from, to: leader }))
		},
		{
			at: marked.at(-1)!,
			diagram: 'replicas',
			statement: { is: 'down', nodes, afterMs: marked.at(-1)!.t - found.action.t },
			machines: nodes,
			tag: 'down'
		},
		...(followed ? startMoments(found, batch, followed) : [])
	];
	const isDone = batch.length > 0 && batch.every((one) => isRunning(one, view));
	const result: Statement = isDone
		? { is: 'moved', nodes: lost, count: batch.length }
		: { is: 'event', event: downs.at(-1)! };
	return { kind: 'lost node', result, moments: trimmed(moments, MAX_MOMENTS) };
}

/** Returns the moment in which a task of an update runs or fails. */
function endMoment(event: TaskEvent): Moment {
	const shown = stateMoment(event);
	if (event.task.state !== 'running') return shown;
	return { ...shown, statement: { is: 'replaced', task: nameOf(event), node: event.node }, tag: 'new' };
}

/** Returns the story of a rolling update or rollback: of the service that `news` is about, if it's one of several. */
export function updateStory(found: Consequences, view: ClusterView, news: SeenEvent): Story | undefined {
	const first = firstAttempts(found);
	const updates = found
		.of('service.change')
		.filter(({ what }) => what === 'updated' || what === 'rolled back')
		.filter(({ service, seq }) =>
			first.some((one) => one.task.serviceId === service.id && one.seq > seq && one.task.replaces !== '')
		);
	const meant = news.type === 'task.state' ? news.task.serviceId : undefined;
	const change = updates.find(({ service }) => service.id === meant) ?? (meant === undefined ? updates[0] : undefined);
	if (!change) return undefined;

	const { id: serviceId, name: service } = change.service;
	const setback =
		found.of('service.pause').find((pause) => pause.service === service) ??
		found
			.of('service.change')
			.find((one) => one.service.id === serviceId && one.what === 'rolled back' && one.seq > change.seq);
	const replacements = first.filter(
		({ task, seq }) =>
			task.serviceId === serviceId && task.replaces !== '' && seq > change.seq && seq < (setback?.seq ?? Infinity)
	);
	if (replacements.length === 0) return undefined;
	const ends = replacements
		.flatMap((one) => reached(found, idOf(one), 'running', 'failed', 'rejected') ?? [])
		.sort((a, b) => a.seq - b.seq);
	const [firstEnd] = ends;
	const isEarly = ({ seq }: TaskEvent): boolean => seq < (firstEnd?.seq ?? Infinity);
	const batch = replacements.filter(isEarly);

	const tasks = [...(view.bestStore()?.tasks.values() ?? [])].filter((task) => task.serviceId === serviceId);
	const waiting = tasks.filter((task) => task.createdAt < change.t && isWanted(task));
	const replaced = new Set(replacements.map(({ task }) => task.replaces));
	const total = replaced.size + waiting.filter(({ id }) => !replaced.has(id)).length;
	// With `stop-first`, the old task is told to stop in the transaction that creates its replacement.
	const isStartFirst = !found
		.ofTask(batch[0]!.task.replaces)
		.some(({ task, t }) => !isWanted(task) && t === batch[0]!.t);
	const moments: Moment[] = [
		actionMoment(found),
		storedMoment(change, found),
		{
			at: batch.at(-1)!,
			diagram: 'replicas',
			statement: { is: 'replacing', tasks: batch.map(nameOf), kept: setback ? 0 : total - batch.length, isStartFirst },
			tasks: batch.map(({ task }) => task.replaces),
			tag: 'old'
		}
	];

	if (setback) {
		const failure = replacements
			.flatMap((one) => reached(found, idOf(one), 'failed', 'rejected') ?? [])
			.find(({ seq }) => seq < setback.seq);
		if (firstEnd?.task.state === 'running' && firstEnd.seq < (failure ?? setback).seq)
			moments.push(endMoment(firstEnd));
		if (failure) moments.push(endMoment(failure));
		moments.push({
			at: setback,
			diagram: 'replicas',
			statement: { is: 'event', event: setback },
			services: [serviceId]
		});
		return { kind: 'update', result: undefined, moments };
	}
	const isOver = waiting.length === 0 || view.bestStore()?.services.get(serviceId)?.updateState === 'completed';
	const last = isOver && replacements.every((one) => isRunning(one, view)) ? ends.at(-1) : undefined;
	if (firstEnd && firstEnd !== last) moments.push(endMoment(firstEnd));
	const next = replacements.find((one) => !isEarly(one));
	if (next) {
		const statement: Statement = { is: 'next', task: nameOf(next) };
		moments.push({ at: next, diagram: 'replicas', statement, tasks: [next.task.replaces], tag: 'old' });
	}
	if (!last) return { kind: 'update', result: undefined, moments };
	const image = serviceDetail(change.detail).image || undefined;
	const isRollback = change.what === 'rolled back';
	const result: Statement = { is: 'updated', service, count: replacements.length, image, isRollback };
	moments.push({
		at: last,
		diagram: 'replicas',
		statement: result,
		tasks: replacements.map(idOf),
		services: [serviceId]
	});
	return { kind: 'update', result, moments };
}
