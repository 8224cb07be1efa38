import type { Session } from '../../simulation/session/session.svelte.ts';

/** Delay before a pause is shown, in ms. It hides the brief pauses that occur during startup and undo. */
const DELAY_MS = 400;

/** Tracks whether time has been paused for long enough to say so. Call this while a component initialises. */
export function watchPause(session: () => Session): { readonly isShown: boolean } {
	const pause = $state({ isShown: false });
	const isStill = $derived(!session().playback.isRunning && session().phase === 'live' && !session().stopped);
	$effect(() => {
		if (!isStill) return void (pause.isShown = false);
		const timer = setTimeout(() => (pause.isShown = true), DELAY_MS);
		return () => clearTimeout(timer);
	});
	return pause;
}
