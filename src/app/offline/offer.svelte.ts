import type { AppState } from '../state/app-state.svelte.ts';

/** Says that there's a new version as soon as no other note is shown, until the reader uses or dismisses the offer. */
export function offer(app: AppState, update: () => void): void {
	const t = app.settings.t.offline;
	const note = { tone: 'plain', title: t.title, text: t.text, action: { text: t.update, run: update } } as const;
	let last: unknown;
	const stop = $effect.root(() => {
		$effect(() => {
			if (app.notices.note) last = app.notices.note;
			else if (last !== note) app.notices.note = note;
			else queueMicrotask(() => stop());
		});
	});
}
