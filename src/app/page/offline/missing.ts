import { whenMissing } from '../../ui/loading/retried.ts';
import type { AppState } from '../state/app-state.svelte.ts';

/** Says so when a part of the page can't be loaded. It only suggests a reload if the page would come back. */
export function noteWhatIsMissing({ notices, settings }: AppState): void {
	whenMissing((canReload) => {
		// That note says more exactly what's missing.
		if (notices.note?.title === settings.t.languageMissing.title) return;
		const { title, text, offline } = settings.t.fileMissing;
		notices.note = { tone: 'bad', title, text: canReload ? text : offline };
	});
}
