import type { AppState } from '../state/app-state.svelte.ts';

/** Starts the machines anew at a step, and offers the way back. */
export async function restartAt({ walk, notices, settings }: AppState, index: number): Promise<void> {
	const goBack = await walk.restart(index);
	if (!goBack) return;
	const { back, ...words } = settings.t.step.kept;
	const run = (): void => {
		notices.note = undefined;
		void goBack();
	};
	notices.note = { tone: 'plain', ...words, isAboutStep: true, action: { text: back, run } };
}
