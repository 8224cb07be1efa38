import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import type { Settings } from '../../settings/settings.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/**
 * Svelte attachment that stops a button from taking the focus on click. The focus stays in the current terminal or
 * editor, or moves to the terminal, so the user can keep typing.
 */
export function keepTypingFocus({ terminals }: Session, settings: Pick<Settings, 'hasTouch'>): Attachment<HTMLElement> {
	return (button) =>
		on(button, 'mousedown', (event) => {
			if (settings.hasTouch) return;
			event.preventDefault();
			if (!document.activeElement?.closest('.xterm, .cm-editor, .web')) terminals.screens.focus(terminals.shown);
		});
}
