/**
 * The diagram panel grows in steps of this many px (two terminal rows). The steps are coarse because each change
 * resizes the terminal, which is added to the recording.
 */
const HEIGHT_STEP = 36;

/**
 * Returns the diagram panel's new height. The panel always grows to fit, but only shrinks if `mayShrink` is true and it
 * would save more than one step.
 * @param content the diagram's height, in px
 */
export function panelHeight(before: number, content: number, mayShrink: boolean): number {
	const needed = Math.ceil(Math.floor(content) / HEIGHT_STEP) * HEIGHT_STEP;
	return mayShrink && needed < before - HEIGHT_STEP ? needed : Math.max(before, needed);
}
