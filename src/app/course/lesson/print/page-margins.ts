/**
 * Returns CSS that prints the logo, the lesson's title and the page number in the page margins. The step's title can't
 * be included, because Chromium doesn't support `string-set`.
 */
export function pageMargins(title: string): string {
	const text = JSON.stringify(title).replace(/</g, '\\3c ');
	const face = 'font: 500 8pt system-ui, "Noto Sans CJK SC", sans-serif; color: #3f4c52;';
	return `@page {
	margin: 20mm 18mm;
	@top-left { content: "⬢ swarmlab"; ${face} }
	@top-right { content: ${text}; ${face} }
	@bottom-right { content: counter(page) " / " counter(pages); ${face} }
}`;
}
