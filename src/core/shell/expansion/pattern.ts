import { LimitError, LIMITS, nest } from '../../sim/limits/limits.ts';
import { regexOf } from '../../formats/regex/regex.ts';
import { StepCounter } from '../../sim/limits/within-limits.ts';
import { POSIX_CLASSES } from './posix-classes.ts';
import { entryOf } from '../../sim/table.ts';

/** Escapes special characters, so that the text matches literally in a shell pattern. */
export function quotePattern(text: string): string {
	return text.replace(/[\\*?[\]()|!@+]/g, '\\$&');
}

/** Returns true if the text contains unescaped wildcards. */
export function isPattern(text: string): boolean {
	return /[*?[]|[@+!]\(/.test(text.replace(/\\./gs, ''));
}

export function unquotePattern(text: string): string {
	return text.replace(/\\(.)/gs, '$1');
}

interface MatchOptions {
	/** True if a leading dot must be matched explicitly, as in file name globbing. */
	isFileName?: boolean;
	ignoreCase?: boolean;
}

/** Returns true if the whole text matches a shell pattern. Supports extended globs such as `@(a|b)`. */
export function matches(text: string, pattern: string, options: MatchOptions = {}): boolean {
	if (options.isFileName && text.startsWith('.') && !/^\\?\./.test(pattern)) return false;
	return regexOf(`^(?:${patternSource(pattern)})$`, options.ignoreCase ? 'siu' : 'su').test(text);
}

/**
 * Converts a shell pattern to the source of an unanchored regular expression. With `lazy`, `*` matches as little as
 * possible.
 */
export function patternSource(pattern: string, lazy = false): string {
	let source = '';
	const closing = matchParentheses(pattern);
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

/** Removes a matching prefix or suffix, as in `${x#pattern}`. The operator is `#`, `##`, `%` or `%%`. */
export function withoutMatch(value: string, pattern: string, operator: string): string {
	const isPrefix = operator.startsWith('#');
	const isShortest = operator.length === 1;
	if (!isPrefix) {
		const match = regexOf(`^(${isShortest ? '.*' : '.*?'})(?:${patternSource(pattern)})$`, 'su').exec(value);
		return match?.[1] ?? value;
	}
	if (!/[@?*+!]\(/.test(pattern))
		return value.slice(regexOf(`^(?:${patternSource(pattern, isShortest)})`, 'su').exec(value)?.[0].length ?? 0);
	// Try each prefix length in turn, because a regex picks the first alternative that matches, not the shortest or
	// longest.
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

/** Maps the index of each `(` to the index of its matching `)`. */
function matchParentheses(pattern: string): Map<number, number> {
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

/** The POSIX character classes, plus bash's `[[:word:]]` extension. */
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
		// A reversed range such as `z-a` matches nothing.
		if (from.character.codePointAt(0)! <= to.character.codePointAt(0)!)
			body += `${classEscape(from.character)}-${classEscape(to.character)}`;
	}
	return undefined;
}

/** Reads one character of a bracket expression, which may be escaped with a backslash. */
function memberAt(pattern: string, at: number): { character: string; end: number } {
	const start = pattern[at] === '\\' && at + 1 < pattern.length ? at + 1 : at;
	const character = String.fromCodePoint(pattern.codePointAt(start)!);
	return { character, end: start + character.length };
}

function classEscape(c: string): string {
	return /[\\\]^[-]/.test(c) ? `\\${c}` : c;
}
