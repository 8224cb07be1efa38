// The part of a saved post that the panel writes and reads. The post's page stores it without looking inside.
import { SWARMLAB_VERSION } from '../../../core/world/recording-version.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { PostMemory } from '../../../post/post-types.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { SessionUiState } from '../../simulation/session/ui-state.ts';

export interface SavedLab {
	recording: Recording;
	desk: Pick<SessionUiState, 'columns' | 'files' | 'web'>;
	memory: PostMemory;
	/** How many inputs there were after the last hidden set-up. Missing before version 3 of the post's entry. */
	setUpInputs?: number;
}

/** Returns the lab as JSON, or undefined while it's replaying or has stopped, when the last save is the better one. */
export function writeLab(session: Session, memory: PostMemory): string | undefined {
	const state = session.phase === 'live' && !session.stopped && session.serialize();
	if (!state) return undefined;
	const { columns, files, web } = state.desk;
	return JSON.stringify({
		recording: state.recording,
		desk: { columns, files, web },
		memory,
		setUpInputs: session.time.givenInputs
	} satisfies SavedLab);
}

/** Returns undefined if the lab can't be read, for example because a newer Swarmlab has saved it. */
export function readLab(json: string, readRecording: (text: string) => Recording): SavedLab | undefined {
	try {
		const saved = JSON.parse(json) as SavedLab;
		const recording = readRecording(JSON.stringify(saved.recording));
		// Only another version's replay can end differently, so there's otherwise nothing to compare.
		if (recording.madeBy === SWARMLAB_VERSION) delete recording.outcome;
		return saved.memory.ids && Array.isArray(saved.memory.declined) ? { ...saved, recording } : undefined;
	} catch {
		return undefined;
	}
}
