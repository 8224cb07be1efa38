import type { Component } from 'svelte';
import BringHere from '../../class/links/BringHere.svelte';
import CopyEmbed from './CopyEmbed.svelte';
import type { AppState } from '../../state/app-state.svelte.ts';
import CopyLink from './CopyLink.svelte';
import type { RowProps } from './row-props.ts';
import SaveAs from './SaveAs.svelte';
import SharePuzzle from './SharePuzzle.svelte';

/** An entry in the Share menu. */
interface ShareRow {
	/** Returns true if the entry applies to the current page. By default, it always does. */
	isOffered?: (app: AppState) => boolean;
	/** The component that renders the entry. It can call `useApp`. */
	Row: Component<RowProps>;
}

/** The Share menu's entries, from top to bottom. */
export const SHARE_ROWS: readonly ShareRow[] = [
	{ Row: CopyLink },
	{
		isOffered: ({ router, session }) =>
			router.route.page === 'sandbox' && !session?.shape?.classic && !session?.isUnsolved,
		Row: SharePuzzle
	},
	// The files would show an unsolved puzzle's history.
	{ isOffered: ({ session }) => !(session?.puzzle && session.isUnsolved), Row: SaveAs },
	{ isOffered: (app) => app.router.route.page === 'lesson' && app.lessonNav.lesson !== undefined, Row: BringHere },
	{ Row: CopyEmbed }
];
