import { pageTurn } from '../../ui/dom/clicker.ts';
import { altShortcut } from '../../ui/dom/keyboard.ts';
import type { Player } from './player.svelte.ts';

/** Handles the keys of a presenter's clicker, and Alt+P. */
export function handleFilmKey(event: KeyboardEvent, player: Pick<Player, 'step' | 'toggle'>): void {
	const by = pageTurn(event);
	if (document.querySelector('dialog[open], [role=menu]')) return;
	if (by) player.step(by);
	else if (altShortcut(event) === 'P') player.toggle();
	else return;
	event.preventDefault();
	event.stopPropagation();
}
