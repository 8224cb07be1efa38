import { appText } from '../../../../languages/narration/app-text.ts';
import { appView, type AppViewModel } from '../../../../core/view/app/app.ts';
import type { Printable } from '../diagram-table.ts';
import AppDiagram from './AppDiagram.svelte';

export { default as Page } from './AppPage.svelte';

export const print: Printable<AppViewModel> = {
	view: appView,
	hasContent: ({ boxes }) => boxes.length > 0,
	textAlternative: appText,
	Drawing: AppDiagram
};
