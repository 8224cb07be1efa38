import type { Terminal } from '@xterm/xterm';
import { isComposing, isGlobalKey } from '../ui/dom/keyboard.ts';
import { LeaveKeys } from './leave-keys.ts';
import { LineSelection } from './line-selection.ts';
import type { ScrollDirection } from './scrolling/viewport-state.ts';

/** Handlers for the page's shortcuts in a terminal. If a handler returns false, the key goes to the shell. */
interface KeyActions {
	copy(): void;
	announce(text: string): void;
	insertToken(): boolean;
	scroll(way: ScrollDirection): boolean;
	/** Called for history and completion keys, which change the command line. */
	changesLine(): void;
	input(text: string): void;
}

/**
 * Intercepts the page's shortcuts before they reach the shell. Full-screen programs such as nano still get the arrow
 * keys and F2.
 */
export function handleKeys(terminal: Terminal, actions: KeyActions): void {
	const leave = new LeaveKeys();
	const selection = new LineSelection(terminal);
	// The page leaves PageUp and PageDown to a terminal that has this attribute.
	terminal.buffer.onBufferChange(({ type }) =>
		terminal.element?.toggleAttribute('data-full-screen', type !== 'normal')
	);

	function isTaken(event: KeyboardEvent): boolean {
		const { key, shiftKey, ctrlKey, altKey, metaKey } = event;
		if (isCtrl(event) && shiftKey && isLetter(event, 'c')) {
			actions.copy();
			return true;
		}
		if (terminal.buffer.active.type !== 'normal') return false;
		if (key === 'F2') return actions.insertToken();
		if (!shiftKey || ctrlKey || altKey || metaKey) return false;
		if (key === 'ArrowLeft' || key === 'ArrowRight') return actions.scroll(key === 'ArrowLeft' ? 'left' : 'right');
		if (key !== 'ArrowUp' && key !== 'ArrowDown') return false;
		actions.announce(selection.move(key === 'ArrowUp' ? -1 : 1));
		return true;
	}

	terminal.attachCustomKeyEventHandler((event) => {
		// Don't intercept keys during IME composition, where Esc closes the candidate list.
		if (event.type !== 'keydown' || isComposing(event)) return true;
		// Leave Ctrl+V to the browser. xterm.js handles the resulting paste event.
		if (isCtrl(event) && isLetter(event, 'v')) return false;
		if (isGlobalKey(event)) return false;
		if (isTaken(event)) {
			event.preventDefault();
			return false;
		}
		if (['Tab', 'ArrowUp', 'ArrowDown'].includes(event.key)) actions.changesLine();
		const { pass, first } = leave.press(event.key);
		if (first !== '') actions.input(first);
		return pass;
	});
}

const isCtrl = ({ ctrlKey, altKey, metaKey }: KeyboardEvent): boolean => ctrlKey && !altKey && !metaKey;

/** Returns true if the event is for the given letter. Falls back to the physical key on non-Latin layouts. */
const isLetter = ({ key, code }: KeyboardEvent, letter: string): boolean =>
	/^[a-z]$/i.test(key) ? key.toLowerCase() === letter : code === `Key${letter.toUpperCase()}`;
