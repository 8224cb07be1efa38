import type { Snippet } from 'svelte';

/** How a lesson differs when it's embedded in another page. */
export interface Frame {
	/** Indexes of the first and the last step that it has. */
	first: number;
	last: number;
	/** Nobody can type, so Next plays the step. */
	isWatched: boolean;
	/** Takes the place of Next in the last step. */
	onward: Snippet;
}
