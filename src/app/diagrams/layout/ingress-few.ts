import type { IngressRow, IngressViewModel, Turn } from '../../../core/view/ingress.ts';
import type { TaskMark } from '../../../core/view/replicas.ts';

/**
 * What the Ingress diagram leaves out in large clusters. Every node and every task works like its neighbours, so it's enough
 * to show some of them, and always the ones that the request in view goes through.
 */

/** Rows of the large picture are higher than those of the small one. */
const ROWS = { most: 12, few: 6, fewSmall: 8 };
const TASKS = { most: 12, few: 8 };

/** Some of many nodes, in their order. */
export function fewRows({ rows, flight }: Pick<IngressViewModel, 'rows' | 'flight'>, isSmall = false): IngressRow[] {
	const few = isSmall ? ROWS.fewSmall : ROWS.few;
	if (rows.length <= ROWS.most) return rows;
	const kept = new Set(rows.filter(({ machine }) => machine === flight?.to || machine === flight?.node));
	for (const row of rows) if (kept.size < few) kept.add(row);
	return rows.filter((row) => kept.has(row));
}

/** Some of many tasks in a rotation, from the one before the request's on. */
export function fewInTurn(tasks: Turn['tasks']): Turn['tasks'] {
	if (tasks.length <= TASKS.most) return tasks;
	const here = tasks.findIndex((task) => task.here || task.next);
	const from = here - 1 + tasks.length;
	return Array.from({ length: TASKS.few }, (_, i) => tasks[(from + i) % tasks.length]!);
}

/** Some of many tasks that answer requests: those with the most answers, in their order. */
export function fewAnswers(answers: IngressViewModel['answers']): IngressViewModel['answers'] {
	if (answers.length <= TASKS.most) return answers;
	const kept = new Set([...answers].sort((a, b) => b.count - a.count).slice(0, TASKS.few));
	return answers.filter((answer) => kept.has(answer));
}

/**
 * The tasks to draw in a node's row, the one that a request went to among them, and how many others there are.
 * @param most so many fit side by side
 */
export function fewTasks(
	tasks: readonly TaskMark[],
	chosen: string | undefined,
	most: number
): { shown: TaskMark[]; more: number } {
	if (tasks.length <= most) return { shown: [...tasks], more: 0 };
	const shown = tasks.slice(0, Math.max(1, most - 1));
	const target = tasks.find(({ id }) => id === chosen);
	if (target && !shown.includes(target)) shown[shown.length - 1] = target;
	return { shown, more: tasks.length - shown.length };
}
