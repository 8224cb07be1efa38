import type { Session } from '../../simulation/session/session.svelte.ts';

/** The props of the Share menu and of each of its rows. */
export interface RowProps {
	session: Session;
	/** Closes the menu and gives the focus back. */
	close: () => void;
}
