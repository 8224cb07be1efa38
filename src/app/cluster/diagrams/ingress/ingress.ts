import { ingressText } from '../../../../languages/narration/ingress-text.ts';
import { ingressView, type IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
import type { Printable } from '../diagram-table.ts';
import IngressDiagram from './IngressDiagram.svelte';

export { default as Page } from './Ingress.svelte';

export const print: Printable<IngressViewModel> = {
	view: ingressView,
	hasContent: ({ stages }) => stages.length > 0,
	textAlternative: ingressText,
	Drawing: IngressDiagram
};
