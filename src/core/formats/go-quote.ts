/**
 * Quotes a string like Go's %q, except that most control characters get JSON's \u escapes instead of Go's \x escapes.
 */
export function goQuote(text: string): string {
	return JSON.stringify(text).replace(/\u007f/g, '\\x7f');
}
