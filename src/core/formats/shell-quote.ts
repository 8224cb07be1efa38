/** Wraps text in single quotes, so that a shell treats it as one literal word. */
export function singleQuoted(text: string): string {
	return `'${text.replaceAll("'", "'\\''")}'`;
}

/** Quotes text as a single shell word, unless it is safe without quotes. */
export function shellQuote(text: string): string {
	return /^[\w@%+=:,./-]+$/.test(text) ? text : singleQuoted(text);
}

/** Joins arguments into a shell command line, quoting them where needed. */
export function quoteArguments(args: readonly string[]): string {
	return args.map(shellQuote).join(' ');
}

/** Makes text safe for a shell comment, by replacing line breaks and other control characters with spaces. */
export function commentText(text: string): string {
	return text.replace(/[\x00-\x1f\x7f-\x9f\u2028\u2029]+/g, ' ').trim();
}
