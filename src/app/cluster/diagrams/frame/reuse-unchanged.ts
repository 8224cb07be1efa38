import type { NodeColumn, ReplicasViewModel, TaskMark } from '../../../../core/view/replicas/replicas.ts';

/**
 * Returns a copy of `view` that reuses the objects of `before` for unchanged tasks and columns. Svelte compares objects
 * by identity, so only the changed tasks are rendered again.
 */
export function reuseUnchanged(before: ReplicasViewModel | undefined, view: ReplicasViewModel): ReplicasViewModel {
	if (!before) return view;
	const tasks = new Map<string, TaskMark>();
	for (const column of before.columns) for (const task of column.tasks) tasks.set(task.id, task);
	for (const task of before.waiting) tasks.set(task.id, task);
	const reuseTasks = (marks: TaskMark[]): TaskMark[] => marks.map((mark) => reuseIfEqual(tasks.get(mark.id), mark));
	const columns = new Map(before.columns.map((column) => [column.key, column]));
	return {
		...view,
		columns: view.columns.map((column) => reuseColumn(columns.get(column.key), column, reuseTasks(column.tasks))),
		waiting: reuseTasks(view.waiting)
	};
}

function reuseColumn(before: NodeColumn | undefined, column: NodeColumn, tasks: TaskMark[]): NodeColumn {
	const mark = reuseIfEqual(before?.mark, column.mark);
	const isSame =
		before?.mark === mark &&
		before.tasks.length === tasks.length &&
		before.history.length === column.history.length &&
		isEqual(before.volumes, column.volumes) &&
		tasks.every((task, i) => task === before.tasks[i]);
	return isSame ? before : { ...column, mark, tasks };
}

/** Returns `before` if it's deeply equal to `after`, and otherwise `after`. */
export function reuseIfEqual<T extends object>(before: T | undefined, after: T): T {
	return before && isEqual(before, after) ? before : after;
}

function isEqual(a: unknown, b: unknown): boolean {
	if (Object.is(a, b)) return true;
	if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
	const [one, other] = [a as Record<string, unknown>, b as Record<string, unknown>];
	const keys = Object.keys(one);
	return keys.length === Object.keys(other).length && keys.every((key) => isEqual(one[key], other[key]));
}
