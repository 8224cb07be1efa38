const SLICE_MS = 30;

/**
 * Returns a function to await regularly during long computations. It yields to the browser every `SLICE_MS`, so that
 * the page can render.
 */
export function createYielder(): () => Promise<void> {
	let last = performance.now();
	return async () => {
		if (performance.now() - last < SLICE_MS) return;
		await new Promise((resolve) => setTimeout(resolve));
		last = performance.now();
	};
}
