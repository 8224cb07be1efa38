import { mount } from 'svelte';
import { keepFocus } from '../browser/keep-focus.ts';
import { whenMissing } from '../loading/retried.ts';
import { ConnectState } from './connect-state.svelte.ts';
import Connect from './Connect.svelte';

// An address in this page names nothing: `ConnectState.go` follows links.
addEventListener('hashchange', (event) => event.stopImmediatePropagation(), true);
const app = new ConnectState();
mount(Connect, { target: document.getElementById('app')!, props: { app } });
whenMissing(() => (app.notices.note = { tone: 'bad', ...app.settings.t.fileMissing }));
keepFocus();
void app.open();
