import type { Snippet } from 'svelte';
import type { ClusterViews } from '../../../cluster/views/parts.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';

/** What every layout arranges. */
export interface Panes {
	session: Session;
	/** undefined in a sandbox. */
	lesson: Snippet | undefined;
	/** undefined until they're to be drawn. They have their place from the start. */
	views: ClusterViews | undefined;
}
