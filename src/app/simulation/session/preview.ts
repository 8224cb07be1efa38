/** What a reloaded page shows until its cluster has caught up. Earlier versions stored none of it. */
export interface Preview {
	/** The last rows of the terminals, by machine. */
	texts?: Record<string, string>;
	/** Whether the keyboard was in a terminal. */
	hasFocus?: boolean;
	/** What has been typed since, and is waiting for the cluster. */
	keys?: { machine: string; text: string }[];
	step?: StepPreview;
}

/** What was shown of a lesson's step. The lists have indexes of its blocks and goals. */
export interface StepPreview {
	id: string;
	blocks: number[];
	goals: number[];
	reached: number[];
}
