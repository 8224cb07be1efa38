import { expect, it } from 'vitest';
import { TypedLine } from '../../../src/app/xterm/early/typed-line.ts';

/** Returns the line's text after the keys, with `|` for the cursor. */
function after(...keys: string[]): string {
	const line = new TypedLine();
	for (const text of keys) line.take({ text });
	const [before, cursor, rest] = line.shown;
	return `${before}|${cursor}${rest}`.trimEnd();
}
const LEFT = '\x1b[D';
const RIGHT = '\x1b[C';

it('shows text where the cursor is', () => {
	expect(after('l', 's')).toBe('ls|');
	expect(after('ls', LEFT, LEFT, 'a', RIGHT)).toBe('al|s');
	expect(after('é你👍', '\x7f', LEFT, '\x7f')).toBe('|你');
	expect(after('docker ps', '\x01', '\x1b[3~', 'D', '\x05', '!')).toBe('Docker ps!|');
	expect(after('one two', LEFT, '\x15', '\x0b', 'x')).toBe('x|');
});

it('goes on in the next line after Enter, as a terminal does while a command runs', () => {
	expect(after('ls', LEFT, '\r', 'pw', '\x7f')).toBe('ls\np|');
	const line = new TypedLine();
	for (const text of ['hostname', '\r', 'ls']) line.take({ text });
	expect(line.first).toBe('hostname');
});

it('stays as it is after a key that only the shell understands', () => {
	expect(after('doc', '\t', 'ker')).toBe('doc|');
	expect(after('ls', '\r', LEFT, 'x')).toBe('ls\n|');
});
