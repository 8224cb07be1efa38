/** Escapes text for use in HTML or XML, between tags or in a double-quoted attribute. */
export function escapeText(text: string): string {
	return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}

/** Like `escapeText`, but also escapes apostrophes. Used by the simulated web applications. */
export function escapeHtml(text: string): string {
	return escapeText(text).replaceAll("'", '&#39;');
}
