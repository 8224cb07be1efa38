import type { ClusterView } from '../../../../core/view/cluster.ts';
import type { DemoTexts } from '../../../../languages/en/demo.ts';
import { readingMs } from '../../watch/pace.ts';
import { playCues, type Stage } from '../../watch/play-cues.ts';
import { isScaled, SCENES } from './story.ts';

/** How long a scene may take, in virtual ms. */
const WITHIN_MS = 120_000;

/**
 * Plays the scenes as Watch plays a lesson's steps. A hold's `block` is the index of its scene.
 * @returns false if the swarm didn't do what a caption says
 */
export async function playTour(stage: Stage, cluster: ClusterView, texts: DemoTexts): Promise<boolean> {
	for (const [block, { name, command, isDone }] of SCENES.entries()) {
		const { before, after } = texts.scenes[name];
		const isReached = await playCues(
			[
				{ type: 'read', block, ms: readingMs(before) },
				{ type: 'act', block, actions: [{ type: 'command', ...command }], ms: readingMs(after) }
			],
			{
				withinMs: WITHIN_MS,
				isDone: () => isDone(cluster),
				isShown: () => true,
				pass() {},
				resultOf: () => '',
				measure: () => Promise.resolve()
			},
			stage
		);
		if (!isReached) return false;
	}
	return stage.until(() => isScaled(cluster), WITHIN_MS);
}
