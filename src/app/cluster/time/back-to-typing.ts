import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import type { Settings } from '../../page/settings/settings.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/**
 * For buttons that people click between two commands. The keyboard stays where they were writing, or goes to the terminal. On
 * the button, Enter would press it again, and ↑ wouldn't bring back a command.
 */
export function backToTyping({ terminals }: Session, settings: Pick<Settings, 'touch'>): Attachment<HTMLElement> {
	return (button) =>
		on(button, 'mousedown', (event) => {
			if (settings.touch) return;
			event.preventDefault();
			if (!document.activeElement?.closest('.xterm, .cm-editor, .web')) terminals.screens.focus(terminals.shown);
		});
}
