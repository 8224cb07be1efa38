import type { Snippet } from 'svelte';
import type { ClusterViews } from '../../../cluster/views/lazy.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';

/** The props of every layout component. */
export interface LayoutProps {
	session: Session;
	/** Renders the lesson text. Undefined in a sandbox. */
	lesson: Snippet | undefined;
	/** The diagram components, or undefined until they should be rendered. Layouts reserve space for them meanwhile. */
	views: ClusterViews | undefined;
}
