import type { ClusterView } from '../cluster.ts';

const cache = new WeakMap<ClusterView, ClusterView>();

/**
 * Returns the cluster as the rows show it while a diagnosis is withheld: no machine is marked for its blocked ports, and
 * there's no worst news. The result follows `view`, and is the same object each time, so that view models stay cached.
 */
export function veiledView(view: ClusterView, isVeiled: boolean | undefined): ClusterView {
	if (!isVeiled) return view;
	if (!cache.has(view)) cache.set(view, Object.create(view, { isVeiled: { value: true } }) as ClusterView);
	return cache.get(view)!;
}
