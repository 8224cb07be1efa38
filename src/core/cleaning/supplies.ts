import { stringsIn } from '../formats/strings-in.ts';
import { COMMANDS } from '../redaction/docker-syntax.ts';
import { PROGRAMS } from '../redaction/harmless.ts';
import { isDistinctive } from '../redaction/hidden.ts';
import { Knowledge } from '../redaction/setup/scan.ts';
import { findValues } from './find-values.ts';

/** The words of Docker, the shell and stack files, which a password may happen to contain. */
const VOCABULARY = [
	...[...COMMANDS].map(([path, { flags }]) => `${path} ${flags.map(({ name }) => `--${name}`).join(' ')}`),
	...PROGRAMS,
	'services environment networks volumes secrets configs external healthcheck placement constraints localhost password PASSWORD'
].join('\n');

/** A saved file counts as a supplied one if at least this share of its lines is supplied. */
const SUPPLIED_SHARE = 0.85;

/** The texts that a lesson, a cluster's first files or an example has supplied. They're public, so they needn't be hidden. */
export class Supplies {
	private readonly texts: string[];
	private readonly all: string;
	private readonly lines: ReadonlySet<string>;

	/** @param data anything that contains the supplied texts */
	constructor(data: unknown) {
		this.texts = [...new Set(stringsIn(data))];
		this.all = this.texts.join('\n');
		// A change to a file has a sign before each line.
		this.lines = new Set(this.all.split('\n').flatMap((line) => [line.trim(), line.slice(1).trim()]));
	}

	hasLine(line: string): boolean {
		return this.lines.has(line.trim());
	}

	/** Returns true for a supplied file with a few changes. Lines such as `ports:` don't count, because all stack files have them. */
	hasMostOf(text: string): boolean {
		const lines = text.split('\n').filter((line) => /[^\s:]/.test(line.trimEnd().slice(-1)));
		return lines.filter((line) => this.hasLine(line)).length >= lines.length * SUPPLIED_SHARE;
	}

	/** Returns true if the value is supplied. A plain word such as `manager` has to be a password there, too. */
	has(value: string, isPassword: boolean): boolean {
		const texts = this.texts.filter((text) => wholeWords(text, value).length > 0);
		if (!isPassword || isDistinctive(value)) return texts.length > 0;
		const isQuoted = (text: string): boolean => text.trim() === value || text.includes(`<code>${value}</code>`);
		const isUsed = (text: string): boolean =>
			findValues({ text, kind: 'command', name: '' }, new Knowledge()).hits.some(
				({ excerpt }) => excerpt.text === value
			);
		return texts.some((text) => isQuoted(text) || isUsed(text));
	}

	/** Returns true if a supplied text or Docker's vocabulary contains this text, so that finding it doesn't point to a password. */
	isCommon(text: string): boolean {
		return this.all.includes(text) || VOCABULARY.includes(text);
	}
}

/** Returns the positions of a part in a text. */
export function positionsOf(text: string, part: string): number[] {
	const positions: number[] = [];
	for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length)) positions.push(at);
	return positions;
}

/** Like `positionsOf`, but only where the part isn't inside a longer word. */
export const wholeWords = (text: string, part: string): number[] =>
	positionsOf(text, part).filter(
		(at) =>
			!/[\p{L}\p{N}_]/u.test((text[at - 1] ?? '') + (text[at + part.length] ?? '')) || text.slice(at - 2, at) === '-p'
	);
