// Animates the traced drawing of a scene. The diagrams' own animations run in real time, so a GIF can't capture them.
// This finds their marks by the attributes that the drawing has kept. Travellers follow the film's clock, and have scenes.
import type { Point } from '../diagrams/motion.ts';
import { easeSinInOut, interpolateNumber, max, range } from 'd3';
import type { TaskSummary } from '../../../core/trace-events.ts';
import { travelOf } from '../../../core/view/moments/travel.ts';
import { isEnded } from '../../../core/view/task-states.ts';
import { svgElement } from '../../ui/pictures/svg-copy.ts';
import type { Scene } from '../film/film.ts';

/** A change to a drawing. Its times are real ms from the scene's start. */
export interface Motion {
	delay: number;
	ms: number;
	/** Draws the state after a share of the motion. At 1, the drawing is as it was traced. */
	step(share: number): void;
}

const TRIP_MS = 600;
const HOP_MS = 540;
const TIMER_MS = 900;
/** Tasks set out this many ms apart, or less if they'd need more than `MAX_STAGGER_MS`. */
const STAGGER_MS = 180;
const MAX_STAGGER_MS = 900;
const HONEY = '#e69f00';

/** @param before the last drawing of the same diagram, if there is one */
export function motionsOf(drawing: Element, before: Element | undefined, scene: Scene): Motion[] {
	const { still, share } = scene;
	if (share < 1) return [];
	const own = before ? [...taskTrips(drawing, before), ...(still ? timersRunningOut(drawing, before) : [])] : [];
	if (own.length > 0 || !still || travelOf(still)) return own;
	const isBeforeDown = still.moments.slice(still.index + 1).some(({ statement }) => statement.is === 'down');
	return [...traffic(drawing), ...heartbeats(drawing, isBeforeDown)];
}

export const lengthOf = (motions: readonly Motion[]): number => max(motions, ({ delay, ms }) => delay + ms) ?? 0;

/** Puts a drawing into its state `ms` after its scene's start. */
export function drawAt(motions: readonly Motion[], at: number): void {
	for (const motion of motions) {
		const { delay, ms } = motion;
		motion.step(at >= delay + ms ? 1 : at <= delay ? 0 : easeSinInOut((at - delay) / ms));
	}
}

/** Brings each task that has just been assigned from the managers' panel along its machine's wire. */
function taskTrips(drawing: Element, before: Element): Motion[] {
	const earlier = new Map(all(before, '[data-task]').map((task) => [task.dataset['task'], task]));
	const trips = all(drawing, '[data-task][data-machine]').flatMap((task) => {
		const was = earlier.get(task.dataset['task']);
		const wire = wireTo(task.dataset['machine']!, drawing);
		if (!wire || was?.dataset['machine'] || isEnded(task.dataset['state'] as TaskSummary['state'])) return [];
		return { task, was, route: [...(was ? [centreOf(was)] : []), ...pointsOf(wire), centreOf(task)] };
	});
	const stagger = Math.min(STAGGER_MS, MAX_STAGGER_MS / trips.length);
	return trips.map(({ task, was, route }, i) => {
		const [path, end, transform] = [pathThrough(route), route.at(-1)!, task.getAttribute('transform')!];
		const step = (share: number): void => {
			const { x, y } = pointAt(path, share);
			task.setAttribute('transform', share === 1 ? transform : `translate(${x - end.x} ${y - end.y}) ${transform}`);
			show(task, share > 0 || was !== undefined);
		};
		return { delay: i * stagger, ms: TRIP_MS, step };
	});
}

function wireTo(machine: string, drawing: Element): SVGPathElement | undefined {
	const row = all(drawing, '[data-mark^="node "]').findLast(({ dataset }) => dataset['machine'] === machine);
	const wire = all(drawing, '[data-wire]').find(({ dataset }) => `node ${dataset['wire']}` === row?.dataset['mark']);
	return wire && pathIn(wire);
}

/** Sends a dot along each wire that carries something, in the direction of its tip. */
function traffic(drawing: Element): Motion[] {
	return all(drawing, '[data-wire][data-look=busy]').map((wire) => {
		const isToPanel = all(wire, '.tip').some((tip) => matrixOf(tip).a < 0);
		return dot(pathIn(wire), { delay: 0, ms: TRIP_MS, isBack: isToPanel });
	});
}

/** Sends two heartbeats to each election timer that gets some and, if asked for, from each node that sends some. */
function heartbeats(drawing: Element, hasAgents: boolean): Motion[] {
	const ways = [
		...all<SVGPathElement>(drawing, '[data-timer] > path').map((path) => ({ path, isBack: false })),
		...(hasAgents ? all(drawing, '[data-wire][data-look=up]') : []).map((wire) => ({
			path: pathIn(wire),
			isBack: true
		}))
	];
	return ways.flatMap(({ path, isBack }) => [0, 1.5 * HOP_MS].map((delay) => dot(path, { delay, ms: HOP_MS, isBack })));
}

/** Shrinks the bars of the election timers that get no heartbeats. */
function timersRunningOut(drawing: Element, before: Element): Motion[] {
	const barOf = (timer: Element | undefined): Element | undefined => timer?.querySelector('.left') ?? undefined;
	return all(drawing, '[data-timer].silent').flatMap((timer) => {
		const was = all(before, '[data-timer]').find(({ dataset }) => dataset['timer'] === timer.dataset['timer']);
		const [from, to] = [numberOf(barOf(was), 'width'), numberOf(barOf(timer), 'width')];
		const step = (share: number): void =>
			barOf(timer)!.setAttribute('width', String(interpolateNumber(from, to)(share)));
		return from > to + 1 ? { delay: 0, ms: TIMER_MS, step } : [];
	});
}

function dot(path: SVGPathElement, options: Omit<Motion, 'step'> & { isBack: boolean }): Motion {
	const { delay, ms, isBack } = options;
	const way = path.cloneNode() as SVGPathElement;
	const circle = svgElement('circle', { r: 4.5, fill: HONEY, stroke: '#12181b', 'stroke-width': 1.2 });
	const step = (share: number): void => {
		if (share === 0 || share === 1) return circle.remove();
		const { x, y } = pointAt(way, isBack ? 1 - share : share);
		circle.setAttribute('transform', `translate(${x} ${y})`);
		path.closest('svg')!.append(circle);
	};
	return { delay, ms, step };
}

const all = <Mark extends SVGElement = SVGGraphicsElement>(root: Element, selector: string): Mark[] => [
	...root.querySelectorAll<Mark>(selector)
];
const pathIn = (mark: Element): SVGPathElement => mark.querySelector('path')!;
const numberOf = (element: Element | undefined, name: string): number => Number(element?.getAttribute(name) ?? 0);
const matrixOf = (mark: SVGGraphicsElement): DOMMatrix => mark.transform.baseVal.consolidate()!.matrix;
const pointAt = (path: SVGPathElement, share: number): Point => path.getPointAtLength(share * path.getTotalLength());

function show(element: Element, isShown: boolean): void {
	if (isShown) element.removeAttribute('display');
	else element.setAttribute('display', 'none');
}

function centreOf(task: SVGGraphicsElement): Point {
	const box = task.querySelector('.box') ?? undefined;
	const { e, f } = matrixOf(task);
	return { x: e + numberOf(box, 'width') / 2, y: f + numberOf(box, 'height') / 2 };
}

const pointsOf = (path: SVGPathElement): Point[] => range(33).map((i) => pointAt(path, i / 32));

const pathThrough = (points: readonly Point[]): SVGPathElement =>
	svgElement('path', { d: `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}` }) as SVGPathElement;
