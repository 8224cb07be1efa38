import { rolloutText } from '../../../../languages/narration/rollout-text.ts';
import { rolloutView, type RolloutViewModel } from '../../../../core/view/rollout/rollout.ts';
import type { Printable } from '../diagram-table.ts';
import RolloutDiagram from './RolloutDiagram.svelte';

export { default as Page } from './Rollout.svelte';

export const print: Printable<RolloutViewModel> = {
	view: (cluster) => rolloutView(cluster),
	hasContent: ({ rollout }) => rollout !== undefined,
	textAlternative: rolloutText,
	Drawing: RolloutDiagram
};
