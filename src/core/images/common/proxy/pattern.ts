import { groupsOf } from '../../../formats/regex/compile.ts';
import { regexIfValid, type Regex } from '../../../formats/regex/regex.ts';

/** A regular expression from a configuration file, in PCRE or Go syntax. */
export interface Pattern {
	regex: Regex;
	/** The name of each capture group, or '' for an unnamed group. */
	names: readonly string[];
}

/** Compiles a PCRE or Go regular expression. Returns undefined if the syntax is invalid. */
export function compilePattern(text: string, ignoresCase = false): Pattern | undefined {
	const source = text.replace(/^(\^?)\(\?i\)/, '$1');
	const plain = source.replaceAll('(?P<', '(?<');
	const regex = regexIfValid(plain, ignoresCase || source !== text ? 'i' : '');
	return regex && { regex, names: groupsOf(plain) };
}
