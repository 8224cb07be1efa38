/**
 * Copies text. Over plain http browsers have no `navigator.clipboard`, but they still copy what's selected in a field.
 * @returns false if the browser refuses both
 */
export async function copyText(text: string): Promise<boolean> {
	try {
		// Some browsers neither copy nor refuse while the page is in the background.
		await Promise.race([navigator.clipboard.writeText(text), refusal()]);
		return true;
	} catch {
		const focused = document.activeElement;
		const field = document.createElement('textarea');
		field.value = text;
		field.className = 'visually-hidden';
		// In an open dialog, nothing outside can take the focus.
		(document.querySelector('dialog[open]') ?? document.body).append(field);
		field.select();
		const isCopied = document.execCommand('copy');
		field.remove();
		if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
		return isCopied;
	}
}

function refusal(): Promise<never> {
	return new Promise((_, reject) => setTimeout(() => reject(new Error('no answer')), 1000));
}
