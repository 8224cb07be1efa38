import { download } from '../ui/dom/download.ts';
import { RECORDINGS } from '../work/saving/lazy.ts';
import { serializeRecording } from '../work/saving/serialize-recording.ts';
import { readUiState } from '../work/saving/ui-state.ts';
import { storage } from '../storage/storage.ts';
import type { AppState } from './app-state.svelte.ts';

export async function saveRecording({ session, settings }: Pick<AppState, 'session' | 'settings'>): Promise<void> {
	if (!session) return;
	await session.started();
	const recording = await session.recording();
	const branches = session.time.branches.serialize(recording);
	download(serializeRecording({ recording, ...(branches && { branches }) }), settings.t.recording.fileName);
}

/** Downloads the recording of a saved session, which doesn't have to be the displayed one. */
export async function saveRecordingOf({ saving, settings, lessonNav, sandboxes }: AppState, id: string): Promise<void> {
	const isOpenLesson = id === saving.lessonAutosaver?.id;
	const session = isOpenLesson ? lessonNav.session : id === sandboxes.id ? sandboxes.session : undefined;
	if (session?.phase === 'live') return saveRecording({ session, settings });
	const recording = (await RECORDINGS.request()).loadSavedRecording(saving.worlds, id);
	const { branches } = readUiState(saving.worlds.uiState(id));
	if (recording) download(serializeRecording({ recording, branches }), settings.t.recording.fileName);
}

/** Downloads the stack file of the fire drill's page. */
export function saveDrillStack(): void {
	const { name, text } = JSON.parse(storage.read('drill')!) as { name: string; text: string };
	download(text, name, 'application/yaml');
}
