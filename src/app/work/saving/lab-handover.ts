// How an embed's "Full page" takes the reader's work along. The new tab asks its opener for it, so the work is never part
// of an address. Storage can't carry it, because browsers give a frame on another site a separate one.
import type { SessionUiState } from '../../simulation/session/ui-state.ts';

/** The start of the link in `#/session/lab/FRAGMENT`. The fragment is where the page goes if no work arrives. */
export const LAB_LINK = 'lab/';

/** The message with which the full page asks for the work. */
export const WORK_REQUEST = 'swarm-lab:work?';

export interface LabWork {
	type: 'swarm-lab:work';
	/** The session, as a recording file. */
	recording?: string;
	desk?: Pick<SessionUiState, 'columns' | 'files' | 'notes' | 'web'>;
	/** The fire drill's stack file. */
	stack?: { name: string; text: string };
}
