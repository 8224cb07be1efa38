import type { ReplicasViewModel, TaskMark } from '../../../../core/view/replicas.ts';
import { placeInGrid, type TaskPlaces } from './node-grid.ts';

/** A task of the grid, with its place among the others of its node. */
export interface Cell {
	/** Key of its node's column; undefined while it waits for one. */
	column: string | undefined;
	task: TaskMark;
	places: TaskPlaces;
	at: { x: number; y: number };
}

/**
 * The cells of all tasks, by the task's ID.
 * @param waitingPerRow how many of those without a node fit in a row
 */
export function gridCells(view: ReplicasViewModel, places: TaskPlaces, waitingPerRow: number): Map<string, Cell> {
	const cells = new Map<string, Cell>();
	const add = (column: string | undefined, tasks: readonly TaskMark[], perRow: number): void => {
		const rows = { ...places, perRow };
		tasks.forEach((task, i) => cells.set(task.id, { column, task, places, at: placeInGrid(i, rows) }));
	};
	for (const { key, tasks } of view.columns) add(key, tasks, places.perRow);
	add(undefined, view.waiting, waitingPerRow);
	return cells;
}
