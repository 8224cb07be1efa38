type Typeface = 'mono' | 'sans';
type Weight = 500 | 600;

const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]/;
const NARROW = /[ijltfr.,:;'|()[\]!\u202f]/;
const MAX_CACHE_SIZE = 4000;

let context: CanvasRenderingContext2D | null | undefined;
const families = new Map<string, string>();
const measured = new Map<string, number>();

let sansWidth = typeof document === 'undefined' ? undefined : measure;

/** Replaces the function that measures sans-serif text. Used when diagrams are prerendered without a DOM. */
export function measureWith(width: typeof measure): void {
	sansWidth = width;
}

/**
 * Returns the width of `text` at font size `px`. Sans-serif text is measured if possible, and estimated otherwise.
 * Monospace characters always count as 0.6 em, so the result doesn't depend on whether the font has loaded.
 */
export function textWidth(text: string, px: number, face: Typeface = 'sans', weight: Weight = 500): number {
	if (face === 'sans' && sansWidth) return sansWidth(text, px, weight);
	if (face === 'mono' && !WIDE.test(text)) return text.length * 0.6 * px;
	let ems = 0;
	for (const sign of text) {
		if (WIDE.test(sign)) ems += 1;
		else if (face === 'mono') ems += 0.6;
		else if (NARROW.test(sign)) ems += 0.32;
		else ems += /[A-ZMW]/.test(sign) ? 0.68 : 0.56;
	}
	return ems * px;
}

function measure(text: string, px: number, weight: number): number {
	// Include the language in the cache key, because the font family depends on it.
	const key = `${document.documentElement.lang} ${weight} ${px} ${text}`;
	const known = measured.get(key);
	if (known !== undefined) return known;
	context ??= document.createElement('canvas').getContext('2d');
	if (!context) return text.length * px * 0.6;
	context.font = `${weight} ${px}px ${sansFamily()}`;
	const { width } = context.measureText(text);
	if (measured.size > MAX_CACHE_SIZE) measured.clear();
	measured.set(key, width);
	return width;
}

/**
 * Returns the page's sans-serif font family. Cached per language, because getComputedStyle forces a style
 * recalculation.
 */
function sansFamily(): string {
	const root = document.documentElement;
	const family = families.get(root.lang) ?? getComputedStyle(root).getPropertyValue('--sans');
	families.set(root.lang, family);
	return family;
}

/** Returns the first of `wordings` that fits into `width`, or '' if none does. Labels are never truncated. */
export function firstThatFits(
	wordings: readonly string[],
	width: number,
	px: number,
	face: Typeface = 'sans',
	weight: Weight = 500
): string {
	return wordings.find((wording) => textWidth(wording, px, face, weight) <= width) ?? '';
}

/** Wraps text into lines no wider than `width`. Prefers to break at punctuation, unless that needs more lines. */
export function wrap(text: string, width: number, px: number, face: Typeface = 'sans', weight: Weight = 500): string[] {
	const words = text.match(/(?:[^\s\u2e80-\uffef]+|（?[\u2e80-\uffef])[，。：；、）]*\s*/g) ?? [];
	const lines = fillLines(words, width, px, face, weight);
	const clauses = text.split(/(?<=[，：；。]|[,:.] )/);
	if (clauses.some((clause) => textWidth(clause.trimEnd(), px, face, weight) > width)) return lines;
	const byClause = fillLines(clauses, width, px, face, weight);
	return byClause.length <= lines.length ? byClause : lines;
}

/** Wraps a name into lines no wider than `width`, breaking after one of `_-./:` if possible. */
export function wrapName(
	name: string,
	width: number,
	px: number,
	face: Typeface = 'mono',
	weight: Weight = 500
): string[] {
	return fillLines(name.split(/(?<=[-_./: ])/), width, px, face, weight);
}

/** Puts as many pieces on each line as fit. A piece that's wider than a line is broken anywhere. */
function fillLines(pieces: readonly string[], width: number, px: number, face: Typeface, weight: Weight): string[] {
	const fits = (text: string): boolean => textWidth(text.trimEnd(), px, face, weight) <= width;
	const lines: string[] = [];
	for (const piece of pieces.flatMap((whole) => (fits(whole) ? [whole] : Array.from(whole)))) {
		const last = lines.at(-1);
		if (last !== undefined && fits(last + piece)) lines[lines.length - 1] = last + piece;
		else lines.push(piece);
	}
	return lines.map((line) => line.trimEnd());
}
