/** One word for a shell, always in quotes. */
export function singleQuoted(text: string): string {
	return `'${text.replaceAll("'", "'\\''")}'`;
}

/** One word for a shell, in quotes only if it needs them. */
export function shellQuote(text: string): string {
	return /^[\w@%+=:,./-]+$/.test(text) ? text : singleQuoted(text);
}

/** A command line that gives exactly these arguments. */
export function quoteArguments(args: readonly string[]): string {
	return args.map(shellQuote).join(' ');
}

/** For a comment: a line break would end it, and other control characters could do anything in a terminal. */
export function commentText(text: string): string {
	return text.replace(/[\x00-\x1f\x7f-\x9f\u2028\u2029]+/g, ' ').trim();
}
