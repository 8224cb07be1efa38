import { History } from '../../../../src/app/simulation/worker/history.ts';
import { isNoise } from '../../../../src/core/sim/trace.ts';
import { ClusterView, type SeenEvent } from '../../../../src/core/view/cluster.ts';
import { frameOf } from '../../../../src/core/view/moments/frame.ts';
import type { Story } from '../../../../src/core/view/moments/story.ts';
import type { World } from '../../../../src/core/world/world.ts';

/** Returns a function that builds the cluster in each moment of a story, as the page does, but without heartbeats' messages. */
export function watchFrames({ sim }: World): (story: Story) => ClusterView[] {
	const view = new ClusterView();
	const history = new History(view);
	const waiting: SeenEvent[] = [...sim.trace.retained];
	sim.trace.listen((event) => {
		if (!isNoise(event) || event.type === 'raft.timer') waiting.push(event);
	});
	return ({ moments }) => {
		for (const event of waiting.splice(0)) {
			view.apply(event);
			history.add(event);
		}
		return moments.map((moment) => frameOf(history.at(moment.at.t, moment.at.seq), moment));
	};
}
