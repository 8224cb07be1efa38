/**
 * The size of a terminal. Output only renders correctly at its original size, so recorded output contains a private
 * escape sequence (a size mark) wherever the size changes.
 */
export interface TerminalSize {
	columns: number;
	rows: number;
}

const MARK = /\x1b\]7770;([1-9]\d{0,2});([1-9]\d{0,2})\x07/g;

export const sizeMark = ({ columns, rows }: TerminalSize): string => `\x1b]7770;${columns};${rows}\x07`;

/** Removes size marks, so that a program's output can't change the terminal's size. */
export const withoutSizeMarks = (text: string): string => text.replace(MARK, '');

/** Returns the last size mark in `text`, or '' if there is none. */
export const lastSizeMark = (text: string): string => text.match(MARK)?.at(-1) ?? '';

/** Splits output at its size marks. The first piece has no size, because it precedes all marks. */
export function splitAtSizeMarks(output: string): { size?: TerminalSize; text: string }[] {
	const [first = '', ...rest] = output.split(MARK);
	const pieces: { size?: TerminalSize; text: string }[] = [{ text: first }];
	for (let i = 0; i < rest.length; i += 3)
		pieces.push({ size: { columns: Number(rest[i]), rows: Number(rest[i + 1]) }, text: rest[i + 2]! });
	return pieces;
}
