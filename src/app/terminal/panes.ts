import type { Component } from 'svelte';
import { Late } from '../loading/late.svelte.ts';
import type { PaneName } from '../session/pane-names.ts';
import type { Session } from '../session/session.svelte.ts';

/** What draws each pane beside the terminals. Their order is in session/pane-names.ts. */
export const PANES: Readonly<Record<PaneName, Late<{ default: Component<{ session: Session }> }>>> = {
	web: new Late(() => import('../web/WebPane.svelte'))
};
