import { mount } from 'svelte';
import { keepFocus } from '../ui/dom/keep-focus.ts';
import { reportLoadFailures } from '../page/offline/load-failures.ts';
import { exposePageApi } from '../api/page-api.ts';
import { takeWorker } from '../simulation/worker-client/spare.ts';
import { asked } from './asked.ts';
import { EmbedState } from './embed-state.svelte.ts';
import Embed from './Embed.svelte';
import { talkToHost } from './host.svelte.ts';
import { passWheelOn, refuseTyping } from './manners.ts';
import { readOptions } from './options.ts';
import { applyOverrides } from './overrides.ts';
import { isSeen, keepAwake } from './seen.svelte.ts';
import { Peers } from './peers.svelte.ts';
import { leaveFocusInPost } from './post/leave-focus.ts';
import { PostState } from './post/post-state.ts';

applyOverrides(asked.search);
const options = readOptions(asked.search);
if (options.readonly) refuseTyping();
const post = asked.searchParams.get('post');
if (post === null) {
	passWheelOn();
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
	talkToHost(app, ready);
}
