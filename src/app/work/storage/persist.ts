let isAsked = false;

/** Asks the browser not to delete what's stored. Firefox passes the question on, so call it once there's something to lose. */
export function askToPersist(): void {
	if (isAsked || typeof window === 'undefined' || window.parent !== window) return;
	isAsked = true;
	// Pages over plain http don't have it.
	(navigator.storage as Partial<StorageManager> | undefined)?.persist?.().catch(() => {});
}
