// Tells typing from shortcuts, on every keyboard layout.

/** The parts of a key event that say which key it is. */
export type KeyPress = Pick<
	KeyboardEvent,
	'key' | 'code' | 'keyCode' | 'isComposing' | 'altKey' | 'ctrlKey' | 'metaKey' | 'shiftKey' | 'getModifierState'
>;

/** Returns true on a Mac, iPhone or iPad, where Alt is the Option key and types characters. */
export const hasOptionKey = (): boolean => /Mac|iP/.test(navigator.platform);

/** Returns true if an input method takes the key. Safari only marks the Enter that confirms a word with the code 229. */
export const isComposing = (event: Pick<KeyPress, 'isComposing' | 'keyCode'>): boolean =>
	event.isComposing || event.keyCode === 229;

/** The signs that many layouts only have with Option or AltGr. */
const THIRD_LEVEL = /^[[\]{}|\\@#~$^`€]$/;
/** Letters with accents. The US layout's Option+O is left out, because it's the shortcut for the editor. */
const ACCENTED = /^(?!ø)[\u00c0-\u00d6\u00d8-\u00f6\u00f8-\u024f]$/;

/** Returns the character that a key types, or undefined if it types none or may be a shortcut. */
export function typedCharacter(event: KeyPress, hasOption = hasOptionKey()): string | undefined {
	const { key, code, altKey, ctrlKey, metaKey } = event;
	if (metaKey || isComposing(event) || [...key].length !== 1) return undefined;
	// Firefox also reports Option as AltGraph.
	if (!hasOption && event.getModifierState('AltGraph')) return key;
	if (!altKey) return ctrlKey ? undefined : key;
	const isSign = THIRD_LEVEL.test(key);
	// On Windows, Ctrl+Alt does what AltGr does.
	if (ctrlKey) return !hasOption && (isSign || ACCENTED.test(key)) ? key : undefined;
	// Alt alone doesn't change a key's character. If it has changed, Alt is acting as Option, as on Android.
	if (!hasOption)
		return (isSign && /^(Key|Digit)/.test(code)) || (ACCENTED.test(key) && code.startsWith('Key')) ? key : undefined;
	// Option types something on every key. Shortcuts only get the symbols that commands and words don't need, such as π.
	const name = keyName(event);
	if (/^[^[\]]$/.test(name) && name === key.toUpperCase()) return undefined;
	return isSign || /^[ -~]$/.test(key) || ACCENTED.test(key) || (event.shiftKey && name !== '?') ? key : undefined;
}

/**
 * Returns the name of a key that's pressed with Alt or Option, such as 'P', '2', ']' or 'PageDown'. Returns undefined if
 * the key is part of typing. On a Mac, Control+Option never types, so it reaches the keys that Option alone can't.
 */
export function altShortcut(event: KeyPress, hasOption = hasOptionKey()): string | undefined {
	const { key, altKey, ctrlKey, metaKey } = event;
	if (!altKey || metaKey || isComposing(event)) return undefined;
	if (ctrlKey) return hasOption ? keyName(event) : undefined;
	if (key === 'Dead' || typedCharacter(event, hasOption) !== undefined) return undefined;
	return /^[a-z\d,./?[\]]$/i.test(key) ? key.toUpperCase() : keyName(event);
}

/**
 * Returns true for the shortcuts that also work in a field or terminal, because they mean nothing there: Alt+PageUp and
 * Alt+PageDown turn the step, and Alt+J goes to the next pane.
 */
export const isGlobalKey = (event: KeyPress): boolean => /^(?:PageUp|PageDown|J)$/.test(altShortcut(event) ?? '');

const PUNCTUATION: Readonly<Record<string, string>> = {
	Comma: ',',
	Period: '.',
	Slash: '/',
	BracketLeft: '[',
	BracketRight: ']'
};

/**
 * Returns a key's label, without regard to Option. Only the legacy `keyCode` follows the layout there, as for Z on a
 * German keyboard. Other keys are named after their place on a US keyboard.
 */
function keyName({ code, keyCode, shiftKey }: KeyPress): string {
	if (keyCode >= 65 && keyCode <= 90) return String.fromCharCode(keyCode);
	if (code === 'Slash' && shiftKey) return '?';
	return keyCode === 188 ? ',' : (PUNCTUATION[code] ?? code.replace(/^(Key|Digit)/, ''));
}
