import { describe, expect, it } from 'vitest';
import { LeaveKeys } from '../../../src/app/xterm/leave-keys.ts';

/** Presses the keys, and returns what was sent to the shell and whether the focus left the terminal. */
function press(...keys: string[]): { sent: string[]; left: boolean } {
	const leave = new LeaveKeys();
	const sent: string[] = [];
	let left = false;
	for (const key of keys) {
		const { pass, first } = leave.press(key);
		if (first) sent.push('ESC');
		if (pass) sent.push(key);
		else if (key === 'Tab') left = true;
	}
	return { sent, left };
}

describe('keys in a terminal', () => {
	it('Esc Esc Tab leaves the terminal without sending anything to the shell', () => {
		expect(press('Escape', 'Escape', 'Tab')).toEqual({ sent: [], left: true });
		expect(press('Escape', 'Escape', 'Shift', 'Tab').left).toBe(true);
	});
	it('Tab alone completes', () => {
		expect(press('Tab')).toEqual({ sent: ['Tab'], left: false });
	});
	it('one Esc reaches the shell with the key after it', () => {
		expect(press('Escape', 'f')).toEqual({ sent: ['ESC', 'f'], left: false });
		expect(press('Escape', 'Tab')).toEqual({ sent: ['ESC', 'Tab'], left: false });
	});
	it('Esc doesn’t swallow the Enter after it', () => {
		expect(press('Escape', 'Enter')).toEqual({ sent: ['Enter'], left: false });
		expect(press('l', 's', 'Escape', 'Escape', 'Enter').sent).toEqual(['l', 's', 'Enter']);
	});
	it('Tab completes again after an abandoned Esc Esc sequence', () => {
		expect(press('Escape', 'Escape', 'a', 'Tab')).toEqual({ sent: ['a', 'Tab'], left: false });
	});
});
