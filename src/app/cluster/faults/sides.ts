export interface Point {
	x: number;
	y: number;
}

/** The way of a line from one end to the other. */
export interface Line {
	from: Point;
	to: Point;
}

/** Names on the left of a line that goes on at both ends, and on its right, as somebody sees them who walks along it. */
export function sidesOfLine({ from, to }: Line, places: ReadonlyMap<string, Point>): [string[], string[]] {
	const sides: [string[], string[]] = [[], []];
	for (const [name, { x, y }] of places) {
		const across = (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x);
		sides[across < 0 ? 0 : 1].push(name);
	}
	return sides;
}

/** Where the line would leave a box of this size if it went on. */
export function throughBox({ from, to }: Line, width: number, height: number): Line {
	const dx = to.x - from.x;
	const dy = to.y - from.y;
	const reach = (width + height) / Math.max(1, Math.hypot(dx, dy));
	return {
		from: { x: from.x - dx * reach, y: from.y - dy * reach },
		to: { x: to.x + dx * reach, y: to.y + dy * reach }
	};
}

/** The middle of each machine in a drawing: of its first mark, as its tasks have marks with its name, too. */
export function machinePlaces(drawing: Element, names: readonly string[]): Map<string, Point> {
	const places = new Map<string, Point>();
	for (const name of names) {
		const box = drawing.querySelector(`[data-machine="${CSS.escape(name)}"]`)?.getBoundingClientRect();
		if (box) places.set(name, { x: box.x + box.width / 2, y: box.y + box.height / 2 });
	}
	return places;
}
