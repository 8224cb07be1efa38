import type { AppState } from '../../state/app-state.svelte.ts';
import type { Notice } from '../../state/notices.svelte.ts';

/**
 * Shows a notice whenever no other notice is visible, until the reader uses or dismisses it. Returns a function
 * that withdraws it.
 */
export function queueNotice({ notices }: AppState, note: Notice): () => void {
	let last: unknown;
	const stop = $effect.root(() => {
		$effect(() => {
			if (notices.note) last = notices.note;
			else if (last !== note) notices.note = note;
			else queueMicrotask(() => stop());
		});
	});
	return () => {
		stop();
		if (notices.note === note) notices.note = undefined;
	};
}
