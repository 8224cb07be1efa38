import { requireMemory, WORD_SIZE } from '../../sim/limits/limits.ts';
import { spend } from '../../sim/process.ts';
import { CHARACTERS_PER_STEP } from '../../sim/stream.ts';

export interface Piece {
	text: string;
	/** True if the text is protected from word splitting and globbing. */
	isQuoted: boolean;
}

/** Collects the fields that result from expanding one word. */
export class Fields {
	readonly done: Piece[][] = [];
	private current: Piece[] | undefined;
	private size = 0;

	/** @param ifs The field separators, or undefined to disable word splitting. */
	constructor(readonly ifs: string | undefined) {}

	add(text: string, isQuoted: boolean): void {
		if (text === '' && !isQuoted) return;
		requireMemory((this.size += text.length + WORD_SIZE));
		spend(0.25 + text.length / CHARACTERS_PER_STEP);
		(this.current ??= []).push({ text, isQuoted });
	}

	/** Adds the result of an unquoted expansion, splitting it at IFS characters (POSIX 2.6.5). */
	addSplit(text: string): void {
		const { ifs } = this;
		if (ifs === undefined || ifs === '') return this.add(text, false);
		const isSpace = (c: string | undefined): boolean => c !== undefined && ifs.includes(c) && ' \t\n'.includes(c);
		let start = 0;
		for (let i = 0; i < text.length;) {
			if (!ifs.includes(text[i]!)) {
				i++;
				continue;
			}
			this.add(text.slice(start, i), false);
			while (isSpace(text[i])) i++;
			const isDelimiter = i < text.length && ifs.includes(text[i]!);
			if (isDelimiter) i++;
			while (isSpace(text[i])) i++;
			this.end(isDelimiter);
			start = i;
		}
		this.add(text.slice(start), false);
	}

	/** Ends the current field. If no field was started, `force` adds an empty field. */
	end(force = false): void {
		if (this.current) this.done.push(this.current);
		else if (force) {
			requireMemory((this.size += WORD_SIZE));
			this.done.push([]);
		}
		this.current = undefined;
	}
}

/** The quoting context in which part of a word is expanded. */
export interface QuoteContext {
	/** True inside double quotes or a here-document. */
	inQuotes: boolean;
	/** True if literal text is also split into fields, as in the default value of `${x:-a b}`. */
	splitsText?: boolean;
}

export const UNQUOTED: QuoteContext = { inQuotes: false };
export const QUOTED: QuoteContext = { inQuotes: true };

export function textOf(pieces: readonly Piece[]): string {
	return pieces.map((piece) => piece.text).join('');
}
