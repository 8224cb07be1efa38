import { expect, test } from 'vitest';
import { createMachine, Terminal } from '../shell/machine.ts';
import { Screen } from '../shell/screen-model.ts';

const UP = '\x1b[A';
const DOWN = '\x1b[B';
const HOME = '\x1b[H';

/** Opens nano and presses the keys. Returns the screen, and a function that reads the file. */
function edit(file: string | undefined, ...keys: string[]): { screen: string; text: () => string; terminal: Terminal } {
	const terminal = new Terminal(createMachine(), { columns: 80, rows: 12 });
	const { files } = terminal.machine;
	if (file !== undefined) files.write('/root/stack.yml', file);
	terminal.type('cd /root\r');
	const drawn = [terminal.type('nano stack.yml\r', 200), ...keys.map((key) => terminal.type(key, 200))].join('');
	const screen = new Screen(80).feed(drawn.slice(drawn.indexOf('\x1b[?1049h'))).text();
	return { screen, text: () => files.read('/root/stack.yml'), terminal };
}

test("nano shows a file's name and contents, and the shortcut keys", () => {
	const { screen } = edit('services:\n\tweb: 你好\n');
	const rows = screen.split('\n');
	expect(rows[0]).toMatch(/^ {2}GNU nano 7\.2 +stack\.yml$/);
	expect(rows.slice(1, 3)).toEqual(['services:', '        web: 你好']);
	expect(rows[9]).toMatch(/^ +\[ Read 2 lines \]$/);
	expect(rows[10]).toMatch(/^\^X Exit +\^W Where Is +\^K Cut$/);
});

const EDITS: [name: string, before: string | undefined, keys: string[], after: string][] = [
	['a new file gets a newline at its end', undefined, ['a: 1\rb: 2', '\x0f', '\r', '\x18'], 'a: 1\nb: 2\n'],
	['^X asks whether to save', 'a\n', ['x', '\x18', 'y', '\r'], 'xa\n'],
	['N leaves the file as it was', 'a\n', ['x', '\x18', 'n'], 'a\n'],
	['^C goes back to the text', 'a\n', ['x', '\x18', '\x03', 'y', '\x13', '\x18'], 'xya\n'],
	['arrows, Backspace and Delete', 'abc\ndef\n', [DOWN, '\x1b[C', '\x7f', UP, '\x1b[3~', '\x13', '\x18'], 'bc\nef\n'],
	['Backspace joins lines', 'ab\ncd\n', [DOWN, HOME, '\x7f', '\x13', '\x18'], 'abcd\n'],
	['^K cuts lines, ^U pastes them', '1\n2\n3\n', ['\x0b', '\x0b', DOWN, '\x15', '\x13', '\x18'], '3\n1\n2\n'],
	['^W finds a word', 'one\ntwo\n', ['\x17', 'TW', '\r', '>', '\x13', '\x18'], 'one\n>two\n'],
	['a pasted block', '', ['\x1b[200~a:\r  b: ü\r\x1b[201~', '\x13', '\x18'], 'a:\n  b: ü\n'],
	['fast typing', '', ['abc\x13\x18'], 'abc\n']
];

test.each(EDITS)('%s', (_, before, keys, after) => {
	const { text, terminal } = edit(before, ...keys);
	expect(text()).toBe(after);
	// nano has restored the previous screen, and the shell works again.
	expect(terminal.raw).toContain('\x1b[?1049l');
	expect(terminal.type('echo back\r')).toContain('\rback\r\n');
});

test('nano scrolls long files and long lines', () => {
	const long = `${'x'.repeat(100)}\n${Array.from({ length: 40 }, (_, i) => `line ${i}`).join('\n')}\n`;
	expect(edit(long).screen).toContain(`${'x'.repeat(79)}>`);
	expect(edit(long, '\x1b[F').screen).toMatch(/\n<x+\n/);
	const { screen } = edit(long, ...Array.from({ length: 6 }, () => '\x1b[6~'));
	expect(screen).toContain('line 39');
	expect(screen).not.toContain('xxx');
});

test('without a terminal, nano ends', () => {
	const { terminal } = edit('a\n', '\x18');
	expect(terminal.type('echo | nano a; echo $?\r')).toContain('Standard input is not a terminal\r\n1\r\n');
});
