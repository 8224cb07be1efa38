/** Pixels by which a diagram's place grows: two rows of the terminal. Each change resizes the terminal, and is recorded. */
const GROWTH = 36;

/**
 * How high a diagram's place is next. It grows with the diagram, and only shrinks if that's allowed and worth it.
 * @param content how high the diagram is
 */
export function heldHeight(before: number, content: number, mayShrink: boolean): number {
	const needed = Math.ceil(Math.floor(content) / GROWTH) * GROWTH;
	return mayShrink && needed < before - GROWTH ? needed : Math.max(before, needed);
}
