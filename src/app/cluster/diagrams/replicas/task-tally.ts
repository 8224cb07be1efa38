import type { NodeColumn, ReplicasViewModel, TaskMark } from '../../../../core/view/replicas/replicas.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';

/** An entry in the grid's legend, which counts the tasks in one state. */
export interface Tally {
	key: string;
	/** A sample task in this state, used to draw the legend's icon. */
	task: TaskMark;
	count: number;
}

/**
 * Order of the states in the legend, from healthy to failed. The order is fixed so that entries don't move when the
 * counts change.
 */
const ORDER: readonly string[] = [
	'running',
	'starting',
	'ready',
	'preparing',
	'accepted',
	'assigned',
	'pending',
	'new',
	'missing',
	'stopping',
	'complete',
	'failed',
	'rejected',
	'lost',
	'orphaned'
];

export function tallyTasks({ columns, waiting }: Pick<ReplicasViewModel, 'columns' | 'waiting'>): Tally[] {
	const tallies = new Map<string, Tally>();
	for (const task of [...columns.flatMap(({ tasks }) => tasks), ...waiting]) {
		const key = tallyKey(task);
		const tally = tallies.get(key);
		if (tally) tally.count++;
		else tallies.set(key, { key, task, count: 1 });
	}
	const rank = ({ key }: Tally): number => ORDER.indexOf(key.replace(/ .*/, ''));
	return [...tallies.values()].sort((a, b) => rank(a) - rank(b) || (a.key < b.key ? -1 : 1));
}

/** Returns the key of a task's legend entry. Tasks with the same key look alike, except for their service's colour. */
export function tallyKey({ state, stopping, version, health }: TaskMark): string {
	return `${stopping ? 'stopping' : state}${version && ` ${version}`}${health && ` ${health}`}`;
}

/**
 * Describes a node for tooltips and screen readers, including its task count, first three volumes and plain containers.
 */
export function nodeLabel({ mark, tasks, containers, volumes }: NodeColumn, texts: ClusterTexts): string {
	const node = `${texts.machine.label(mark)}${texts.comma}${texts.replicas.tasks(tasks.length)}`;
	const more = volumes.slice(0, 3).map(texts.volumes.label);
	if (containers.length > 0)
		more.push(
			texts.replicas.containerSentence(
				mark.machine,
				containers.map(({ name }) => name)
			)
		);
	return more.length === 0 ? node : [node + texts.stop, ...more].join(texts.space);
}
