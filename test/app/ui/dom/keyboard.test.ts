import { expect, it } from 'vitest';
import { altShortcut, typedCharacter, type KeyPress } from '../../../../src/app/ui/dom/keyboard.ts';

/** Builds a key press with Alt or Option held. `label` is the letter printed on the key, by default that of a US keyboard. */
function press(key: string, code: string, more: Partial<KeyPress> = {}, label = /^Key(.)/.exec(code)?.[1]): KeyPress {
	const modifiers = { altKey: true, ctrlKey: false, metaKey: false, shiftKey: false, getModifierState: () => false };
	return { key, code, keyCode: label?.charCodeAt(0) ?? 0, isComposing: false, ...modifiers, ...more };
}

/** Parses a list of "CODE CHARACTER" pairs, such as "Digit6 ], ⇧Digit7 \", into key presses. ⇧ stands for Shift. */
const presses = (layer: string): KeyPress[] =>
	layer.split(', ').map((entry) => {
		const [code, key] = entry.split(' ') as [string, string];
		return press(key, code.replace('⇧', ''), { shiftKey: code.startsWith('⇧') });
	});

const OPTION_LAYERS = {
	German: 'Digit5 [, Digit6 ], Digit7 |, Digit8 {, Digit9 }, KeyL @, KeyE €, ⇧Digit7 \\',
	French: 'Digit5 {, ⇧Digit5 [, ⇧Minus ], ⇧KeyL |, ⇧Period \\, KeyO œ, BracketRight €',
	Swiss: 'Digit3 #, Digit5 [, Digit6 ], Digit7 |, KeyG @',
	Spanish: 'Digit1 |, Digit2 @, Digit3 #, BracketLeft [, BracketRight ], Backquote \\',
	Nordic: 'Digit2 @, Digit4 $, Digit7 |, Digit8 [, Digit9 ], ⇧Digit7 \\, ⇧Digit8 {',
	Polish: 'KeyL ł, KeyO ó, KeyZ ż, KeyX ź, KeyA ą, ⇧KeyL Ł',
	British: 'Digit3 #, Digit2 €',
	Czech: 'Comma <, Period >, Digit7 &, BracketLeft [',
	US: 'KeyS ß, KeyC ç, ⇧Digit2 €, ⇧KeyO Ø'
};

it.each(Object.entries(OPTION_LAYERS))('Option types characters on a %s Mac', (_layout, layer) => {
	for (const event of presses(layer)) {
		expect([typedCharacter(event, true), altShortcut(event, true)]).toEqual([event.key, undefined]);
		// Firefox also sets the AltGraph modifier for these keys, which must not change the result.
		expect(typedCharacter({ ...event, getModifierState: () => true }, true)).toBe(event.key);
	}
});

it('a US Mac has every shortcut with Option alone', () => {
	const layer =
		'BracketLeft “, BracketRight ‘, Comma ≤, Period ≥, Slash ÷, ⇧Slash ¿, Digit1 ¡, Digit2 ™, Digit3 £, Digit4 ¢, Digit5 ∞, Digit6 §, Digit7 ¶, KeyB ∫, KeyG ©, KeyH ˙, KeyL ¬, KeyM µ, KeyO ø, KeyP π, KeyT †, KeyW ∑, KeyX ≈, KeyZ Ω';
	for (const getModifierState of [() => false, () => true])
		expect(
			presses(layer)
				.map((event) => altShortcut({ ...event, getModifierState }, true))
				.join('')
		).toBe('[],./?1234567BGHLMOPTWXZ');
});

it('other Macs reach a shortcut by the label of its key, or with Control', () => {
	expect(altShortcut(press('¥', 'KeyY', {}, 'Z'), true)).toBe('Z');
	expect(altShortcut(press('µ', 'Semicolon', {}, 'M'), true)).toBe('M');
	const withControl = presses('Digit6 ], KeyL @, KeyO ó, BracketRight Dead').map((event) => ({
		...event,
		ctrlKey: true
	}));
	expect(withControl.map((event) => altShortcut(event, true))).toEqual(['6', 'L', 'O', ']']);
	expect(withControl.flatMap((event) => typedCharacter(event, true) ?? [])).toEqual([]);
});

it('AltGr types characters, however the browser reports it', () => {
	const getModifierState = (): boolean => true;
	const reports = [{ ctrlKey: true, getModifierState }, { altKey: false, getModifierState }, { ctrlKey: true }, {}];
	for (const event of presses('Digit9 ], Digit8 [, Digit6 |, KeyQ @, KeyL ł'))
		for (const report of reports) {
			const reported = { ...event, ...report };
			expect([typedCharacter(reported, false), altShortcut(reported, false)]).toEqual([event.key, undefined]);
		}
});

it('Alt makes shortcuts on Windows and Linux, in any layout', () => {
	const layer = 'BracketRight ], BracketRight +, Digit6 -, Digit2 é, KeyP з, ⇧Digit7 /, KeyM ,';
	expect(presses(layer).map((event) => altShortcut(event, false))).toEqual([']', ']', '6', '2', 'P', '/', ',']);
});

it.each([true, false])("dead keys and an input method's keys aren't shortcuts (Option key: %s)", (hasOption) => {
	const events = [
		press('Dead', 'BracketRight'),
		press('p', 'KeyP', { isComposing: true }),
		press('Process', 'KeyP', { keyCode: 229 })
	];
	expect(events.flatMap((event) => altShortcut(event, hasOption) ?? [])).toEqual([]);
	expect(altShortcut(press('PageDown', 'PageDown'), hasOption)).toBe('PageDown');
});
