/**
 * The diagram panel grows in steps of this many px (two terminal rows). The steps are coarse because each change
 * resizes the terminal, which is added to the recording.
 */
const GROWTH = 36;

/**
 * Returns the diagram panel's new height. The panel always grows to fit, but only shrinks if `mayShrink` is true and it
 * would save more than one step.
 * @param content the diagram's height, in px
 */
export function heldHeight(before: number, content: number, mayShrink: boolean): number {
	const needed = Math.ceil(Math.floor(content) / GROWTH) * GROWTH;
	return mayShrink && needed < before - GROWTH ? needed : Math.max(before, needed);
}
