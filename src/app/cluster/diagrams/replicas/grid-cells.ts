import type { ReplicasViewModel, TaskMark } from '../../../../core/view/replicas/replicas.ts';
import { cellPosition, type CellLayout } from './node-grid.ts';

/** A task in the grid, with its position inside its node. */
export interface Cell {
	/** Column key of the task's node, or undefined if the task isn't assigned yet. */
	column: string | undefined;
	task: TaskMark;
	layout: CellLayout;
	at: { x: number; y: number };
}

/**
 * Returns the cells of all tasks, indexed by task ID.
 * @param waitingPerRow the number of unassigned tasks per row
 */
export function gridCells(view: ReplicasViewModel, layout: CellLayout, waitingPerRow: number): Map<string, Cell> {
	const cells = new Map<string, Cell>();
	const add = (column: string | undefined, tasks: readonly TaskMark[], perRow: number): void => {
		const rows = { ...layout, perRow };
		tasks.forEach((task, i) => cells.set(task.id, { column, task, layout, at: cellPosition(i, rows) }));
	};
	for (const { key, tasks } of view.columns) add(key, tasks, layout.perRow);
	add(undefined, view.waiting, waitingPerRow);
	return cells;
}
