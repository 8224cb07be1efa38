export interface Point {
	x: number;
	y: number;
}

export interface Line {
	from: Point;
	to: Point;
}

/**
 * Splits the named points into those to the left and those to the right of an infinite line, looking from `from`
 * towards `to`.
 */
export function sidesOfLine({ from, to }: Line, positions: ReadonlyMap<string, Point>): [string[], string[]] {
	const sides: [string[], string[]] = [[], []];
	for (const [name, { x, y }] of positions) {
		const across = (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x);
		sides[across < 0 ? 0 : 1].push(name);
	}
	return sides;
}

/** Extends a line in both directions, far enough to cross the whole of a box with the given size. */
export function extendLine({ from, to }: Line, width: number, height: number): Line {
	const dx = to.x - from.x;
	const dy = to.y - from.y;
	const reach = (width + height) / Math.max(1, Math.hypot(dx, dy));
	return {
		from: { x: from.x - dx * reach, y: from.y - dy * reach },
		to: { x: to.x + dx * reach, y: to.y + dy * reach }
	};
}

/**
 * Returns the centre of each machine in a diagram, in viewport coordinates. Uses the first matching element, because a
 * machine's tasks have the same `data-machine` value.
 */
export function machinePositions(drawing: Element, names: readonly string[]): Map<string, Point> {
	const positions = new Map<string, Point>();
	for (const name of names) {
		const box = drawing.querySelector(`[data-machine="${CSS.escape(name)}"]`)?.getBoundingClientRect();
		if (box) positions.set(name, { x: box.x + box.width / 2, y: box.y + box.height / 2 });
	}
	return positions;
}
