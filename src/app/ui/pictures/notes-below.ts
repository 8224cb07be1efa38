import { fontOf, plainValue, svgElement } from './svg-copy.ts';

const SIZE = 13;
const LINE = 19;
const GAP = 8;
/**
 * Matches text that must stay on one line: a Chinese character with its punctuation, or a word with its trailing space.
 */
const UNBROKEN = /\p{Script=Han}\p{P}*\s*|[^\s\p{Script=Han}]{1,30}\s*/gu;

/** Renders paragraphs as SVG text below `box`. Lines are wrapped here, because SVG has no automatic wrapping. */
export function notesBelow(
	box: DOMRect,
	notes: readonly string[],
	style: CSSStyleDeclaration
): { texts: SVGElement[]; bottom: number } {
	const context = new OffscreenCanvas(1, 1).getContext('2d')!;
	context.font = `${SIZE}px ${fontOf(style)}`;
	const lines = notes.flatMap((note) => wrapped(note, (line) => context.measureText(line).width <= box.width));
	const attributes = { fill: plainValue(style.color), 'font-family': fontOf(style), 'font-size': SIZE };
	return {
		texts: lines.map((line, i) =>
			svgElement('text', { x: box.x, y: box.bottom + GAP + (i + 1) * LINE, ...attributes }, line)
		),
		bottom: box.bottom + (lines.length > 0 ? GAP + lines.length * LINE + (LINE - SIZE) : 0)
	};
}

function wrapped(text: string, fits: (line: string) => boolean): string[] {
	const lines: string[] = [];
	for (const [word] of text.matchAll(UNBROKEN)) {
		const last = lines.at(-1);
		if (last !== undefined && fits(last + word)) lines[lines.length - 1] += word;
		else lines.push(word);
	}
	return lines.map((line) => line.trimEnd());
}
