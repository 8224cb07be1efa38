// Follows the lines in Ingress from box to box by their coordinates, as an eye would.

interface Point {
	x: number;
	y: number;
}

const numbersIn = (element: Element, name: string): number[] =>
	(element.getAttribute(name)?.match(/-?[\d.]+/g) ?? []).map(Number);

/** Returns true if a point lies on a box's left or right edge. */
function touches(stop: Element, edge: 'left' | 'right', point: Point): boolean {
	const [x, y] = numbersIn(stop, 'transform');
	const [width, height] = ['width', 'height'].flatMap((name) => numbersIn(stop.querySelector('.box')!, name));
	return Math.abs(x! + (edge === 'left' ? 0 : width!) - point.x) < 3 && point.y >= y! && point.y <= y! + height! + 1.5;
}

/** Says what the lines of answered requests do at each port and task. */
export function arrowsIn(document: Document): { stop: Element; text: string }[] {
	const lines = [...document.querySelectorAll('path.traffic, .flight .there')].map((path) => {
		const all = numbersIn(path, 'd');
		return {
			start: { x: all[0]!, y: all[1]! },
			end: { x: all.at(-2)!, y: all.at(-1)! },
			isAnswered: !path.closest('.failed, .waiting')
		};
	});
	return [...document.querySelectorAll('.stop.port, .stop.tasks')].flatMap((stop) => {
		const arriving = lines.filter(({ end }) => touches(stop, 'left', end));
		const isLeft = lines.some(({ start }) => touches(stop, 'right', start));
		if (arriving.length === 0) return isLeft ? { stop, text: '(a line that comes from nowhere)' } : [];
		if (!arriving.some(({ isAnswered }) => isAnswered)) return [];
		return { stop, text: `(an arrow that ${isLeft ? 'goes on' : 'ends here'})` };
	});
}
