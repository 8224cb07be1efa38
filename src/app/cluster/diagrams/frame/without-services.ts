import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';

/** Returns the title that the Replicas diagram shows when there are no services. */
export function titleWithoutServices(view: ReplicasViewModel, t: ClusterTexts['replicas']): string {
	if (view.inSwarm) return t.noServices.title;
	return view.abandoned.length > 0 ? t.abandoned(view.abandoned) : t.noSwarm;
}
