import { untrack } from 'svelte';
import type { Session } from '../simulation/session/session.svelte.ts';
import { partsOf } from './arrange.ts';
import type { EmbedState } from './embed-state.svelte.ts';

/** Keeps to the terminals, diagrams and parts that the author of the page around the frame has chosen. */
export function followOptions(app: EmbedState): void {
	const { workspace, options } = app;
	const parts = partsOf(options.view);

	$effect(() => {
		if (app.session?.phase === 'live') untrack(() => app.showOffered());
	});

	// If there's only one part, or readers only watch, it's below the text from the start of each step.
	const key = $derived(workspace.step()?.key);
	$effect(() => {
		void key;
		if (options.view !== 'both' || options.readonly) untrack(() => (workspace.companion ??= parts[0]));
	});

	$effect.pre(() => {
		if (workspace.companion && !parts.includes(workspace.companion)) workspace.companion = parts[0];
	});
}

/** While nobody looks at the frame, nothing moves, and the processor is left to the page around it. */
export function restUnseen(app: EmbedState, isSeen: () => boolean): void {
	let resting: Session | undefined;
	$effect(() => app.peers?.setSeen(isSeen()));
	const isAwake = $derived(isSeen() || (app.peers?.isSeenElsewhere ?? false));
	$effect(() => {
		const { session } = app;
		if (session?.phase !== 'live' || app.isGuest) return;
		if (session.facts.pastView) {
			// The past stands still anyway, and whoever comes back finds the same moment.
			if (!isAwake) session.time.pause();
		} else if (!isAwake) {
			resting = session;
			session.leave();
		} else if (resting === session) {
			resting = undefined;
			session.playback.comeBack();
		}
	});
}
