import type { NodeColumn, ReplicasViewModel, TaskMark } from '../../../../core/view/replicas.ts';
import type { Words } from '../../../../languages/en/cluster.ts';

/** How many tasks are in a state: a part of the grid's legend. */
export interface Tally {
	key: string;
	/** One of them, to be drawn. */
	task: TaskMark;
	count: number;
}

/** From what's as it should be to what isn't. It doesn't depend on the numbers, so nothing in the legend jumps about. */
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

/** Tasks with the same key look the same, apart from their service. */
export function tallyKey({ state, stopping, version, health }: TaskMark): string {
	return `${stopping ? 'stopping' : state}${version && ` ${version}`}${health && ` ${health}`}`;
}

/** A node of the grid in words, with the number of its tasks and its first volumes. */
export function nodeLabel({ mark, tasks, containers, volumes }: NodeColumn, words: Words): string {
	const node = `${words.machine.label(mark)}${words.comma}${words.replicas.tasks(tasks.length)}`;
	const more = volumes.slice(0, 3).map(words.volumes.label);
	if (containers.length > 0)
		more.push(
			words.replicas.containerSentence(
				mark.machine,
				containers.map(({ name }) => name)
			)
		);
	return more.length === 0 ? node : [node + words.stop, ...more].join(words.space);
}
