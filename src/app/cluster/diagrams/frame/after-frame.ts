/** Runs a callback in a separate task after the browser has painted the next frame. */
export function afterFrame(callback: () => void): void {
	requestAnimationFrame(() => setTimeout(callback));
}
