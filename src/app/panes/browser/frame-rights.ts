const RIGHTS = 'allow-same-origin allow-forms';
let rights: string | undefined;

/**
 * Returns the `sandbox` attribute for the iframe that shows simulated pages. Safari only calls our event listeners if
 * the iframe allows scripts (https://bugs.webkit.org/show_bug.cgi?id=218086). The CSP in `frameSource` still blocks the
 * page's own scripts.
 */
export function frameRights(): string {
	return (rights ??= hearsEvents() ? RIGHTS : `${RIGHTS} allow-scripts`);
}

/** Returns true if this browser calls event listeners in an iframe that doesn't allow scripts. */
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
