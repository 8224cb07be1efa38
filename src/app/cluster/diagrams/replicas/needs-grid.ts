import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';

type Sized = Pick<ReplicasViewModel, 'columns' | 'services'>;

/** Limits of the column layout. With more nodes, or more tasks per node, the diagram switches to a grid. */
const MAX_COLUMNS = 12;
const MAX_TASKS_PER_COLUMN = 16;

/**
 * Returns true if the cluster is too large for the column layout. Uses the desired number of tasks instead of the
 * actual number, so that the layout doesn't switch while tasks start and stop.
 */
export function needsGrid(view: Sized): boolean {
	return isLarge(view.columns.length, desiredTaskCount(view));
}

export function isLarge(nodes: number, tasks: number): boolean {
	return nodes > MAX_COLUMNS || tasks > MAX_TASKS_PER_COLUMN * Math.max(1, nodes);
}

export function desiredTaskCount({ services }: Pick<Sized, 'services'>): number {
	return services.reduce((sum, { wanted }) => sum + wanted, 0);
}
