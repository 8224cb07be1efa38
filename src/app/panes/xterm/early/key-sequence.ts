/** Keys that xterm sends as a letter after `\x1b[`. */
const LETTERS: Readonly<Record<string, string>> = {
	ArrowUp: 'A',
	ArrowDown: 'B',
	ArrowRight: 'C',
	ArrowLeft: 'D',
	Home: 'H',
	End: 'F'
};

/** What xterm sends for a key. undefined: it's text, which the browser gives by itself, or it isn't for the terminal. */
export function keySequence(event: KeyboardEvent): string | undefined {
	const { key, shiftKey: shift, altKey: alt, ctrlKey: ctrl, metaKey: meta } = event;
	if (meta) return undefined;
	const letter = LETTERS[key];
	if (letter) {
		// It selects lines there.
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
	// The browser pastes by itself.
	if (!/^[a-z]$/i.test(key) || (ctrl && (shift || alt || key === 'v'))) return undefined;
	if (ctrl) return String.fromCharCode(key.toLowerCase().charCodeAt(0) - 96);
	// On a Mac, Alt types other characters.
	return alt && !/Mac|iP/.test(navigator.platform) ? `\x1b${key}` : undefined;
}
