import { tick } from 'svelte';

/** A redraw that takes longer delays the next one. */
const LONG_MS = 100;

/**
 * Draws what has changed. After a long redraw, the page is left alone for as long as that took, so that it still reacts
 * while a large cluster changes.
 */
export class Redraws {
	private nextAt = 0;
	private timer: ReturnType<typeof setTimeout> | undefined;

	/** @param draw changes what the page depends on */
	constructor(private readonly draw: () => void) {}

	/**
	 * Draws as soon as the page has had its rest.
	 * @param isMuch it gets a task of its own, even if the page needs no rest
	 */
	request(isMuch: boolean): void {
		if (this.timer !== undefined) return;
		const rest = this.nextAt - performance.now();
		if (rest <= 0 && !isMuch) void this.measure();
		else this.timer = setTimeout(() => void this.measure(), rest);
	}

	/** Draws now what was to be drawn later. */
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
