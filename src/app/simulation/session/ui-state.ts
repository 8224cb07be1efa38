import type { SavedBranches } from './branches.svelte.ts';
import type { Columns } from './columns.ts';
import type { SavedEditorState } from './files.svelte.ts';
import type { SavedNotes } from './notes.svelte.ts';
import { PANE_NAMES, type PaneName } from './pane-names.ts';
import type { Preview } from './preview.ts';
import type { Session } from './session.svelte.ts';
import type { SavedPage } from './web-page.svelte.ts';

/** The saved state of the extra tabs beside the terminals, by pane name. */
type SavedPanes = Partial<Record<PaneName, { shown?: boolean }>>;

/** How a puzzle has ended: its fix has held, or the learner has asked what happened. */
export type PuzzleEnd = 'solved' | 'shown';

/** The UI state of a session. It's saved with the recording, because a replay can't restore it. */
export interface SessionUiState extends SavedPanes {
	columns: Columns;
	web: SavedPage & { shown?: boolean };
	playing: boolean;
	speed: number;
	notes: SavedNotes;
	files: SavedEditorState;
	branches?: SavedBranches;
	/** See `Session.sharedTimes`. */
	sharedTimes?: readonly number[] | undefined;
	/** What to display during the replay. Only set for sessions that are resumed from storage. */
	preview?: Preview;
	/** If the session demonstrates an error, the ID of that error's entry. */
	errorEntry?: string | undefined;
	puzzleEnd?: PuzzleEnd | undefined;
}

export function uiStateOf(session: Session): SessionUiState {
	const { terminals, web, notes, playback, files, errorEntry, sharedTimes, puzzleEnd } = session;
	const { columns, pane } = terminals;
	const state: SessionUiState = {
		columns,
		sharedTimes,
		web: web.serialize(),
		playing: playback.shouldResume,
		speed: playback.speed,
		notes: notes.serialize(),
		files: files.serialize(),
		errorEntry,
		puzzleEnd
	};
	return pane ? { ...state, [pane]: { ...state[pane], shown: true } } : state;
}

/** Returns the pane that was shown instead of the terminals, if any. */
export const paneOf = (state: SavedPanes): PaneName | undefined => PANE_NAMES.find((name) => state[name]?.shown);
