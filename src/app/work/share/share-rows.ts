import type { Component } from 'svelte';
import BringHere from '../../class/BringHere.svelte';
import CopyEmbed from './CopyEmbed.svelte';
import type { AppState } from '../../page/state/app-state.svelte.ts';
import CopyLink from './CopyLink.svelte';
import SaveAs from './SaveAs.svelte';

/** One thing that the Share menu offers. */
interface ShareRow {
	/** Whether it makes sense for what's in view. */
	isOffered: (app: AppState) => boolean;
	/** Draws the row, with everything that opens below it. It can use the page's state (`useApp`). */
	Row: Component<{ /** Closes the menu and gives the focus back. */ close: () => void }>;
}

/** From top to bottom. To offer something else, add a row. */
export const SHARE_ROWS: readonly ShareRow[] = [
	{ isOffered: (app) => app.session !== undefined, Row: CopyLink },
	{ isOffered: (app) => app.session !== undefined, Row: SaveAs },
	{ isOffered: (app) => app.router.route.page === 'lesson' && app.walk.lesson !== undefined, Row: BringHere },
	{ isOffered: () => true, Row: CopyEmbed }
];
