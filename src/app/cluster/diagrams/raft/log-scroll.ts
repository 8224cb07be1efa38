/**
 * Converts horizontal wheel and touch gestures into scrolling by whole log entries. Vertical gestures still scroll the
 * page.
 */
export class LogScroll {
	/** Accumulated scroll distance, in px, that doesn't yet add up to a whole entry. */
	private rest = 0;
	private finger: { id: number; x: number } | undefined;

	constructor(
		private readonly pitch: () => number,
		/** Called with the number of entries to scroll by. Negative values scroll towards older entries. */
		private readonly scroll: (by: number) => void
	) {}

	readonly wheel = (event: WheelEvent): void => {
		const sideways = event.shiftKey && event.deltaX === 0 ? event.deltaY : event.deltaX;
		if (Math.abs(sideways) <= (event.shiftKey ? 0 : Math.abs(event.deltaY))) return;
		event.preventDefault();
		this.go(sideways);
	};

	readonly down = (event: PointerEvent): void => {
		if (event.pointerType === 'mouse') return;
		this.rest = 0;
		this.finger = { id: event.pointerId, x: event.clientX };
	};

	readonly move = (event: PointerEvent): void => {
		if (this.finger?.id !== event.pointerId) return;
		this.go(this.finger.x - event.clientX);
		this.finger.x = event.clientX;
	};

	readonly up = (): void => {
		this.finger = undefined;
	};

	private go(pixels: number): void {
		this.rest += pixels;
		const entries = Math.trunc(this.rest / this.pitch());
		if (entries === 0) return;
		this.rest -= entries * this.pitch();
		this.scroll(entries);
	}
}
