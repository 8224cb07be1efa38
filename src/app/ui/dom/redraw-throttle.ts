import { tick } from 'svelte';

/** A redraw that takes at least this long delays the next one. */
const LONG_MS = 100;

/**
 * Throttles redraws. After a slow redraw, the next one waits for the same amount of time, so that the page stays
 * responsive while a large cluster changes.
 */
export class RedrawThrottle {
	private nextAt = 0;
	private timer: ReturnType<typeof setTimeout> | undefined;

	/** @param draw triggers a redraw by updating reactive state */
	constructor(private readonly draw: () => void) {}

	/**
	 * Redraws as soon as the throttle allows.
	 * @param isExpensive true to always redraw in a separate task
	 */
	request(isExpensive: boolean): void {
		if (this.timer !== undefined) return;
		const delay = this.nextAt - performance.now();
		if (delay <= 0 && !isExpensive) void this.measure();
		else this.timer = setTimeout(() => void this.measure(), Math.max(0, delay));
	}

	/** Runs any pending redraw immediately. */
	flush(): void {
		if (this.timer === undefined) return;
		clearTimeout(this.timer);
		void this.measure();
	}

	private async measure(): Promise<void> {
		this.timer = undefined;
		const started = performance.now();
		this.draw();
		await tick();
		const took = performance.now() - started;
		this.nextAt = took < LONG_MS ? 0 : performance.now() + took;
	}
}
