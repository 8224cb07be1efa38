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

/**
 * Copies a text that takes a while to make. Call it right at the click, because browsers only allow copying then.
 * @returns undefined if there's no text after all
 */
export async function copyLater(made: Promise<string | undefined>): Promise<boolean | undefined> {
	const blob = made.then((text) => {
		if (text === undefined) throw new Error('there is nothing to copy');
		return new Blob([text], { type: 'text/plain' });
	});
	const write = async (): Promise<void> => navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
	const written = Promise.all([write(), blob]);
	written.catch(() => {});
	const text = await made;
	if (text === undefined) return undefined;
	return Promise.race([written, rejectAfterTimeout()]).then(
		() => true,
		() => copyText(text)
	);
}

function rejectAfterTimeout(): Promise<never> {
	return new Promise((_, reject) => setTimeout(() => reject(new Error('no answer')), 1000));
}
