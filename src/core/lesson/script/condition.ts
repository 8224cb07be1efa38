import type { ClusterView } from '../../view/cluster.ts';
import { holds } from '../expressions/evaluate.ts';
import { takeSnapshot } from '../snapshot/snapshot.ts';

/**
 * Returns the predicate for an `# until` line. In the expression, `before` is the cluster's state at the start of the
 * wait.
 */
export function conditionOn(view: ClusterView, expression: string): () => boolean {
	const before = takeSnapshot(view);
	return () => holds(expression, takeSnapshot(view), before);
}
