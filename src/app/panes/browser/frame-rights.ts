const RIGHTS = 'allow-same-origin allow-forms';
let rights: string | undefined;

/**
 * The `sandbox` attribute for the frame with a simulated page. We follow its links and forms with event listeners. Safari only
 * calls these if the frame allows scripts (https://bugs.webkit.org/show_bug.cgi?id=218086). The page's own scripts don't run
 * there either: `frameSource` gives it a policy against them.
 */
export function frameRights(): string {
	return (rights ??= hearsEvents() ? RIGHTS : `${RIGHTS} allow-scripts`);
}

/** Whether a listener in a frame without scripts is called. */
function hearsEvents(): boolean {
	const frame = document.createElement('iframe');
	frame.setAttribute('sandbox', RIGHTS);
	frame.hidden = true;
	document.body.append(frame);
	let isHeard = false;
	frame.contentDocument?.addEventListener('click', () => (isHeard = true));
	frame.contentDocument?.dispatchEvent(new Event('click'));
	frame.remove();
	return isHeard;
}
