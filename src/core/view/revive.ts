import { ClassicView } from './classic/classic.ts';
import { ClusterView } from './cluster.ts';

/** Restores the methods of a `ClusterView` that lost its prototype when it was cloned or sent between threads. */
export function reviveView(facts: ClusterView): ClusterView {
	const view = Object.assign(new ClusterView(), facts);
	Object.setPrototypeOf(view.classic, ClassicView.prototype);
	return view;
}
