import type { Language } from '../../../core/locale/languages.ts';
import { download } from '../../ui/dom/download.ts';
import { serializeRecording } from '../../work/saving/serialize-recording.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { useTool } from '../../simulation/worker-client/client.ts';
import type { AppState } from './app-state.svelte.ts';

export async function saveRecording({ session, settings }: AppState): Promise<void> {
	if (!session) return;
	const recording = await session.recording();
	const branches = session.time.branches.serialize(recording);
	download(serializeRecording({ recording, ...(branches && { branches }) }), settings.t.recording.fileName);
}

/** Downloads the session as a Markdown draft of a lesson. */
export async function saveAsLesson(session: Session | undefined, language: Language): Promise<void> {
	const recording = await session?.recording();
	if (recording) download(await useTool('recordedLesson', recording, language), `${language}.md`);
}
