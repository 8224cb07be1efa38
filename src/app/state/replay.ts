import type { Recording } from '../../core/world/recording.ts';
import { RECORDINGS } from '../work/saving/lazy.ts';
import type { Session, StartOptions } from '../simulation/session/session.svelte.ts';
import type { AppContext } from './app-context.ts';

/** Options for opening an existing recording. */
export interface OpenOptions extends Pick<StartOptions, 'lesson' | 'desk' | 'onReplayed' | 'maxEvents'> {
	/** The IDs of steps that the learner gets no credit for. */
	played?: readonly string[];
	/** True if the recording is someone else's, and must not replace the learner's own sessions or progress. */
	isShared?: boolean;
}

/** Replays a recording, and shows a notice if the outcome differs from the recorded one. */
export async function replay(
	session: Session,
	recording: Recording,
	opening: OpenOptions,
	{ notices, settings }: Pick<AppContext, 'notices' | 'settings'>
): Promise<void> {
	await session.start(recording, { ...opening, playing: !recording.outcome });
	// Skip the comparison if the simulation has stopped, or if another one was started in the meantime.
	if (!recording.outcome || session.stopped || session.phase !== 'live' || !session.hasStartedFrom(recording)) return;
	const replayed = await session.call('recording');
	session.playback.resume();
	const { replayNote } = await RECORDINGS.request();
	const note = replayNote(recording, replayed, settings.t.recording.differs);
	if (note) notices.note = { tone: 'plain', ...note };
}

/**
 * Recovers from a stopped simulation. 'before' resumes just before the suspected input, and 'again' replays all inputs.
 */
export async function recoverSession(
	session: Session,
	how: 'before' | 'again',
	{ lessonNav }: Pick<AppContext, 'lessonNav'>
): Promise<void> {
	const { stopped } = session;
	if (!stopped) return;
	if (how === 'before' && stopped.suspect) await session.time.resumeBefore(stopped.recording, stopped.suspect);
	else await session.recover();
	// Keep the learner on the step that they're reading.
	if (session === lessonNav.session && !session.stopped) session.enterStep(lessonNav.step);
}
