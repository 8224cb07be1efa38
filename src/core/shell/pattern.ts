import { LimitError, LIMITS, nest } from '../sim/limits.ts';
import { regexOf } from '../formats/regex/regex.ts';
import { StepCounter } from '../sim/within-limits.ts';
import { POSIX_CLASSES } from './posix-regex.ts';
import { entryOf } from '../sim/table.ts';

/** In a pattern a backslash makes the next character plain. */
export function quotePattern(text: string): string {
	return text.replace(/[\\*?[\]()|!@+]/g, '\\$&');
}

/** Whether a text, with quoted characters behind backslashes, would be a pattern at all. */
export function isPattern(text: string): boolean {
	return /[*?[]|[@+!]\(/.test(text.replace(/\\./gs, ''));
}

export function unquotePattern(text: string): string {
	return text.replace(/\\(.)/gs, '$1');
}

interface MatchOptions {
	/** '*' stops at '/', and a leading dot has to be written: for file names. */
	isFileName?: boolean;
	ignoreCase?: boolean;
}

/** Whether a whole text matches a shell pattern (* ? […] and the extended @(…) ?(…) *(…) +(…) !(…)). */
export function matches(text: string, pattern: string, options: MatchOptions = {}): boolean {
	if (options.isFileName && text.startsWith('.') && !/^\\?\./.test(pattern)) return false;
	return regexOf(`^(?:${patternSource(pattern)})$`, options.ignoreCase ? 'siu' : 'su').test(text);
}

/** The regular expression a pattern stands for, unanchored. `lazy`: the shortest match, as ${x#…} wants it. */
export function patternSource(pattern: string, lazy = false): string {
	let source = '';
	const closing = closings(pattern);
	const steps = new StepCounter();
	steps.take(pattern.length / 16);
	for (let i = 0; i < pattern.length; i++) {
		if (source.length > LIMITS.patternSize) throw new LimitError('patternSize');
		const c = pattern[i]!;
		if (c === '\\') source += escape(pattern[++i] ?? '\\');
		else if ('@?*+!'.includes(c) && pattern[i + 1] === '(') {
			const close = closing.get(i + 1);
			if (close === undefined) {
				source += c === '*' ? '.*' : c === '?' ? '.' : escape(c);
				continue;
			}
			const inner = alternatives(pattern.slice(i + 2, close))
				.map((part) => nest(() => patternSource(part, lazy)))
				.join('|');
			if (c === '!') source += `(?:(?!(?:${inner})${nest(() => patternSource(pattern.slice(close + 1)))}$).*)`;
			else source += `(?:${inner})${c === '@' ? '' : c}`;
			i = close;
		} else if (c === '*') source += lazy ? '.*?' : '.*';
		else if (c === '?') source += '.';
		else if (c === '[') {
			const mayClose = pattern.includes(']', i);
			const bracket = mayClose ? bracketSource(pattern, i) : undefined;
			if (bracket) {
				source += bracket.source;
				i = bracket.end;
			} else {
				source += '\\[';
				if (mayClose) steps.take(pattern.length - i);
			}
		} else source += escape(c);
	}
	return source;
}

/** `${x#pattern}`, and the same with ##, % and %%. */
export function withoutMatch(value: string, pattern: string, operator: string): string {
	const isPrefix = operator.startsWith('#');
	const isShortest = operator.length === 1;
	if (!isPrefix) {
		const match = regexOf(`^(${isShortest ? '.*' : '.*?'})(?:${patternSource(pattern)})$`, 'su').exec(value);
		return match?.[1] ?? value;
	}
	if (!/[@?*+!]\(/.test(pattern))
		return value.slice(regexOf(`^(?:${patternSource(pattern, isShortest)})`, 'su').exec(value)?.[0].length ?? 0);
	// Among alternatives, the first one that matches isn't always the shortest or the longest.
	const whole = regexOf(`^(?:${patternSource(pattern)})$`, 'su');
	const steps = new StepCounter();
	for (let n = 0; n <= value.length; n++) {
		const end = isShortest ? n : value.length - n;
		steps.take(1 + end / 8);
		if ((value.codePointAt(end - 1) ?? 0) <= 0xffff && whole.test(value.slice(0, end))) return value.slice(end);
	}
	return value;
}

function escape(c: string): string {
	return c.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&').replace('\\-', '-');
}

/** For each `(`, where its `)` is. */
function closings(pattern: string): Map<number, number> {
	const found = new Map<number, number>();
	const open: number[] = [];
	for (let i = 0; i < pattern.length; i++) {
		if (pattern[i] === '\\') i++;
		else if (pattern[i] === '(') open.push(i);
		else if (pattern[i] === ')' && open.length > LIMITS.nesting) throw new LimitError('nesting');
		else if (pattern[i] === ')' && open.length > 0) found.set(open.pop()!, i);
	}
	return found;
}

function alternatives(text: string): string[] {
	const parts = [''];
	let depth = 0;
	for (let i = 0; i < text.length; i++) {
		const c = text[i]!;
		if (c === '\\') parts[parts.length - 1] += c + (text[++i] ?? '');
		else if (c === '|' && depth === 0) parts.push('');
		else {
			if (c === '(') depth++;
			if (c === ')') depth--;
			parts[parts.length - 1] += c;
		}
	}
	return parts;
}

/** `[[:word:]]` is bash's own. */
const CLASSES: Readonly<Record<string, string>> = { ...POSIX_CLASSES, word: '\\w' };

export function bracketSource(pattern: string, open: number): { source: string; end: number } | undefined {
	let i = open + 1;
	let negated = false;
	if (pattern[i] === '!' || pattern[i] === '^') {
		negated = true;
		i++;
	}
	let body = '';
	for (let first = true; i < pattern.length; first = false) {
		if (pattern[i] === ']' && !first) return { source: `[${negated ? '^' : ''}${body}]`, end: i };
		const named = /^\[:(\w+):\]/.exec(pattern.slice(i));
		if (named) {
			body += entryOf(CLASSES, named[1]!) ?? '';
			i += named[0].length;
			continue;
		}
		const from = memberAt(pattern, i);
		i = from.end;
		if (pattern[i] !== '-' || (pattern[i + 1] ?? ']') === ']') {
			body += classEscape(from.character);
			continue;
		}
		const to = memberAt(pattern, i + 1);
		i = to.end;
		// A range backwards has nobody in it.
		if (from.character.codePointAt(0)! <= to.character.codePointAt(0)!)
			body += `${classEscape(from.character)}-${classEscape(to.character)}`;
	}
	return undefined;
}

/** A character of a bracket, behind a backslash or not. */
function memberAt(pattern: string, at: number): { character: string; end: number } {
	const start = pattern[at] === '\\' && at + 1 < pattern.length ? at + 1 : at;
	const character = String.fromCodePoint(pattern.codePointAt(start)!);
	return { character, end: start + character.length };
}

function classEscape(c: string): string {
	return /[\\\]^[-]/.test(c) ? `\\${c}` : c;
}
