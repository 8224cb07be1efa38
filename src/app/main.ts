import { mount } from 'svelte';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import App from './page/frame/App.svelte';
import { guardTaps } from './ui/dom/guard-taps.ts';
import { keepFocus } from './ui/dom/keep-focus.ts';
import { scheduleCaching } from './page/offline/schedule-caching.ts';
import { reportLoadFailures } from './page/offline/load-failures.ts';
import { exposePageApi } from './api/page-api.ts';
import { replaceSkeleton } from './page/frame/skeleton.ts';
import { SANDBOX_START, VIEWS } from './page/frame/lazy.ts';
import { TERMINAL } from './xterm/lazy.ts';
import { isProjector } from './routing/projector-address.ts';
import { parseRoute } from './routing/route.ts';
import { AppState } from './state/app-state.svelte.ts';
import { ignoreCancelled } from './simulation/worker-client/cancellation.ts';
import { loadTerminalFont } from './xterm/font.ts';

const isEmbedded = document.documentElement.hasAttribute('data-embed');
// Set if the site is a SCORM package. The learning platform then identifies the learner and receives their progress.
const scormConfig = document.documentElement.dataset['scorm'];

ignoreCancelled();
guardTaps();

// Start loading the font and the terminal before the page is mounted. Each slow startup step runs in its own task, so
// that keystrokes can be handled in between.
setTimeout(() => void loadTerminalFont());
const first = isEmbedded ? undefined : parseRoute(location.hash);
if (first?.page === 'lesson' || first?.page === 'sandbox') setTimeout(() => void TERMINAL.request().catch(() => {}));
if (first?.page === 'start') SANDBOX_START.request().catch(() => {});

if (document.documentElement.dataset['embed'] === 'figure') void import('./embed/figure/start.ts');
else if (isEmbedded) void import('./embed/start.ts');
else if (document.documentElement.hasAttribute('data-essay')) void import('./essay/start.ts');
else if (document.documentElement.hasAttribute('data-connect')) void import('./connect/start.ts');
else if (isProjector) void import('./page/frame/start-projector.ts');
else if (scormConfig === undefined) startDeferred();
else {
	void import('./class/scorm/scorm.svelte.ts')
		.then(({ connectScorm }) => connectScorm(scormConfig))
		.then((report) => report(startApp()));
}

/** Starts the app in a later task, or as soon as a script accesses `window.swarmlab`. */
function startDeferred(): void {
	const timer = setTimeout(startApp);
	Object.defineProperty(window, 'swarmlab', {
		configurable: true,
		enumerable: true,
		get() {
			clearTimeout(timer);
			startApp();
			return window.swarmlab;
		}
	});
}

function startApp(): AppState {
	Reflect.deleteProperty(window, 'swarmlab');
	const app = new AppState(VIEWS);
	const started = app.begin(() => {
		const container = document.getElementById('app')!;
		replaceSkeleton(container, app, () => mount(App, { target: container, props: { app } }));
	});
	started.catch((error: unknown) => {
		app.notices.note ??= {
			tone: 'bad',
			title: app.settings.t.notStarted.title,
			text: app.settings.t.notStarted.text(String(error))
		};
		throw error;
	});
	reportLoadFailures(app);
	keepFocus();
	exposePageApi(app, started);
	started.then(
		() => scheduleCaching(app),
		() => {}
	);

	const applyEdit = (lesson: Lesson): void => {
		app.course.applyEdit(lesson);
		void app.course.load(lesson.id, lesson.language).then((loaded) => app.lessonNav.applyEdit(loaded!));
	};
	// In development, show a lesson's edits without reloading the page. The event comes from build/lessons.ts.
	import.meta.hot?.on('swarmlab:lesson', (lesson: Lesson) => applyEdit(lesson));
	// The installed package's preview server reports lesson edits with a DOM event (see cli/lessons/preview-built.ts).
	addEventListener('swarmlab:lesson', (event) => applyEdit((event as CustomEvent<Lesson>).detail));
	return app;
}
