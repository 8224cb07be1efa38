import { linkHorizontal, scalePoint } from 'd3';
import type { InFlightRequest, ClassicLink, ClassicViewModel } from '../../../../core/view/classic/architecture.ts';
import type { DiagramSize } from '../diagram-props.ts';
import type { Point } from '../motion.ts';
import { between, boxAround, takeSpot, type Box, type Extent } from '../layout/boxes.ts';
import { curved } from '../layout/paths.ts';
import { textWidth } from '../layout/text.ts';

export interface ClassicLayout {
	width: number;
	height: number;
	headY: number;
	/** The x coordinate of each column's centre. */
	heads: { client: number; swarm: number; nodes: number };
	clients: Map<string, Box>;
	/** The centre of each manager's hexagon, indexed by the manager's address. */
	managers: Map<string, Point>;
	r: number;
	/** The box of each node, indexed by the node's address. */
	nodes: Map<string, Box>;
}

const ROW = {
	focus: { least: 52, most: 72, gap: 8 },
	phone: { least: 52, most: 68, gap: 6 },
	peek: { least: 18, most: 30, gap: 5 }
};

/** Height, in px, of the two-line label below a manager. */
const MANAGER_LABEL_HEIGHT = 40;

/**
 * Lays out the clients, managers and nodes of standalone Swarm in three columns, with one row per node.
 * @param space the available width and the maximum height
 */
export function classicLayout(
	view: Pick<ClassicViewModel, 'clients' | 'managers' | 'nodes'>,
	size: DiagramSize,
	space: Extent
): ClassicLayout {
	const peek = size === 'peek';
	const { width } = space;
	const top = peek ? 6 : 28;
	const count = Math.max(1, view.nodes.length);
	const { least, most, gap } = ROW[size];
	const pitch = Math.min(most, Math.max(least, Math.floor((space.height - top) / count)));
	const managers = view.managers.length;
	const isRoomy = size === 'focus' && top + managers * (2 * 34 + MANAGER_LABEL_HEIGHT + 6) <= space.height;
	const r = peek ? 13 : isRoomy ? 34 : 29;
	const managerPitch = 2 * r + (peek ? 8 : MANAGER_LABEL_HEIGHT + 6);
	const clientHeight = peek ? 22 : 36;
	const clientPitch = clientHeight + (peek ? 4 : 10);
	const height = top + Math.max(pitch * count, managerPitch * managers, clientPitch * view.clients.length);
	const middle = (top + height - gap) / 2;
	const longest = Math.max(0, ...view.clients.map((name) => textWidth(name, 13, 'mono')));
	const clientWidth = peek ? 22 : size === 'phone' ? 58 : Math.min(width / 6, Math.max(96, longest + 12));
	const left = peek ? 6 : size === 'phone' ? 8 : 20;
	const nodeX = width * (peek ? 0.52 : size === 'phone' ? 0.56 : 0.46);
	const swarmX = (left + clientWidth + nodeX) / 2;
	const nodeWidth = width - nodeX - (peek ? 6 : size === 'phone' ? 8 : 20);
	const nodeTop = Math.max(top, middle - (pitch * count - gap) / 2);
	const spread = (names: readonly string[], step: number): ((name: string) => number) => {
		const half = ((names.length - 1) * step) / 2;
		const scale = scalePoint(names, [middle - half, middle + half]);
		return (name) => scale(name) ?? middle;
	};
	const clientY = spread(view.clients, Math.min(clientHeight + 26, (height - top) / Math.max(1, view.clients.length)));
	const addresses = view.managers.map(({ address }) => address);
	const managerY = spread(addresses, managerPitch);
	// Shift the managers up to make space for their labels. A single manager stays level with the client if its label
	// fits.
	const lift =
		peek || (managers === 1 && middle + r + MANAGER_LABEL_HEIGHT <= height) ? 0 : MANAGER_LABEL_HEIGHT / 2 - 6;
	return {
		width,
		height,
		headY: 18,
		heads: { client: left + clientWidth / 2, swarm: swarmX, nodes: nodeX + nodeWidth / 2 },
		clients: new Map(
			view.clients.map((name) => [
				name,
				{ x: left, y: clientY(name) - clientHeight / 2, width: clientWidth, height: clientHeight }
			])
		),
		managers: new Map(addresses.map((address) => [address, { x: swarmX, y: managerY(address) - lift }])),
		r,
		nodes: new Map(
			view.nodes.map(({ address }, i) => [
				address,
				{ x: nodeX, y: nodeTop + i * pitch, width: nodeWidth, height: pitch - gap }
			])
		)
	};
}

/** Returns the SVG path between a manager's hexagon and a client or node. */
export function linkPath({ manager, side, other }: ClassicLink, layout: ClassicLayout): string {
	const centre = layout.managers.get(manager)!;
	const box = (side === 'client' ? layout.clients : layout.nodes).get(other)!;
	const [x, way] = side === 'client' ? [box.x + box.width, -1] : [box.x, 1];
	return linkHorizontal()({
		source: [centre.x + way * layout.r * 0.87, centre.y],
		target: [x, box.y + box.height / 2]
	})!;
}

/** The geometry of one hop of a request. */
export interface HopPath {
	key: string;
	letter: string;
	path: string;
	from: Point;
	letterAt: Point;
	/** The position at which the request's badge stops. */
	badgeAt: Point;
	rest: number;
	/** True if this hop is the response to the client. */
	isResponse: boolean;
}

/** Returns the hops whose letters can be drawn without overlapping the request's badge or another letter. */
export function labelledHops(hops: readonly HopPath[]): HopPath[] {
	const taken = hops.slice(-1).map(({ badgeAt }) => boxAround(badgeAt, { width: 20, height: 20 }));
	return hops.filter(({ letterAt }) => takeSpot([letterAt], { width: 15, height: 15 }, taken));
}

/**
 * Returns the paths of a request's hops, skipping hops to machines that aren't drawn.
 * @param order the request's index, used to offset the lines of concurrent requests
 */
export function hopPaths(
	flight: InFlightRequest,
	layout: ClassicLayout,
	view: Pick<ClassicViewModel, 'nodes' | 'managers'>,
	order: number
): HopPath[] {
	const manager = layout.managers.get(flight.manager);
	const client = layout.clients.get(flight.from);
	if (!manager || !client) return [];
	const aside = order * 9;
	const inner = layout.r * 0.87 + 3;
	const hops: HopPath[] = [];
	for (const [i, { leg, to }] of flight.legs.entries()) {
		const line = lineOf(leg, to);
		if (!line) continue;
		const [from, end] = line;
		// Stop the badge short of the destination, so that it doesn't cover the destination's name.
		const rest = Math.min(24, Math.abs(end.x - from.x) / 2);
		const badgeAt = { x: end.x - Math.sign(end.x - from.x) * rest, y: end.y };
		hops.push({
			key: `${leg} ${to}`,
			letter: String.fromCharCode(97 + i),
			path: curved([from, badgeAt, end])!,
			from,
			letterAt: between(from, badgeAt, 0.5),
			badgeAt,
			rest,
			isResponse: leg === 'answer'
		});
	}
	return hops;

	function lineOf(leg: InFlightRequest['legs'][number]['leg'], to: string): [Point, Point] | undefined {
		const clientY = client!.y + client!.height / 2;
		const edge = client!.x + client!.width + 3;
		if (leg === 'request')
			return [
				{ x: edge, y: clientY - 6 + aside },
				{ x: manager!.x - inner, y: manager!.y - 6 + aside }
			];
		if (leg === 'answer')
			return [
				{ x: manager!.x - inner, y: manager!.y + 8 + aside },
				{ x: edge, y: clientY + 8 + aside }
			];
		const node = view.nodes.find(({ machine }) => machine === to);
		const box = node && layout.nodes.get(node.address);
		if (box)
			return [
				{ x: manager!.x + inner, y: manager!.y + aside },
				{ x: box.x - 3, y: box.y + box.height / 2 + aside / 2 }
			];
		return undefined;
	}
}
