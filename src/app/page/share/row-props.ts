import type { Session } from '../../simulation/session/session.svelte.ts';
import type { SharedCopy } from './shared-copy.svelte.ts';

/** The props of each row of the Share menu. */
export interface RowProps {
	session: Session;
	/** The only form in which a row may pass the session on. */
	shared: SharedCopy;
	/** Closes the menu and gives the focus back. */
	close: () => void;
}
