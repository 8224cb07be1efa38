import { mount } from 'svelte';
import { keepFocus } from '../ui/dom/keep-focus.ts';
import { reportLoadFailures } from '../page/offline/load-failures.ts';
import { ConnectState } from './connect-state.svelte.ts';
import Connect from './Connect.svelte';

// Disable hash routing, because this page has no routes. Links are handled by `ConnectState.go`.
addEventListener('hashchange', (event) => event.stopImmediatePropagation(), true);
const app = new ConnectState();
mount(Connect, { target: document.getElementById('app')!, props: { app } });
reportLoadFailures(app);
keepFocus();
void app.open();
