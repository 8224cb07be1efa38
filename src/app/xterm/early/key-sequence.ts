import { hasOptionKey } from '../../ui/dom/keyboard.ts';

/** Keys that xterm sends as a letter after `\x1b[`. */
const LETTERS: Readonly<Record<string, string>> = {
	ArrowUp: 'A',
	ArrowDown: 'B',
	ArrowRight: 'C',
	ArrowLeft: 'D',
	Home: 'H',
	End: 'F'
};

/**
 * Returns the sequence that xterm.js sends for a key. Returns undefined for printable characters and for keys that the
 * terminal ignores.
 */
export function keySequence(event: KeyboardEvent): string | undefined {
	const { key, shiftKey: shift, altKey: alt, ctrlKey: ctrl, metaKey: meta } = event;
	if (meta) return undefined;
	const letter = LETTERS[key];
	if (letter) {
		// With Shift, these keys select lines in the live terminal, and aren't sent to the shell.
		if (shift) return undefined;
		return ctrl || alt ? `\x1b[1;${ctrl ? 5 : 3}${letter}` : `\x1b[${letter}`;
	}
	switch (key) {
		case 'Enter':
			return '\r';
		case 'Tab':
			return shift ? '\x1b[Z' : '\t';
		case 'Backspace':
			return alt ? '\x1b\x7f' : ctrl ? '\b' : '\x7f';
		case 'Delete':
			return '\x1b[3~';
		default:
	}
	// Leave Ctrl+V to the browser, which fires a paste event.
	if (!/^[a-z]$/i.test(key) || (ctrl && (shift || alt || key === 'v'))) return undefined;
	if (ctrl) return String.fromCharCode(key.toLowerCase().charCodeAt(0) - 96);
	// On Apple devices, Alt types special characters instead of acting as Meta.
	return alt && !hasOptionKey() ? `\x1b${key}` : undefined;
}
