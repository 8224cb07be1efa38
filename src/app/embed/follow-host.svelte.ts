import { untrack } from 'svelte';
import type { Session } from '../simulation/session/session.svelte.ts';
import { allowedAreas } from './layout.ts';
import type { EmbedState } from './embed-state.svelte.ts';

/** Restricts the visible terminals and areas to those allowed by the embed options. */
export function enforceOptions(app: EmbedState): void {
	const { workspace, options } = app;
	const parts = allowedAreas(options.view);

	$effect(() => {
		if (app.session?.phase === 'live') untrack(() => app.showAllowedTerminal());
	});

	// In single-view and read-only embeds, show the cluster beside the text as soon as a step starts.
	const key = $derived(workspace.step()?.key);
	$effect(() => {
		void key;
		if (options.view !== 'both' || options.readonly) untrack(() => (workspace.companion ??= parts[0]));
	});

	$effect.pre(() => {
		if (workspace.companion && !parts.includes(workspace.companion)) workspace.companion = parts[0];
	});
}

/** Suspends the simulation while the frame isn't visible, to save CPU. */
export function suspendWhileHidden(app: EmbedState, isSeen: () => boolean): void {
	let suspended: Session | undefined;
	$effect(() => app.peers?.setSeen(isSeen()));
	const isAwake = $derived(isSeen() || (app.peers?.isSeenElsewhere ?? false));
	$effect(() => {
		const { session } = app;
		if (session?.phase !== 'live' || app.isGuest) return;
		if (session.facts.pastView) {
			// While viewing history, only pause playback, so that the reader comes back to the same point.
			if (!isAwake) session.time.pause();
		} else if (!isAwake) {
			suspended = session;
			session.leave();
		} else if (suspended === session) {
			suspended = undefined;
			session.playback.comeBack();
		}
	});
}
