import { flushSync } from 'svelte';
import { typedCharacter } from '../../ui/dom/keyboard.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';

const SEARCH = new Lazy(() => import('./Search.svelte'));

/**
 * Loads and opens the search dialog. Keys typed while it loads are added to the query instead of triggering shortcuts.
 */
export async function openSearch(app: AppState): Promise<void> {
	if (app.workspace.search) return;
	let typed = '';
	const collect = (event: KeyboardEvent): void => {
		const character = typedCharacter(event);
		if (character === undefined) return;
		typed += character;
		event.preventDefault();
		event.stopPropagation();
	};
	addEventListener('keydown', collect, true);
	try {
		const { default: Dialog } = await SEARCH.request();
		flushSync(() => (app.workspace.search = { Dialog, typed }));
	} catch {
		app.notices.note = { tone: 'bad', title: app.settings.t.search.failed, text: '' };
	} finally {
		removeEventListener('keydown', collect, true);
	}
}
