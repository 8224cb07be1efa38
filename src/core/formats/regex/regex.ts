import { compile, groupsOf, type Compiled } from './compile.ts';
import { nextPosition, Search } from './search.ts';

/** A match result: the whole match at index 0, followed by the capture groups. */
export type Match = readonly [string, ...(string | undefined)[]] & { readonly index: number };

/**
 * Matches short patterns without quantifiers, alternation or backreferences. They can't backtrack, so the native RegExp
 * runs them safely.
 */
const PLAIN = /^(?:[^*+?{|\\]|\\[^\dkK]){0,64}$/;

/**
 * A regular expression with a bounded running time. Use it for all user-supplied patterns, because a native RegExp can
 * backtrack exponentially and can't be interrupted.
 */
export class Regex {
	readonly groups: number;
	private readonly compiled: Compiled;
	private readonly plain: RegExp | undefined;

	/** Prefer `regexOf`, which caches compiled patterns. */
	constructor(
		source: string,
		private readonly flags: string
	) {
		const names = groupsOf(source);
		const native = new RegExp(source, `${flags}g`);
		this.groups = names.length;
		this.compiled = compile(source, flags, names);
		this.plain = PLAIN.test(source) ? native : undefined;
	}

	/** Returns true if the pattern matches anywhere in the text. @throws LimitError */
	test(text: string): boolean {
		if (this.plain) return text.search(this.plain) >= 0;
		return new Search(this.compiled, this.flags, text).next(0) !== undefined;
	}

	/** Returns the first match, if any. @throws LimitError */
	exec(text: string): Match | undefined {
		return this.matchAll(text).next().value;
	}

	/** Yields all non-overlapping matches. @throws LimitError */
	*matchAll(text: string): Generator<Match, undefined> {
		if (this.plain) {
			for (const match of text.matchAll(this.plain)) yield match as unknown as Match;
			return;
		}
		const search = new Search(this.compiled, this.flags, text);
		for (let from = 0, slots; (slots = search.next(from));) {
			const [index, end] = [slots[0]!, slots[1]!];
			const match: [string, ...(string | undefined)[]] = [text.slice(index, end)];
			for (let slot = 2; slot <= 2 * this.groups; slot += 2)
				match.push(slots[slot + 1]! < 0 ? undefined : text.slice(slots[slot], slots[slot + 1]));
			from = end > index ? end : nextPosition(text, end, this.flags);
			yield Object.assign(match, { index });
		}
	}
}

const MAX_CACHED = 64;
const cache = new Map<string, Regex>();

/**
 * Compiles a pattern, or returns it from the cache.
 * @param source the pattern, in JavaScript syntax
 * @param flags any of `i`, `m`, `s` and `u`
 * @throws SyntaxError, LimitError
 */
export function regexOf(source: string, flags = ''): Regex {
	const key = `${flags}/${source}`;
	let regex = cache.get(key);
	if (!regex) {
		regex = new Regex(source, flags);
		if (cache.size >= MAX_CACHED) cache.clear();
		cache.set(key, regex);
	}
	return regex;
}

/** Like `regexOf`, but returns undefined on a syntax error. @throws LimitError */
export function regexIfValid(source: string, flags = ''): Regex | undefined {
	try {
		return regexOf(source, flags);
	} catch (error) {
		if (error instanceof SyntaxError) return undefined;
		throw error;
	}
}
