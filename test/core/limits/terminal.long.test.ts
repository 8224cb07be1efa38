// Tests resource limits in an interactive terminal.
import { expect, test } from 'vitest';
import { limitMessage, THROTTLED_MESSAGE } from '../../../src/core/sim/limits/limits.ts';
import { Terminal } from '../shell/machine.ts';

const answers = (terminal: Terminal): boolean => terminal.type('echo $((6 * 7))\r').includes('\r42\r\n');

test('a process that takes too much memory is killed, and only that process', () => {
	const terminal = new Terminal();
	const shown = terminal.type('x=kept; sleep 999 & tail /dev/zero; echo $? $x; jobs\r', 60_000);
	expect(shown).toContain(`${limitMessage('memory')}\r\nKilled\r\n137 kept\r\n[1]+  Running`);
});

test('a login shell that takes too much memory is killed, and a new one begins', () => {
	const terminal = new Terminal();
	expect(terminal.type('a=x; while :; do a=$a$a; done\r', 5000)).toContain(`${limitMessage('memory')}\r\nKilled\r\n`);
	expect(answers(terminal)).toBe(true);
});

test('an endless loop slows down, says so once, and ends with ^C', () => {
	const terminal = new Terminal();
	expect(terminal.type('while :; do seq 99999 >/dev/null; done\r', 60_000).split(THROTTLED_MESSAGE)).toHaveLength(2);
	expect(terminal.type('\x03echo $?\r')).toContain('^C');
	expect(answers(terminal)).toBe(true);
});

test('a prompt that is nested too deeply ends the shell, and a new one begins', () => {
	const terminal = new Terminal();
	const shown = terminal.type(`x='${'('.repeat(300)}1${')'.repeat(300)}' PS1='$((x))'\r`, 1000);
	expect(shown).toContain(limitMessage('nesting'));
	expect(answers(terminal)).toBe(true);
});

test('a line that is too long is refused, whether it is pasted, yanked or expanded from history', () => {
	const terminal = new Terminal();
	expect(terminal.type(`\x1b[200~${'a'.repeat(600_000)}\x1b[201~`)).toContain(limitMessage('line'));
	expect(terminal.type(`: ${'a'.repeat(300_000)}\x17\x19\x19\r`, 60_000)).toContain(limitMessage('line'));
	expect(terminal.type('!! !!\r', 1000)).toContain(limitMessage('line'));
	expect(answers(terminal)).toBe(true);
});

test('a long line and a long here-document can be pasted', () => {
	const terminal = new Terminal();
	const paste = (text: string): string => terminal.type(`\x1b[200~${text}\x1b[201~\r`, 60_000);
	expect(paste(`echo ${'a'.repeat(100_000)} | wc -c`)).toContain('\r100001\r\n');
	expect(terminal.type(`echo ${'中'.repeat(50_000)} x\x1bb\x1bt\x05\x17| wc -c\r`, 1000)).toContain('\r2\r\n');
	expect(terminal.type(`wc -l <<E\r${'a\r'.repeat(5000)}E\r`, 60_000)).toContain('\r5000\r\n');
});
