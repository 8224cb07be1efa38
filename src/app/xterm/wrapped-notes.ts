import { widthOf } from './scrolling/tables.ts';

/** Matches a complete line of Swarmlab's own: a note in any language, or a message that starts with "swarmlab:". */
const OWN_LINE = /(\x1b\[36m)([^\x1b\r\n]+)(?=\x1b\[39m\r*\n)|^swarmlab: [^\x1b\r\n]+(?=\r*\n)/gm;
/** Matches a word or a Chinese character, with the punctuation and spaces that must stay on its line. */
const WORD = /[（“]{0,2}(?:[^ \p{Script=Han}（“，。、；：？）”]+|.)[，。、；：？）”]* */gu;
/** A narrower terminal is in a frame that's still hidden, so its width means nothing. */
const MIN_COLUMNS = 20;

/** Breaks Swarmlab's own lines between words. A terminal would break them at any character. */
export function withWrappedNotes(output: string, columns: number): string {
	return output.replace(OWN_LINE, (line, colour: string | undefined, note: string | undefined) =>
		/swarmlab/i.test(line) ? (colour ?? '') + wrap(note ?? line, columns) : line
	);
}

function wrap(text: string, columns: number): string {
	if (columns < MIN_COLUMNS || widthOf(text) <= columns) return text;
	const rows: string[] = [];
	let row = '';
	for (const [word] of text.matchAll(WORD)) {
		if (row !== '' && widthOf(row + word) > columns) {
			rows.push(row);
			row = '';
		}
		row += word;
	}
	return [...rows, row].join('\r\n');
}
