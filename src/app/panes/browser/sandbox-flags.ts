const BASE_FLAGS = 'allow-same-origin allow-forms';
let cachedFlags: string | undefined;

/**
 * Returns the `sandbox` attribute for the iframe that shows simulated pages. Safari only calls our event listeners if
 * the iframe allows scripts (https://bugs.webkit.org/show_bug.cgi?id=218086). The CSP in `frameSource` still blocks the
 * page's own scripts.
 */
export function sandboxFlags(): string {
	return (cachedFlags ??= listenersWorkInSandbox() ? BASE_FLAGS : `${BASE_FLAGS} allow-scripts`);
}

/** Returns true if this browser calls event listeners in an iframe that doesn't allow scripts. */
function listenersWorkInSandbox(): boolean {
	const frame = document.createElement('iframe');
	frame.setAttribute('sandbox', BASE_FLAGS);
	frame.hidden = true;
	document.body.append(frame);
	let wasCalled = false;
	frame.contentDocument?.addEventListener('click', () => (wasCalled = true));
	frame.contentDocument?.dispatchEvent(new Event('click'));
	frame.remove();
	return wasCalled;
}
