import { appTwin } from '../../../../languages/narration/app-text.ts';
import { appView, type AppViewModel } from '../../../../core/view/app.ts';
import type { Paper } from '../diagram-table.ts';
import AppDiagram from './AppDiagram.svelte';

export { default as Page } from './AppPage.svelte';

export const print: Paper<AppViewModel> = {
	view: appView,
	isFilled: ({ boxes }) => boxes.length > 0,
	twin: appTwin,
	Drawn: AppDiagram
};
