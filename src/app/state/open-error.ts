import { ERRORS } from '../catalog/errors/lazy.ts';
import { useTool } from '../simulation/worker-client/client.ts';
import type { AppState } from './app-state.svelte.ts';

/**
 * Prepares the example of an error, for the "See it happen" link.
 * @returns a function that opens the example as a sandbox, or undefined after showing an error notice
 */
export async function exampleSession(id: string, app: AppState): Promise<(() => Promise<void>) | undefined> {
	const { notices, sandboxes, saving, settings, workspace } = app;
	const { entries, words } = await ERRORS[settings.language].request();
	const entry = entries.find((one) => one.id === id);
	if (!entry?.example) {
		notices.note = { tone: 'bad', title: words.unknown, text: '' };
		return undefined;
	}
	notices.show(words.preparing);
	const recording = await useTool('errorRecording', entry.example).catch(() => undefined);
	notices.note = recording ? undefined : { tone: 'bad', title: words.failed, text: '' };
	if (!recording) return undefined;
	const active = entry.example.probe.node;
	return async () => {
		const opened = app.openSession(recording, {
			isShared: true,
			desk: { columns: { machines: [active], active }, errorEntry: id }
		});
		const world = sandboxes.id!;
		await opened;
		if (sandboxes.id !== world) return;
		// On a small screen, show the explanation with the terminal below it.
		workspace.showLesson();
		workspace.companion = 'terminal';
		saving.sandboxAutosaver?.saveNow();
		saving.worlds.rename(world, entry.text.title);
	};
}
