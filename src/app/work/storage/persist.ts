let isAsked = false;

/**
 * Asks the browser not to evict the site's storage. Firefox prompts the user, so only call this once there's work worth
 * keeping.
 */
export function askToPersist(): void {
	if (isAsked || typeof window === 'undefined' || window.parent !== window) return;
	isAsked = true;
	// `navigator.storage` is undefined over plain HTTP.
	(navigator.storage as Partial<StorageManager> | undefined)?.persist?.().catch(() => {});
}
