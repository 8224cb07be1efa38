// The moments that the stories of new tasks, updates and lost nodes have in common.
import type { ClusterView, SeenEvent } from '../cluster.ts';
import { taskName } from '../text/names.ts';
import type { Consequences } from './consequences.ts';
import { decisionMoment } from './decision.ts';
import { latest, unique, type EventOf, type Moment } from './story.ts';

export type TaskEvent = EventOf<'task.state'>;

export const nameOf = ({ task, service }: TaskEvent): string => taskName(task, service);
export const idOf = ({ task }: TaskEvent): string => task.id;

export const isRunning = (created: TaskEvent, view: ClusterView): boolean =>
	view.bestStore()?.tasks.get(created.task.id)?.state === 'running';

/** Returns the event with which a task reached one of `states`. */
export const reached = (found: Consequences, id: string, ...states: string[]): TaskEvent | undefined =>
	found.ofTask(id).find(({ task, was }) => was !== task.state && states.includes(task.state));

/** Returns the moment of the command or fault itself. */
export function actionMoment(found: Consequences): Moment {
	const { action: event, effect } = found;
	if (event.type !== 'command')
		return { at: effect, diagram: 'replicas', statement: { is: 'event', event }, ...struckBy(found) };
	const typed = { at: event, machines: [event.where] } satisfies Partial<Moment>;
	const leader = (found.of('service.change')[0] ?? found.of('node.spec')[0])?.where;
	const isForwarded = found
		.of('net.send')
		.some(({ kind, from, to }) => kind === 'C' && from === event.where && to === leader);
	if (!leader || !isForwarded)
		return { ...typed, diagram: 'replicas', statement: { is: 'event', event }, tag: 'command' };
	return {
		...typed,
		diagram: 'raft',
		statement: { is: 'forwarded', event, leader },
		arrows: [{ kind: 'command', from: event.where, to: leader }]
	};
}

/** Returns the machines or the task that a fault has hit. */
function struckBy(found: Consequences): Partial<Moment> {
	const { effect } = found;
	if (effect.type === 'net.link') return { machines: [effect.a, effect.b] };
	if ('where' in effect) return { machines: [effect.where] };
	const killed = found.of('container').find(({ state, taskId }) => state === 'exited' && taskId !== '');
	return killed ? { at: killed, tasks: [killed.taskId], tag: 'killed' } : {};
}

/** Returns the moment in which a task reaches a state on its node. */
export function stateMoment(event: TaskEvent): Moment {
	const machines = event.node === '' ? [] : [event.node];
	return { at: event, diagram: 'replicas', statement: { is: 'event', event }, tasks: [idOf(event)], machines };
}

/** Returns the moment in which the managers store a change to a service or node. */
export function storedMoment(change: EventOf<'service.change' | 'node.spec'>, found: Consequences): Moment {
	const leader = change.where;
	const appends = found.of('raft.append').filter(({ seq }) => seq < change.seq);
	const index = appends.findLast(({ where }) => where === leader)?.entries.at(-1)?.index;
	const copies = appends.filter(({ where, entries }) => where !== leader && entries.some((one) => one.index === index));
	const followers = unique(copies.map(({ where }) => where)).sort();
	return {
		at: change,
		diagram: followers.length > 0 ? 'raft' : 'replicas',
		statement: { is: 'stored', event: change, leader, followers },
		services: change.type === 'service.change' ? [change.service.id] : [],
		machines: unique([leader, ...(change.type === 'node.spec' ? [change.node.hostname] : [])]),
		...(followers.length === 0 && { tag: 'stored' }),
		arrows: followers.map((to) => ({ kind: 'entry', from: leader, to }))
	};
}

/**
 * Returns the moments of one task after the tasks of `batch` were created: it's assigned, its node pulls the image, and
 * it runs or fails.
 */
export function startMoments(found: Consequences, batch: readonly TaskEvent[], followed: TaskEvent): Moment[] {
	const id = idOf(followed);
	const assign = found.of('scheduler.assign').find(({ taskId }) => taskId === id);
	// Only tasks that exist before the followed one is assigned, so that the moments stay in order.
	const made = batch.filter(({ seq }) => seq < (assign?.seq ?? Infinity));
	const isReplacement = made.every(({ task }) => task.replaces !== '');
	const moments: Moment[] = [
		{
			at: made.at(-1)!,
			diagram: 'replicas',
			statement: { is: 'created', tasks: made.map(nameOf), isReplacement },
			tasks: made.map(idOf),
			services: unique(made.map(({ task }) => task.serviceId)),
			tag: 'new'
		}
	];
	const assigned = reached(found, id, 'assigned');
	const wait = found.of('scheduler.wait').findLast(({ taskId }) => taskId === id);
	if (!assign || !assigned)
		return wait ? [...moments, decisionMoment(wait, id, latest<SeenEvent>([wait, found.ofTask(id).at(-1)!]))] : moments;

	moments.push(decisionMoment(assign, id));
	const end = reached(found, id, 'running', 'failed', 'rejected', 'complete');
	const pull = found
		.of('image')
		.find(
			({ where, state, image, seq }) =>
				where === assign.node &&
				state === 'pulled' &&
				seq > assigned.seq &&
				seq < (end?.seq ?? Infinity) &&
				isSameImage(image, followed.task.image)
		);
	if (pull) {
		const statement = { is: 'pulled', event: pull, task: nameOf(followed) } as const;
		moments.push({ at: pull, diagram: 'replicas', statement, tasks: [id], machines: [pull.where], tag: 'pulled' });
	}
	if (end?.task.state !== 'running') return end ? [...moments, stateMoment(end)] : moments;

	const others = batch.filter(
		(one) => one !== followed && (reached(found, idOf(one), 'running')?.seq ?? Infinity) < end.seq
	);
	const statement = { is: 'running', event: end, others: others.length } as const;
	moments.push({ ...stateMoment(end), statement, tasks: [id, ...others.map(idOf)] });
	const failure = reached(found, id, 'failed', 'complete');
	return failure ? [...moments, stateMoment(failure)] : moments;
}

/** Returns the task of `batch` that was the last to start running, or else the first one. */
export function lastToRun(found: Consequences, batch: readonly TaskEvent[]): TaskEvent {
	const seqOf = (created: TaskEvent): number => reached(found, idOf(created), 'running')?.seq ?? 0;
	return batch.reduce((last, one) => (seqOf(one) > seqOf(last) ? one : last));
}

const isSameImage = (a: string, b: string): boolean => a.split('@')[0] === b.split('@')[0];

/** Leaves out the moments that matter least, the download first, until at most `count` remain. */
export function trimmed(moments: readonly Moment[], count: number): Moment[] {
	const kept = [...moments];
	for (const isMinor of [
		({ tag }: Moment) => tag === 'pulled',
		({ statement }: Moment) => statement.is === 'stored' || statement.is === 'silent',
		({ statement }: Moment) => statement.is === 'created'
	]) {
		const at = kept.findIndex(isMinor);
		if (kept.length > count && at >= 0) kept.splice(at, 1);
	}
	return kept;
}
