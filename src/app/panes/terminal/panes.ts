import type { Component } from 'svelte';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import type { PaneName } from '../../simulation/session/pane-names.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/** What draws each pane beside the terminals. Their order is in simulation/session/pane-names.ts. */
export const PANES: Readonly<Record<PaneName, Lazy<{ default: Component<{ session: Session }> }>>> = {
	web: new Lazy(() => import('../browser/WebPane.svelte'))
};
