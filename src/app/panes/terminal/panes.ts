import type { Component } from 'svelte';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import type { PaneName } from '../../simulation/session/pane-names.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/** The component for each pane beside the terminals. simulation/session/pane-names.ts defines their order. */
export const PANES: Readonly<Record<PaneName, Lazy<{ default: Component<{ session: Session }> }>>> = {
	web: new Lazy(() => import('../browser/WebPane.svelte'))
};
