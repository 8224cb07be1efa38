import { expect, it } from 'vitest';
import { excerptOf } from '../../../../src/app/course/lesson/commands/excerpt.ts';
import { resultOf, type CommandResult } from '../../../../src/app/simulation/session/command-result.ts';
import { Outputs } from '../../../../src/app/simulation/session/outputs.ts';
import { OutputCapture } from '../../../../src/app/simulation/worker/output-capture.ts';

/** Sends each piece of output from the worker to the page in a frame of its own. */
function result(code: number | undefined, ...pieces: string[]): CommandResult {
	const [capture, outputs] = [new OutputCapture(), new Outputs()];
	capture.begin('mgr1', 1, '');
	for (const piece of pieces) {
		capture.add('mgr1', piece);
		for (const output of capture.take()) outputs.add(output);
	}
	return resultOf(outputs, { machine: 'mgr1', id: 1, code }, 'en')!;
}

const update = (up: number, text: string): string => `\x1b[${up}A\x1b[2K\r${text}\r\x1b[${up}B`;
const numbered = Array.from({ length: 30 }, (_, i) => `line ${i}\r\n`);

it('shows the last state of long progress, without bars or tasks that are fine', () => {
	const scaled = result(
		0,
		'web scaled to 2\r\n\r\n\r\n\r\n',
		...Array<string>(9000).fill(update(3, '1/2: starting  [====>   ] ')),
		update(3, '1/2: running   [=======>] ') + update(2, '2/2: no suitable node') + update(1, 'verify: done')
	);
	expect(scaled.lines).toEqual(['web scaled to 2', '1/2: running', '2/2: no suitable node', 'verify: done']);
	expect(excerptOf(scaled, []).parts).toEqual(['web scaled to 2', '2/2: no suitable node', 'verify: done']);
});

it('shows the start of long output, unless there is a quoted line, an error or a prompt', () => {
	expect(excerptOf(result(0, ...numbered), [])).toMatchObject({ hasEarlier: false, hasLater: true });
	expect(excerptOf(result(0, ...numbered), ['line 15']).parts[0]).toBe('line 15');
	expect(excerptOf(result(1, ...numbered, 'Error\r\n'), []).parts.at(-1)).toBe('Error');
	expect(excerptOf(result(undefined, ...numbered, 'Password: '), []).parts.at(-1)).toBe('Password:');
});

it('splits tables into cells, and shortens tokens', () => {
	const { parts } = excerptOf(result(0, 'ID    NAME   NODE\r\nabc   web.1\r\n\r\nSWMTKN-1-abcdefgh-ijkl\r\n'), []);
	expect(parts).toMatchObject([{ rows: [['abc', 'web.1', '']] }, 'SWMTKN-1-abcd…']);
});

it("only has a full-screen program's text while it's open", () => {
	const opened = 'before\r\n\x1b[?1049h\x1b[HGNU nano';
	expect(result(undefined, opened)).toMatchObject({ lines: ['GNU nano'], isFullScreen: true });
	expect(result(0, opened, '\x1b[?1049lafter').lines).toEqual(['before', 'after']);
});
