/** Entry point of the projector's window. It has no top bar and no learner, and only stores which polls it has opened. */
import { mount } from 'svelte';
import { exposePageApi } from '../../api/page-api.ts';
import { COURSE_TITLES } from '../../catalog/site-index.ts';
import { READY_PLANS } from '../../class/ready-plans/plans.ts';
import { storage } from '../../storage/storage.ts';
import { reportLoadFailures } from '../offline/load-failures.ts';
import { ProjectorSettings } from '../../settings/projector-settings.ts';
import { AppState } from '../../state/app-state.svelte.ts';
import { VIEWS } from './lazy.ts';
import ProjectorWindow from './ProjectorWindow.svelte';
import { replaceSkeleton } from './skeleton.ts';

storage.becomeGuest();
const app = new AppState(
	{ ...VIEWS, ofPage: (page) => (page === 'class' ? [] : VIEWS.ofPage(page)) },
	{ settings: new ProjectorSettings() }
);
reportLoadFailures(app);
await Promise.all([COURSE_TITLES.request(), READY_PLANS.request()]);
const started = app.begin(() => {
	const target = document.getElementById('app')!;
	replaceSkeleton(target, app, () => mount(ProjectorWindow, { target, props: { app } }));
});
exposePageApi(app, started);
await started;
