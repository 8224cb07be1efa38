import { widthOf } from '../../xterm/scrolling/tables.ts';
import type { Mask } from './mask/mask.ts';

/** The number of characters that fit into a line of a picture's terminal. */
const COLUMNS = 47;
const COMMAND_ROWS = 5;
const OUTPUT_ROWS = 3;

/** Returns a command as a picture shows it: masked, on one line, and cut off if it's very long. */
export const shownCommand = (line: string, mask: Mask): string =>
	cut(
		mask
			.command(line)
			.split(/\\?\n/)
			.map((part) => part.trim())
			.join(' '),
		COLUMNS * COMMAND_ROWS
	);

/** Returns the few lines of output that a picture shows: the end of a progress display, and otherwise the start. */
export function shownOutput(command: string, output: string, mask: Mask): string[] {
	const lines = mask
		.output(command, output)
		.split('\n')
		.map((line) => line.replace(/\s+/g, ' ').trim())
		.filter(Boolean);
	const isProgress = lines.some((line) => line.startsWith('overall progress:'));
	const shown = isProgress ? lines.filter((line) => /^(?:overall progress|verify):/.test(line)) : lines;
	return shown.slice(0, OUTPUT_ROWS).map((line) => cut(line, COLUMNS));
}

function cut(text: string, columns: number): string {
	if (widthOf(text) <= columns) return text;
	const characters = [...text.slice(0, columns)];
	while (widthOf(characters.join('')) >= columns) characters.pop();
	return `${characters.join('')}…`;
}
