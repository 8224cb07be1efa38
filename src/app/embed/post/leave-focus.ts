/**
 * Prevents the panel from stealing the focus from the post. Otherwise, a block that opens `vi` or switches terminals
 * would move the focus and open a phone's keyboard.
 */
export function leaveFocusInPost(): void {
	// Also allow focusing shortly after a tap, because tapping a button on a phone doesn't focus its frame.
	const TAP_MS = 1000;
	let tappedAt = -Infinity;
	for (const type of ['pointerdown', 'click']) addEventListener(type, () => (tappedAt = performance.now()), true);
	for (const { prototype } of [HTMLElement, SVGElement]) {
		const focus = Reflect.get(prototype, 'focus');
		prototype.focus = function (options?: FocusOptions): void {
			if (document.hasFocus() || performance.now() - tappedAt < TAP_MS) focus.call(this, options);
		};
	}
}
