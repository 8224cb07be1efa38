/** A text as Go's %q writes it. Not modelled: what JSON writes with \\u and Go with \\x. */
export function goQuote(text: string): string {
	return JSON.stringify(text).replace(/\u007f/g, '\\x7f');
}
