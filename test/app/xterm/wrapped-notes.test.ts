import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { widthOf } from '../../../src/app/xterm/scrolling/tables.ts';
import { withWrappedNotes } from '../../../src/app/xterm/wrapped-notes.ts';
import { inNoteColour } from '../../../src/core/sim/notes.ts';

it.each([
	inNoteColour("Swarmlab doesn't simulate nginx's directive limit_req, so it has no effect here."),
	inNoteColour('Swarmlab 没有模拟 nginx 的指令（limit_req），所以它在这里不起作用。'),
	'swarmlab: stopped after 60 virtual seconds, because the next command is waiting'
])('breaks only between words, at any width: %j', (note) => {
	const text = stripVTControlCharacters(note);
	for (let columns = 20; columns < 90; columns++) {
		const shown = stripVTControlCharacters(withWrappedNotes(`${note}\r\n`, columns));
		expect(shown.replaceAll('\r\n', '')).toBe(text);
		expect(shown.match(/[\w']+/g)).toEqual(text.match(/[\w']+/g));
		expect(shown).not.toMatch(/^[，。） ]|（$/m);
		expect(Math.max(...shown.split('\r\n').map(widthOf))).toBeLessThanOrEqual(columns);
	}
});

it("leaves programs' output and typed text alone", () => {
	const words = 'word '.repeat(20);
	const output = `Error: ${words}\r\n${inNoteColour(words)}\r\nSwarmlab ${words}\r\nswarmlab: ${words}`;
	expect(withWrappedNotes(output, 40)).toBe(output);
});
