import type { KeptBranches } from './branches.svelte.ts';
import type { Columns } from './columns.ts';
import type { KeptFiles } from './files.svelte.ts';
import type { KeptNotes } from './notes.svelte.ts';
import { PANE_NAMES, type PaneName } from './pane-names.ts';
import type { Preview } from './preview.ts';
import type { Session } from './session.svelte.ts';
import type { KeptPage } from './web-page.svelte.ts';

/** The saved state of the extra tabs beside the terminals, by pane name. */
type KeptPanes = Partial<Record<PaneName, { shown?: boolean }>>;

/** The UI state of a session. It's saved with the recording, because a replay can't restore it. */
export interface SessionDesk extends KeptPanes {
	columns: Columns;
	web: KeptPage & { shown?: boolean };
	playing: boolean;
	speed: number;
	notes: KeptNotes;
	files: KeptFiles;
	branches?: KeptBranches;
	/** What to display during the replay. Only set for sessions that are resumed from storage. */
	preview?: Preview;
	/** If the session demonstrates an error, the ID of that error's entry. */
	errorEntry?: string | undefined;
}

export function deskOf({ terminals, web, notes, playback, files, errorEntry }: Session): SessionDesk {
	const { columns, pane } = terminals;
	const desk: SessionDesk = {
		columns,
		web: web.kept(),
		playing: playback.isWanted,
		speed: playback.speed,
		notes: notes.kept(),
		files: files.kept(),
		errorEntry
	};
	return pane ? { ...desk, [pane]: { ...desk[pane], shown: true } } : desk;
}

/** Returns the pane that was shown instead of the terminals, if any. */
export const paneOf = (desk: KeptPanes): PaneName | undefined => PANE_NAMES.find((name) => desk[name]?.shown);
