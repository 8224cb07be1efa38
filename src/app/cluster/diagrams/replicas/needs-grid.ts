import type { ReplicasViewModel } from '../../../../core/view/replicas.ts';

type Sized = Pick<ReplicasViewModel, 'columns' | 'services'>;

/** Limits of the column layout. With more nodes, or more tasks per node, the diagram switches to a grid. */
const MOST_COLUMNS = 12;
const MOST_IN_COLUMN = 16;

/**
 * Returns true if the cluster is too large for the column layout. Uses the desired number of tasks instead of the
 * actual number, so that the layout doesn't switch while tasks start and stop.
 */
export function needsGrid(view: Sized): boolean {
	const nodes = view.columns.length;
	return nodes > MOST_COLUMNS || tasksWanted(view) > MOST_IN_COLUMN * Math.max(1, nodes);
}

export function tasksWanted({ services }: Pick<Sized, 'services'>): number {
	return services.reduce((sum, { wanted }) => sum + wanted, 0);
}
