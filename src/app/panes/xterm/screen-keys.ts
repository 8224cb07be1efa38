import type { Terminal } from '@xterm/xterm';
import { LeaveKeys } from './leave-keys.ts';
import { LineSelection } from './line-selection.ts';
import type { Way } from './sight.ts';

/** What the page does for keys in a terminal. Those that return false leave the key to the shell. */
interface KeyActions {
	copy(): void;
	say(text: string): void;
	carryToken(): boolean;
	scroll(way: Way): boolean;
	/** A key changes the line, but not by a letter. */
	changesLine(): void;
	input(text: string): void;
}

/** Takes the page's own keys out of what a terminal gets. Programs that fill the screen, such as nano, keep the arrows and F2. */
export function handleKeys(terminal: Terminal, act: KeyActions): void {
	const leave = new LeaveKeys();
	const selection = new LineSelection(terminal);

	function isTaken(event: KeyboardEvent): boolean {
		const { key, shiftKey, ctrlKey, altKey, metaKey } = event;
		if (isCtrl(event) && shiftKey && isLetter(event, 'c')) {
			act.copy();
			return true;
		}
		if (terminal.buffer.active.type !== 'normal') return false;
		if (key === 'F2') return act.carryToken();
		if (!shiftKey || ctrlKey || altKey || metaKey) return false;
		if (key === 'ArrowLeft' || key === 'ArrowRight') return act.scroll(key === 'ArrowLeft' ? 'left' : 'right');
		if (key !== 'ArrowUp' && key !== 'ArrowDown') return false;
		act.say(selection.move(key === 'ArrowUp' ? -1 : 1));
		return true;
	}

	terminal.attachCustomKeyEventHandler((event) => {
		// While an input method composes, its keys aren't for the shell: Esc only closes its list.
		if (event.type !== 'keydown' || event.isComposing || event.keyCode === 229) return true;
		// The browser pastes by itself, and xterm hears of it through the paste event.
		if (isCtrl(event) && isLetter(event, 'v')) return false;
		if (isTaken(event)) {
			event.preventDefault();
			return false;
		}
		if (['Tab', 'ArrowUp', 'ArrowDown'].includes(event.key)) act.changesLine();
		const { pass, first } = leave.press(event.key);
		if (first !== '') act.input(first);
		return pass;
	});
}

const isCtrl = ({ ctrlKey, altKey, metaKey }: KeyboardEvent): boolean => ctrlKey && !altKey && !metaKey;

/** Whether a key has a letter on it, also on a Russian or Greek keyboard. */
const isLetter = ({ key, code }: KeyboardEvent, letter: string): boolean =>
	/^[a-z]$/i.test(key) ? key.toLowerCase() === letter : code === `Key${letter.toUpperCase()}`;
