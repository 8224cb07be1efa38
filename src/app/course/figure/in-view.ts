import type { Attachment } from 'svelte/attachments';

/** How long a figure must stay visible before it autoplays, so that scrolling past doesn't start it. */
const DWELL_MS = 350;
/** A figure counts as viewed once this fraction of it, or this height in pixels, is visible. */
const MIN_VISIBLE = { part: 0.7, pixels: 320 };

/**
 * Creates an attachment that tracks an element's visibility.
 * @param onchange called when the element enters or leaves the viewport
 * @param onlook called once most of the element has been visible for `DWELL_MS`
 */
export const inView =
	(onchange: (isInView: boolean) => void, onlook: () => void): Attachment =>
	(element) => {
		let entry: IntersectionObserverEntry | undefined;
		let wasInView = false;
		let timer: ReturnType<typeof setTimeout> | undefined;
		const follow = (): void => {
			if (!entry) return;
			const isInView = entry.isIntersecting && !document.hidden;
			if (isInView !== wasInView) onchange((wasInView = isInView));
			clearTimeout(timer);
			const isEnough =
				entry.intersectionRatio >= MIN_VISIBLE.part || entry.intersectionRect.height >= MIN_VISIBLE.pixels;
			if (isInView && isEnough) timer = setTimeout(onlook, DWELL_MS);
		};
		const observer = new IntersectionObserver(
			(entries) => {
				entry = entries.at(-1);
				follow();
			},
			{ threshold: Array.from({ length: 11 }, (_, i) => i / 10) }
		);
		observer.observe(element);
		document.addEventListener('visibilitychange', follow);
		return () => {
			observer.disconnect();
			document.removeEventListener('visibilitychange', follow);
			clearTimeout(timer);
		};
	};
