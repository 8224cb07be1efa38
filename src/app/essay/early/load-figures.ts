/**
 * Loads the figures' scripts after the first paint, so that they don't compete with the page's content for bandwidth.
 */
export function loadFigures(): void {
	const note = document.getElementById('missing')!;
	note.querySelector('button')!.onclick = () => location.reload();
	const showError = (): void => void (note.hidden = false);
	addEventListener('vite:preloadError', showError);
	const scripts = document.importNode(document.querySelector<HTMLTemplateElement>('#scripts')!.content, true);
	for (const script of scripts.querySelectorAll('script')) script.onerror = showError;
	requestAnimationFrame(() => setTimeout(() => document.head.append(scripts)));
}
