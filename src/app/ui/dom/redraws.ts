import { tick } from 'svelte';

/** A redraw that takes at least this long delays the next one. */
const LONG_MS = 100;

/**
 * Throttles redraws. After a slow redraw, the next one waits for the same amount of time, so that the page stays
 * responsive while a large cluster changes.
 */
export class Redraws {
	private nextAt = 0;
	private timer: ReturnType<typeof setTimeout> | undefined;

	/** @param draw triggers a redraw by updating reactive state */
	constructor(private readonly draw: () => void) {}

	/**
	 * Redraws as soon as the throttle allows.
	 * @param isExpensive true to always redraw in a separate task
	 */
	request(isMuch: boolean): void {
		if (this.timer !== undefined) return;
		const rest = this.nextAt - performance.now();
		if (rest <= 0 && !isMuch) void this.measure();
		else this.timer = setTimeout(() => void this.measure(), rest);
	}

	/** Runs any pending redraw immediately. */
	catchUp(): void {
		if (this.timer === undefined) return;
		clearTimeout(this.timer);
		void this.measure();
	}

	private async measure(): Promise<void> {
		this.timer = undefined;
		const begun = performance.now();
		this.draw();
		await tick();
		const took = performance.now() - begun;
		this.nextAt = took < LONG_MS ? 0 : performance.now() + took;
	}
}
