import { rolloutTwin } from '../../../../languages/narration/rollout-text.ts';
import { rolloutView, type RolloutViewModel } from '../../../../core/view/rollout.ts';
import type { Paper } from '../diagram-table.ts';
import RolloutDiagram from './RolloutDiagram.svelte';

export { default as Page } from './Rollout.svelte';

export const print: Paper<RolloutViewModel> = {
	view: (cluster) => rolloutView(cluster),
	isFilled: ({ rollout }) => rollout !== undefined,
	twin: rolloutTwin,
	Drawn: RolloutDiagram
};
