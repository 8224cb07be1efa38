import type { AppState } from '../state/app-state.svelte.ts';

/** Keys that go on with a command, but don't begin one. Otherwise, they press buttons or scroll. */
const CONTINUING: Readonly<Record<string, string>> = { ' ': ' ', Enter: '\r', Backspace: '\x7f' };
/** Milliseconds that a terminal may need to open and take the focus. */
const OPENING_MS = 2000;

/** Sends what's typed outside any field to the active terminal, and moves the focus there. The handler returns whether it took the key. */
export function typingToTerminal(app: AppState): (event: KeyboardEvent) => boolean {
	let continuesUntil = 0;
	const stop = (): void => void (continuesUntil = 0);
	return ({ key, timeStamp }) => {
		const { terminals } = app.session!;
		const text = /^\S$/u.test(key) ? key : timeStamp < continuesUntil ? CONTINUING[key] : undefined;
		if (text === undefined) return false;
		continuesUntil = timeStamp + OPENING_MS;
		addEventListener('focusin', stop, { once: true });
		app.openTerminal(terminals.shown);
		terminals.screens.type(terminals.shown, text);
		return true;
	};
}
