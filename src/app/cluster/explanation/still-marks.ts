// Reads and marks the elements of a rendered diagram for a moment's still.
import type { Moment } from '../../../core/view/moments/story.ts';
import type { Box } from '../diagrams/layout/boxes.ts';
import type { Marks } from './still-layout.ts';

/**
 * Measures the machines and tasks that a moment refers to, and the texts that its labels shouldn't cover.
 * @param scale the page's zoom factor. The boxes are in unzoomed pixels.
 */
export function measureMarks(area: HTMLElement, moment: Moment, scale: number): Marks {
	const origin = area.getBoundingClientRect();
	const boxOf = (element: Element): Box => {
		const { x, y, width, height } = element.getBoundingClientRect();
		return { x: (x - origin.x) / scale, y: (y - origin.y) / scale, width: width / scale, height: height / scale };
	};
	const diagram = area.firstElementChild!;
	const machines = new Map<string, Box>();
	for (const mark of diagram.querySelectorAll<SVGElement>('[data-mark][data-machine]')) {
		const [kind] = mark.dataset['mark']!.split(' ');
		if (kind !== 'manager' && kind !== 'worker' && kind !== 'node') continue;
		// A node's mark is its whole column, and a manager's includes its caption.
		machines.set(mark.dataset['machine']!, boxOf((kind !== 'node' && mark.querySelector('.body')) || mark));
	}
	const task = moment.tasks?.[0] && diagram.querySelector(`[data-mark="task ${CSS.escape(moment.tasks[0])}"]`);
	return {
		width: origin.width / scale,
		height: origin.height / scale,
		machines,
		task: task ? boxOf(task) : undefined,
		texts: [...diagram.querySelectorAll('text')].slice(0, MAX_TEXTS).map(boxOf)
	};
}

/** A large cluster's grid has too many texts to measure for every frame. */
const MAX_TEXTS = 300;

/** Marks the stops and segments of the request in Ingress with how far the request has come. */
export function markHops(area: HTMLElement, hop: Moment['hop']): void {
	for (const element of area.querySelectorAll<SVGElement>('[data-stop]')) {
		const index = Number(element.dataset['stop']);
		const isNow = hop?.standsOut && index === hop.index;
		if (hop && (isNow || index > hop.index)) element.dataset['progress'] = isNow ? 'now' : 'ahead';
		else delete element.dataset['progress'];
		element.ownerSVGElement?.toggleAttribute('data-unanswered', hop !== undefined);
	}
}
