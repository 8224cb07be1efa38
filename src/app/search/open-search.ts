import { flushSync } from 'svelte';
import { retried } from '../retried.ts';
import type { AppState } from '../state.svelte.ts';

/** Loads the search and opens it. What somebody types in the meantime is already part of the query, not a shortcut. */
export async function openSearch(app: AppState): Promise<void> {
	if (app.search) return;
	let typed = '';
	const collect = (event: KeyboardEvent): void => {
		if (event.key.length !== 1 || event.ctrlKey || event.metaKey || event.altKey) return;
		typed += event.key;
		event.preventDefault();
		event.stopPropagation();
	};
	addEventListener('keydown', collect, true);
	try {
		const { default: Dialog } = await retried(() => import('./Search.svelte'));
		flushSync(() => (app.search = { Dialog, typed }));
	} catch {
		app.note = { tone: 'bad', title: app.t.search.failed, text: '' };
	} finally {
		removeEventListener('keydown', collect, true);
	}
}
