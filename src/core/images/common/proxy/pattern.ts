import { groupsOf } from '../../../formats/regex/compile.ts';
import { regexIfValid, type Regex } from '../../../formats/regex/regex.ts';

/** A pattern of a configuration file, in the syntax of PCRE or Go. */
export interface Pattern {
	regex: Regex;
	/** The name of each group, or ''. */
	names: readonly string[];
}

/** @returns undefined if the syntax is wrong */
export function patternOf(text: string, ignoresCase = false): Pattern | undefined {
	const source = text.replace(/^(\^?)\(\?i\)/, '$1');
	const plain = source.replaceAll('(?P<', '(?<');
	const regex = regexIfValid(plain, ignoresCase || source !== text ? 'i' : '');
	return regex && { regex, names: groupsOf(plain) };
}
