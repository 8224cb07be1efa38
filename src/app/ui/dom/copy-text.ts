/**
 * Copies text to the clipboard. Falls back to `execCommand`, because `navigator.clipboard` is unavailable over plain
 * HTTP.
 * @returns false if both methods fail
 */
export async function copyText(text: string): Promise<boolean> {
	try {
		// Use a timeout, because some browsers never settle this promise while the page is in the background.
		await Promise.race([navigator.clipboard.writeText(text), rejectAfterTimeout()]);
		return true;
	} catch {
		const focused = document.activeElement;
		const field = document.createElement('textarea');
		field.value = text;
		field.className = 'visually-hidden';
		// Put the field inside any open dialog, because elements outside a modal dialog can't be focused.
		(document.querySelector('dialog[open]') ?? document.body).append(field);
		field.select();
		const isCopied = document.execCommand('copy');
		field.remove();
		if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
		return isCopied;
	}
}

function rejectAfterTimeout(): Promise<never> {
	return new Promise((_, reject) => setTimeout(() => reject(new Error('no answer')), 1000));
}
