let isAsked = false;

/**
 * Asks the browser not to evict the site's storage. Firefox prompts the user, so only call this for a project or a
 * class's work.
 */
export function askToPersist(): void {
	if (isAsked || typeof window === 'undefined' || window.parent !== window) return;
	isAsked = true;
	// `navigator.storage` is undefined over plain HTTP.
	(navigator.storage as Partial<StorageManager> | undefined)?.persist?.().catch(() => {});
}

/**
 * Returns true in Safari and in all browsers on iOS. WebKit's tracking prevention deletes a site's storage after seven
 * days of using the browser without interacting with the site. Web apps on the home screen are exempt.
 * Source: https://webkit.org/tracking-prevention/
 */
export function hasSevenDayLimit(): boolean {
	if (typeof window === 'undefined' || window.parent !== window) return false;
	// Chromium also calls itself AppleWebKit. Chrome for iOS is CriOS.
	const isWebKit = navigator.userAgent.includes('AppleWebKit') && !/Chrom(e|ium)\/|Android/.test(navigator.userAgent);
	return isWebKit && !matchMedia('(display-mode: standalone)').matches;
}
