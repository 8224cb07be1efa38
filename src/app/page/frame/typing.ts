import type { AppState } from '../../state/app-state.svelte.ts';

/** Keys that are only forwarded to the terminal once typing has begun. At other times, they press buttons or scroll. */
const CONTINUATION_KEYS: Readonly<Record<string, string>> = { ' ': ' ', Enter: '\r', Backspace: '\x7f' };
/** How long a terminal may take to open and receive the focus, in ms. */
const OPENING_MS = 2000;

/**
 * Returns a key handler that forwards typing to the active terminal and focuses it. The handler returns true if it
 * consumed the key.
 */
export function typingToTerminal(app: AppState): (event: KeyboardEvent) => boolean {
	let continuesUntil = 0;
	const stop = (): void => void (continuesUntil = 0);
	return ({ key, timeStamp }) => {
		const { terminals } = app.session!;
		// Don't consume a dead key such as ~, so that the terminal can combine it with the next key.
		if (key === 'Dead') app.openTerminal(terminals.shown);
		const text = /^\S$/u.test(key) ? key : timeStamp < continuesUntil ? CONTINUATION_KEYS[key] : undefined;
		if (text === undefined) return false;
		continuesUntil = timeStamp + OPENING_MS;
		addEventListener('focusin', stop, { once: true });
		app.openTerminal(terminals.shown);
		terminals.screens.type(terminals.shown, text);
		return true;
	};
}
