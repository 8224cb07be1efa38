const PRESSABLE = 'a, button, input, label, select, summary, [role=button], [data-mark]';
/** A click belongs to a touch if it comes within this many ms after the finger has lifted. */
const CLICK_MS = 500;

const elementsOf = (event: Event): Element[] => event.composedPath().filter((one) => one instanceof Element);

/**
 * Lets a touch only press what it began on. A browser sends the click to whatever is under the finger when it lifts, and
 * by then, the touch may have revealed a control or closed a menu, or a row may have moved.
 */
export function guardTaps(): void {
	let touch: { began: Element[]; liftedAt: number } | undefined;
	const first = { capture: true };
	window.addEventListener(
		'pointerdown',
		(event) => (touch = event.pointerType === 'mouse' ? undefined : { began: elementsOf(event), liftedAt: -Infinity }),
		first
	);
	window.addEventListener('pointerup', ({ timeStamp }) => touch && (touch.liftedAt = timeStamp), first);
	window.addEventListener(
		'click',
		(event) => {
			if (!touch || event.detail === 0) return;
			const { began, liftedAt } = touch;
			touch = undefined;
			const pressed = elementsOf(event).find((one) => one.matches(PRESSABLE));
			if (!pressed || began.includes(pressed) || event.timeStamp - liftedAt > CLICK_MS) return;
			// Browsers also give a button the taps that just miss it. That's fine, except among a diagram's marks.
			const isNearMiss = began[0]?.isConnected && !began.some((one) => one.matches(PRESSABLE));
			if (isNearMiss && !pressed.matches('[data-mark]')) return;
			event.stopImmediatePropagation();
			event.preventDefault();
		},
		first
	);
}
