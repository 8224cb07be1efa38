import type { Recording } from '../../../core/world/recording.ts';
import { RECORDINGS } from '../../work/saving/parts.ts';
import type { Session, StartOptions } from '../../simulation/session/session.svelte.ts';
import type { Common } from './common.ts';

/** How a session is opened that isn't new. */
export interface Opening extends Pick<StartOptions, 'lesson' | 'desk' | 'onReplayed'> {
	/** Steps whose goals the learner hasn't reached by themselves. */
	played?: readonly string[];
	/** It's somebody else's. The learner's own sessions and progress stay as they are. */
	isShared?: boolean;
}

/** Replays what a recording contains, and says so if it ends differently than it did when it was saved. */
export async function replay(
	session: Session,
	recording: Recording,
	opening: Opening,
	{ notices, settings }: Pick<Common, 'notices' | 'settings'>
): Promise<void> {
	await session.start(recording, { ...opening, playing: !recording.outcome });
	// It may have stopped, or another world may have been started in the meantime.
	if (!recording.outcome || session.stopped || session.begun?.recording !== recording) return;
	const replayed = await session.call('recording');
	session.playback.goOn();
	const { replayNote } = await RECORDINGS.request();
	const note = replayNote(recording, replayed, settings.t.recording.differs);
	if (note) notices.note = { tone: 'plain', ...note };
}

/** After the simulation has stopped: goes on from just before the input that has stopped it, or tries all inputs once more. */
export async function goOn(session: Session, how: 'before' | 'again', { walk }: Pick<Common, 'walk'>): Promise<void> {
	const { stopped } = session;
	if (!stopped) return;
	if (how === 'before' && stopped.suspect) await session.time.goOnBefore(stopped.recording, stopped.suspect);
	else await session.recover();
	// The learner goes on with the step that they're reading.
	if (session === walk.session && !session.stopped) session.enterStep(walk.step);
}
