/** Resolves when the document has been parsed. An async script can run before an element's content exists. */
export async function whenParsed(): Promise<void> {
	if (document.readyState === 'loading')
		await new Promise((resolve) => document.addEventListener('readystatechange', resolve, { once: true }));
}
