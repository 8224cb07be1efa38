import { networksTwin } from '../../../../languages/narration/networks-text.ts';
import { networksView, type NetworksViewModel } from '../../../../core/view/networks.ts';
import type { Paper } from '../diagram-table.ts';
import NetworksDiagram from './NetworksDiagram.svelte';

export { default as Page } from './Networks.svelte';

export const print: Paper<NetworksViewModel> = {
	view: networksView,
	isFilled: ({ inSwarm }) => inSwarm,
	twin: networksTwin,
	Drawn: NetworksDiagram
};
