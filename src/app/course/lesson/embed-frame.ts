import type { Snippet } from 'svelte';

/** Options for a lesson that is embedded in another page. */
export interface EmbedFrame {
	/** Indexes of the first and last embedded steps. */
	first: number;
	last: number;
	/** True if the reader can't type, in which case Next plays the step automatically. */
	isWatched: boolean;
	/** Rendered instead of the Next button in the last step. */
	onward: Snippet;
}
