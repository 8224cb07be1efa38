import { ingressTwin } from '../../../../languages/narration/ingress-text.ts';
import { ingressView, type IngressViewModel } from '../../../../core/view/ingress.ts';
import type { Paper } from '../diagram-table.ts';
import IngressDiagram from './IngressDiagram.svelte';

export { default as Page } from './Ingress.svelte';

export const print: Paper<IngressViewModel> = {
	view: ingressView,
	isFilled: ({ stages }) => stages.length > 0,
	twin: ingressTwin,
	Drawn: IngressDiagram
};
