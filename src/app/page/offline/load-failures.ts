import { onLoadFailure } from '../../ui/loading/retry.ts';
import type { AppState } from '../../state/app-state.svelte.ts';

/** Shows a notice whenever a lazy module fails to load. The notice only suggests reloading if a reload would work. */
export function reportLoadFailures({ notices, settings }: AppState): void {
	onLoadFailure((canReload) => {
		// Don't replace the notice about a missing language, which is more specific.
		if (notices.note?.title === settings.t.languageMissing.title) return;
		const { title, text, offline } = settings.t.fileMissing;
		notices.note = { tone: 'bad', title, text: canReload ? text : offline };
	});
}
