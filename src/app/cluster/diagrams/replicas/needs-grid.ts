import type { ReplicasViewModel } from '../../../../core/view/replicas.ts';

type Sized = Pick<ReplicasViewModel, 'columns' | 'services'>;

/** Columns are good for so many nodes, and for so many tasks on each of them. Above that the diagram is a grid. */
const MOST_COLUMNS = 12;
const MOST_IN_COLUMN = 16;

/**
 * Whether there's too much for columns. It depends on how many tasks there should be, not on how many there are: the
 * diagram mustn't change its form while tasks come and go.
 */
export function needsGrid(view: Sized): boolean {
	const nodes = view.columns.length;
	return nodes > MOST_COLUMNS || tasksWanted(view) > MOST_IN_COLUMN * Math.max(1, nodes);
}

export function tasksWanted({ services }: Pick<Sized, 'services'>): number {
	return services.reduce((sum, { wanted }) => sum + wanted, 0);
}
