/** Delay before measuring, in ms. It skips short-lived sizes, such as a diagram's initial estimate. */
const SETTLES_MS = 60;

/** Tracks the content height of a scrollable element, and whether any content is below the visible area. */
export class ContentHeight {
	hasMore = $state(false);
	private scroller: HTMLElement | undefined;
	private timer: ReturnType<typeof setTimeout> | undefined;

	/** @param onheight called with the content's height in page pixels, after the element's CSS zoom has been applied */
	constructor(private readonly onheight: (height: number) => void) {}

	/** Svelte attachment that starts observing the scrollable element. */
	observe = (scroller: HTMLElement): (() => void) => {
		this.scroller = scroller;
		const sizes = new ResizeObserver(this.measureSoon);
		const follow = (): void => {
			sizes.disconnect();
			for (const element of [scroller, ...scroller.children]) sizes.observe(element);
		};
		const children = new MutationObserver(follow);
		children.observe(scroller, { childList: true });
		scroller.addEventListener('scroll', this.measureSoon);
		follow();
		return () => {
			sizes.disconnect();
			children.disconnect();
			clearTimeout(this.timer);
		};
	};

	measureSoon = (): void => {
		this.timer ??= setTimeout(() => {
			this.timer = undefined;
			this.measure();
		}, SETTLES_MS);
	};

	private measure(): void {
		const { scroller } = this;
		// A diagram that's still loading has no height yet.
		if (!scroller?.firstElementChild || scroller.offsetHeight === 0) return;
		const box = scroller.getBoundingClientRect();
		const zoom = box.height / scroller.offsetHeight;
		const bottoms = [...scroller.children].map(
			(child) => child.getBoundingClientRect().bottom + parseFloat(getComputedStyle(child).marginBottom) * zoom
		);
		const bottom = Math.max(...bottoms);
		this.hasMore = bottom > box.bottom + 12;
		this.onheight(bottom - box.top + scroller.scrollTop * zoom);
	}
}
