/**
 * Decides whether a diagram may animate. Animations are off while the diagram is off screen, the page is hidden, or the
 * user prefers reduced motion.
 */
export class MotionState {
	reduced = $state(false);
	private hidden = $state(false);
	private onScreen = $state(true);
	private isMounted = $state(false);

	/** Returns true if the diagram may animate. At 10× speed or more, changes are shown without animation. */
	canAnimate(speed: number): boolean {
		return !this.reduced && !this.hidden && this.onScreen && speed < 10;
	}

	/** Returns true if changes should be animated. The first drawing isn't, so that a saved picture is complete. */
	moves(speed: number): boolean {
		return this.isMounted && this.canAnimate(speed);
	}

	/** Svelte attachment that tracks the diagram's visibility and the user's motion preference. */
	observe = (element: Element): (() => void) => {
		const query = matchMedia('(prefers-reduced-motion: reduce)');
		const follow = (): void => {
			this.reduced = query.matches;
			this.hidden = document.hidden;
		};
		follow();
		this.isMounted = true;
		query.addEventListener('change', follow);
		document.addEventListener('visibilitychange', follow);
		const observer = new IntersectionObserver((entries) => (this.onScreen = entries.at(-1)?.isIntersecting ?? true));
		observer.observe(element);
		return () => {
			query.removeEventListener('change', follow);
			document.removeEventListener('visibilitychange', follow);
			observer.disconnect();
		};
	};
}
