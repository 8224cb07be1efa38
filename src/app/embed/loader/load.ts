/** The <script> element of embed.js. `currentScript` is null if it was loaded as a module. */
export const script =
	(document.currentScript as HTMLScriptElement | null) ??
	document.querySelector<HTMLScriptElement>('script[src*="embed.js"]')!;
export const site = new URL('.', script.src || location.href);

/**
 * Loads a file with a <script> element, so that it needs no more CSP or CORS permissions than embed.js.
 * @returns the element, on which the loaded script has set its exports
 */
export function load<Left>(file: string): Promise<Left> {
	const request = document.createElement('script');
	request.src = site.href + file;
	request.nonce = script.nonce;
	return new Promise((resolve) => {
		request.onload = request.onerror = () => resolve(request as Left);
		document.head.append(request);
	});
}
