/** Does something in a task of its own, once the browser has drawn the next frame. */
export function afterFrame(act: () => void): void {
	requestAnimationFrame(() => setTimeout(act));
}
