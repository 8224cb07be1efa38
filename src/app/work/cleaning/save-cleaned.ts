import type { Language } from '../../../core/locale/languages.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { useTool } from '../../simulation/worker-client/client.ts';
import { download } from '../../ui/dom/download.ts';
import { serializeRecording } from '../saving/serialize-recording.ts';
import { Agreement } from './agreement.ts';
import { cleanCopy, copyOf } from './clean-session.ts';

/**
 * Downloads a recording for other people, without the learner's passwords.
 * @returns false if the learner has cancelled
 */
export async function saveCleanedRecording(
	session: Session,
	name: string,
	language: Language,
	agreement = new Agreement()
): Promise<boolean> {
	const copy = await copyOf(session);
	const cleaned = await agreement.obtain((kept) => cleanCopy(session, copy, kept), 'session', language);
	if (cleaned) download(serializeRecording(cleaned), name);
	return cleaned !== undefined;
}

/** Downloads the session as a Markdown draft of a lesson. */
export async function saveAsLesson(session: Session, language: Language): Promise<void> {
	const { recording } = await copyOf(session);
	const cleaned = await new Agreement().obtain((kept) => cleanCopy(session, { recording }, kept), 'session', language);
	if (cleaned) download(await useTool('recordedLesson', cleaned.recording, language), `${language}.md`);
}
