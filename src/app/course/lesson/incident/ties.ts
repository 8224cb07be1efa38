// Finds a tag's object in whichever diagram is shown, and a line to it.
import type { ClusterView } from '../../../../core/view/cluster.ts';
import type { Tag } from './tags.ts';

/** The marks that stand for a tag's object, the most telling kind first. */
export function marksOf({ kind, name, errors }: Tag, diagram: Element, cluster: ClusterView): Element[] {
	const all = (selector: string): Element[] => [...diagram.querySelectorAll(selector)];
	if (kind === 'network') return all(`[data-network="${CSS.escape(name)}"]`);
	if (kind === 'node')
		return all(`:is([data-mark^=node], [data-mark^=manager], [data-mark^=worker])[data-machine="${CSS.escape(name)}"]`);
	const store = cluster.bestStore();
	const id = [...(store?.services.values() ?? [])].find((service) => service.name === name)?.id;
	const tasks = all('[data-task]').filter(
		(mark) =>
			mark.getAttribute('data-machine') === errors[0]?.machine &&
			store?.tasks.get(mark.getAttribute('data-task')!)?.serviceId === id
	);
	// In Rollout, the service's own mark is only the title.
	const lives = all(`.chart:has([data-mark="service ${id}"]) [data-mark^=task]`).sort(
		(a, b) => a.getBoundingClientRect().bottom - b.getBoundingClientRect().bottom
	);
	return [...tasks.slice(-1), ...lives.slice(-1), ...all(`[data-mark="service ${id}"]`)];
}

/** Whether one of the marks already shows this text, however it's wrapped. */
export function isShown(text: string, marks: readonly Element[]): boolean {
	const bare = (some: string): string => some.replace(/\s/g, '');
	return marks.some((mark) => bare(mark.textContent).includes(bare(text)));
}

/** In pixels: the distance between the lines that are tried, and from a tag up to where its line turns. */
const STEP = 8;
const TURN = 6;

/**
 * A path from a mark down to its tag, in the window's coordinates. It takes the way that crosses the fewest labels, and passes behind those.
 * @param taken the x of earlier lines, which this one avoids and is added to
 * @returns '' if the mark is scrolled out of view
 */
export function tieOf(mark: Element, tag: Element, diagram: Element, taken: number[]): string {
	const [from, to, frame] = [mark, tag, diagram].map((one) => one.getBoundingClientRect()) as [
		DOMRect,
		DOMRect,
		DOMRect
	];
	const top = Math.min(from.bottom + 1, to.top - TURN - 4);
	if (top < Math.max(frame.top, from.top) || from.right < frame.left || from.left > frame.right) return '';
	const labels = [...diagram.querySelectorAll('text, [data-mark^=task], [data-mark^=service], button')]
		.map((label) => label.getBoundingClientRect())
		.filter((label) => label.top > top - 2 && label.top < to.top - TURN)
		.sort((a, b) => a.top - b.top);
	const crossed = (x: number): DOMRect[] => labels.filter(({ left, right }) => left - 3 < x && x < right + 3);
	const end = (x: number): number => Math.max(to.left + 12, Math.min(to.right - 12, x));
	const cost = (x: number): number =>
		crossed(x).length * 200 + (taken.some((other) => Math.abs(other - x) < 2 * STEP) ? 400 : 0) + Math.abs(end(x) - x);
	let x = from.left + Math.min(2 * STEP, from.width / 2);
	for (let next = x; next < Math.min(from.right, frame.right) - STEP; next += STEP) if (cost(next) < cost(x)) x = next;
	taken.push(x);
	let path = `M${x - 4} ${top + 5}l4-5 4 5M${x} ${top}`;
	let y = top;
	for (const label of crossed(x)) {
		if (label.top > y) path += `V${label.top}`;
		y = Math.min(Math.max(y, label.bottom), to.top - TURN);
		path += `M${x} ${y}`;
	}
	return `${path}V${to.top - TURN}H${end(x)}V${to.top}`;
}
