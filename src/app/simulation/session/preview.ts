/**
 * A snapshot of the UI that is shown after a reload until the replay has finished. Sessions saved by older versions
 * have none.
 */
export interface Preview {
	/** The last rows of the terminals, by machine. */
	texts?: Record<string, string>;
	/** True if a terminal had the focus. */
	hasFocus?: boolean;
	/** Keys typed during the replay. They're sent once it has finished. */
	keys?: { machine: string; text: string }[];
	step?: StepPreview;
}

/** The visible parts of a lesson step, as indexes of its blocks and goals. */
export interface StepPreview {
	id: string;
	blocks: number[];
	goals: number[];
	reached: number[];
}
