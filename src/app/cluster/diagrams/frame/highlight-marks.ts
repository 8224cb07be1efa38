import type { Highlights } from '../../../simulation/session/highlights.ts';

const SVG = 'http://www.w3.org/2000/svg';

/**
 * Highlights the given tasks, services and machines in all diagrams inside `root`, and clears earlier highlights.
 * Elements are matched by `data-mark`, and by `data-machine` or `data-on`, and get a copy of their focus ring. Table rows and grid
 * cells, which can number in the thousands, only get the `data-pointed` attribute.
 * @returns the number of highlighted elements
 */
export function highlightMarks(root: Element, pointed: Highlights | undefined): number {
	for (const old of root.querySelectorAll('.pointed-ring')) old.remove();
	const before = new Set(root.querySelectorAll('[data-pointed]'));
	const keep = (element: Element): void => {
		if (!before.delete(element)) element.setAttribute('data-pointed', '');
	};
	const count = pointed ? addHighlights(root, pointed, keep) : 0;
	for (const element of before) element.removeAttribute('data-pointed');
	return count;
}

function addHighlights(root: Element, pointed: Highlights, keep: (element: Element) => void): number {
	let count = 0;
	for (const mark of pointedMarks(root, pointed)) {
		count++;
		if (mark.classList.contains('cell') || !('getBBox' in mark)) {
			keep(mark);
			continue;
		}
		const shape = mark.querySelector<SVGGraphicsElement>('.ring') ?? boxOf(mark);
		const parent = shape.parentNode ?? mark;
		// Draw the ring on top of a wider outline, so that it stays visible on a light background.
		for (const kind of ['outline', 'fill']) {
			const copy = shape.cloneNode() as SVGGraphicsElement;
			copy.setAttribute('class', `pointed-ring ${kind}`);
			copy.removeAttribute('style');
			parent.appendChild(copy);
		}
	}
	for (const row of root.querySelectorAll<HTMLElement>('[data-row]')) {
		const key = row.dataset['row'] ?? '';
		if (!pointed.tasks.has(key) && !pointed.services.has(key) && !pointed.machines.has(key)) continue;
		keep(row);
		count++;
	}
	return count;
}

function pointedMarks(root: Element, pointed: Highlights): SVGGraphicsElement[] {
	const marks = [...root.querySelectorAll<SVGGraphicsElement>('[data-mark], [data-on]')];
	const own = marks.filter(({ dataset }) => isPointed(dataset['mark'] ?? '', dataset['machine'], pointed));
	const diagramOf = (mark: Element): Element | null => mark.closest('svg[data-drawing], .page-sized');
	const matched = new Set(own.map(diagramOf));
	// If a diagram doesn't draw the machines themselves, highlight what belongs to them instead.
	const belongs = (mark: SVGGraphicsElement): boolean =>
		pointed.machines.has(mark.dataset['machine'] ?? mark.dataset['on'] ?? '') && !matched.has(diagramOf(mark));
	return [...own, ...marks.filter(belongs)];
}

function isPointed(mark: string, machine: string | undefined, pointed: Highlights): boolean {
	const space = mark.indexOf(' ');
	const kind = mark.slice(0, space);
	if (kind === 'task') return pointed.tasks.has(mark.slice(space + 1));
	if (kind === 'service') return pointed.services.has(mark.slice(space + 1));
	const isMachine = ['node', 'manager', 'worker', 'client'].includes(kind);
	return isMachine && machine !== undefined && pointed.machines.has(machine);
}

function boxOf(mark: SVGGraphicsElement): SVGGraphicsElement {
	const { x, y, width, height } = mark.getBBox();
	const box = document.createElementNS(SVG, 'rect');
	for (const [name, value] of Object.entries({ x: x - 3.5, y: y - 3.5, width: width + 7, height: height + 7, rx: 7 })) {
		box.setAttribute(name, String(value));
	}
	return box;
}
