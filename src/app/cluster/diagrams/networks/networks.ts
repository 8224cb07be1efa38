import { networksText } from '../../../../languages/narration/networks-text.ts';
import { networksView, type NetworksViewModel } from '../../../../core/view/networks.ts';
import type { Printable } from '../diagram-table.ts';
import NetworksDiagram from './NetworksDiagram.svelte';

export { default as Page } from './Networks.svelte';

export const print: Printable<NetworksViewModel> = {
	view: networksView,
	hasContent: ({ inSwarm }) => inSwarm,
	textAlternative: networksText,
	Drawing: NetworksDiagram
};
