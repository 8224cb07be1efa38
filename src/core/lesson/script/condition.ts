import type { ClusterView } from '../../view/cluster.ts';
import { holds } from '../check.ts';
import { takeSnapshot } from '../snapshot.ts';

/** The test for `# until`. Its `before` is the cluster at the start of the wait. */
export function conditionOn(view: ClusterView, expression: string): () => boolean {
	const before = takeSnapshot(view);
	return () => holds(expression, takeSnapshot(view), before);
}
