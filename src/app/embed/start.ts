import { mount } from 'svelte';
import { keepFocus } from '../ui/dom/keep-focus.ts';
import { noteWhatIsMissing } from '../page/offline/missing.ts';
import { exposePageApi } from '../api/page-api.ts';
import Stopped from '../page/frame/Stopped.svelte';
import { asked } from './asked.ts';
import { EmbedState } from './embed-state.svelte.ts';
import Embed from './Embed.svelte';
import { talkToHost } from './host.svelte.ts';
import { passWheelOn, refuseTyping } from './manners.ts';
import { readOptions } from './options.ts';
import { applyOverrides } from './overrides.ts';
import { isSeen, keepAwake } from './seen.svelte.ts';
import { roleIn } from './shared-source.svelte.ts';

applyOverrides(asked.search);
passWheelOn();
const options = readOptions(asked.search);
if (options.readonly) refuseTyping();
void roleIn(options.sync).then((role) => {
	const app = new EmbedState(options, role);
	const ready = app.open(() => {
		const target = document.getElementById('app')!;
		target.replaceChildren();
		mount(Embed, { target, props: { app, isSeen } });
		// Only the frame that runs a cluster can start it again.
		if (role !== 'guest') mount(Stopped, { target, props: { app, isOver: true } });
	});
	ready.catch((error: unknown) => {
		app.notices.note ??= {
			tone: 'bad',
			title: app.settings.t.notStarted.title,
			text: app.settings.t.notStarted.text(String(error))
		};
		throw error;
	});
	noteWhatIsMissing(app);
	keepFocus();
	exposePageApi(app, ready);
	// A command takes virtual time, which stands still in a lab that's out of sight.
	const { run } = window.swarmlab;
	window.swarmlab.run = (...call) => keepAwake(() => run(...call));
	talkToHost(app, ready);
});
