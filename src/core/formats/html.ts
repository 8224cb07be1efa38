/** For text between tags or in double quotes, in HTML or XML. */
export function escapeText(text: string): string {
	return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}

/** Also escapes apostrophes, as the simulated web applications do. */
export function escapeHtml(text: string): string {
	return escapeText(text).replaceAll("'", '&#39;');
}
