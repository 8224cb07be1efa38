import { mount } from 'svelte';
import { keepFocus } from '../ui/dom/keep-focus.ts';
import { reportLoadFailures } from '../page/offline/load-failures.ts';
import { exposePageApi } from '../api/page-api.ts';
import { takeWorker } from '../simulation/worker-client/spare.ts';
import { frameUrl } from './frame-url.ts';
import { EmbedState } from './embed-state.svelte.ts';
import Embed from './Embed.svelte';
import { connectToHost } from './host.svelte.ts';
import { allowHostScrolling, blockInput } from './input-guards.ts';
import { readOptions } from './options.ts';
import { applyOverrides } from './overrides.ts';
import { isSeen, keepAwake } from './visibility.svelte.ts';
import { Peers } from './peers.svelte.ts';
import { leaveFocusInPost } from './post/leave-focus.ts';
import { PostState } from './post/post-state.ts';

applyOverrides(frameUrl.search);
const options = readOptions(frameUrl.search);
if (options.readonly) blockInput();
const post = frameUrl.searchParams.get('post');
if (post === null) {
	allowHostScrolling();
	void Peers.join(options.sync).then((peers) => start(new EmbedState(options, peers)));
} else {
	leaveFocusInPost();
	start(new PostState(options, post));
}

function start(app: EmbedState): void {
	// Guest frames don't run a simulation, so terminate the preloaded worker.
	if (app.isGuest) takeWorker(() => {}).terminate();
	const ready = app.open(() => {
		const target = document.getElementById('app')!;
		target.replaceChildren();
		mount(Embed, { target, props: { app, isSeen } });
	});
	ready.catch((error: unknown) => {
		app.notices.note ??= {
			tone: 'bad',
			title: app.settings.t.notStarted.title,
			text: app.settings.t.notStarted.text(String(error))
		};
		throw error;
	});
	reportLoadFailures(app);
	keepFocus();
	exposePageApi(app, ready);
	// Keep the simulation running during `run`, or the command would never finish in an off-screen lab.
	const { run } = window.swarmlab;
	window.swarmlab.run = (...call) => keepAwake(() => run(...call));
	connectToHost(app, ready);
}
