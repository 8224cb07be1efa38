/** For text between tags, in HTML or XML. */
export function escapeText(text: string): string {
	return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** For text anywhere, also in an attribute. */
export function escapeHtml(text: string): string {
	return escapeText(text).replaceAll('"', '&quot;').replaceAll("'", '&#39;');
}
