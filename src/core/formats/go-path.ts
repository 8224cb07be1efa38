import { regexIfValid, type Regex } from './regex/regex.ts';

/**
 * A pattern as Go's path.Match has it; undefined for one that is malformed.
 * @param hasDoubleStar `**` stands for any number of directories, as in .dockerignore
 */
export function pathPattern(text: string, hasDoubleStar = false): Regex | undefined {
	let source = '';
	for (const [part] of text.matchAll(/\*\*\/?|\[\^?(?:\\.|[^\\\]])+\]|\\.|./gs)) {
		if (part.startsWith('**') && hasDoubleStar) source += part === '**' ? '.*' : '(?:.*/)?';
		else if (part.startsWith('*')) source += part.replace(/\*+/, '[^/]*');
		else if (part === '?') source += '[^/]';
		else if (part.length > 1) source += part;
		else if (/[[\\]/.test(part)) return undefined;
		else source += part.replace(/[.+^${}()|\]]/, '\\$&');
	}
	return regexIfValid(`^${source}$`);
}
