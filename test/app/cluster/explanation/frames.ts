import { History } from '../../../../src/app/simulation/worker/history.ts';
import { ClusterView } from '../../../../src/core/view/cluster.ts';
import { frameOf } from '../../../../src/core/view/moments/frame.ts';
import type { Story } from '../../../../src/core/view/moments/story.ts';
import type { World } from '../../../../src/core/world/world.ts';

/** Returns a function that builds the cluster in each moment of a story, as the page does, but without heartbeats. */
export function watchFrames({ sim }: World): (story: Story) => ClusterView[] {
	const view = new ClusterView();
	const history = new History(view);
	let taken = 0;
	return ({ moments }) => {
		for (const events = sim.trace.retained; taken < events.length; taken++) {
			view.apply(events[taken]!);
			history.add(events[taken]!);
		}
		return moments.map((moment) => frameOf(history.at(moment.at.t, moment.at.seq), moment));
	};
}
