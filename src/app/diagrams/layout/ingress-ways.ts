import type { Flight, HopLetter } from '../../../core/view/ingress.ts';
import type { Point } from '../motion.ts';
import { along, between, curvePoints, type FlightWay } from './flight-ways.ts';
import type { IngressPlace, IngressPlaces } from './ingress-places.ts';

const pair = (x: number, y: number): string => `${+x.toFixed(3)},${+y.toFixed(3)}`;
const straight = (points: readonly Point[]): string => `M${points.map(({ x, y }) => pair(x, y)).join('L')}`;

/** Goes on from a path that ends at `from`. It's level at both ends. */
function curve(from: Point, to: Point): string {
	const middle = (from.x + to.x) / 2;
	return `C${pair(middle, from.y)},${pair(middle, to.y)},${pair(to.x, to.y)}`;
}

/** The hops a flight has made, and for one that failed the way it was on. */
export function flightWays(places: IngressPlaces, flight: Flight, peek = false): FlightWay[] {
	const entry = places.rows.get(flight.to);
	if (!entry) return [];
	const target = places.rows.get(flight.node);
	const ways: FlightWay[] = [];
	for (const letter of flight.hops) {
		// Small, it is drawn from client to port and from there to the task.
		if (peek && (letter === 'b' || letter === 'd')) continue;
		if (letter === 'a') ways.push(firstHop(places, entry));
		else if (letter === 'b') ways.push(secondHop(entry));
		else if (letter === 'c' && target) ways.push(thirdHop(places, flight, entry, target));
		else if (letter === 'd' && target) ways.push(answer(places, flight, entry, target));
	}
	return ways;
}

function firstHop(places: IngressPlaces, entry: IngressPlace): FlightWay {
	const from: Point = { x: places.client.x + places.client.width, y: places.client.y + places.client.height / 2 };
	const to: Point = { x: entry.tab.x, y: entry.y };
	const points = curvePoints(from, to);
	return {
		key: 'a',
		letter: 'a',
		path: straight([from]) + curve(from, to),
		points,
		letterAt: along(points, 0.42),
		ballAt: along(points, 0.7),
		isBack: false,
		tunnel: false
	};
}

/** It begins behind the node's name. */
function secondHop({ nameEnd, server, y }: IngressPlace): FlightWay {
	const length = server.x - nameEnd;
	const points = [
		{ x: nameEnd, y },
		{ x: server.x, y }
	];
	return way('b', points, Math.max(0.3, 1 - 22 / length), 0.3);
}

/** Where a failed request stands. */
export function failureAt(places: IngressPlaces, flight: Flight): Point {
	const entry = places.rows.get(flight.to);
	if (!entry) return { x: places.client.x + places.client.width + 40, y: places.client.y };
	if (flight.hops.length === 0)
		return flight.failure === 'refused'
			? { x: entry.tab.x - 12, y: entry.y }
			: along(firstHop(places, entry).points, 0.6);
	const target = places.rows.get(flight.node);
	if (flight.isLost && target) return lostAt(places, flight, entry, target);
	return { x: entry.server.x - 14, y: entry.y };
}

/** The way of a request whose first hop did not succeed. */
export function lostWay(places: IngressPlaces, flight: Flight): string {
	const entry = places.rows.get(flight.to);
	return entry ? firstHop(places, entry).path : '';
}

/** The end of a third hop that doesn't reach its task: just before its node, or before the task on the same node. */
function lostAt(places: IngressPlaces, flight: Flight, entry: IngressPlace, target: IngressPlace): Point {
	if (!flight.overlay || !places.overlay || target === entry) return { x: target.task.x - 14, y: target.y };
	return { x: places.overlay.x, y: target.y + (target.y > entry.y ? -1 : 1) * (target.node.height / 2 + 8) };
}

function thirdHop(places: IngressPlaces, flight: Flight, entry: IngressPlace, target: IngressPlace): FlightWay {
	// Without a virtual server in between (host mode) it starts at the port.
	const from: Point = flight.hops.includes('b')
		? { x: entry.server.x + entry.server.width, y: entry.y }
		: { x: entry.nameEnd, y: entry.y };
	const to: Point = { x: target.task.x, y: target.y };
	if (!flight.overlay || !places.overlay || target === entry)
		return way('c', [from, flight.isLost ? lostAt(places, flight, entry, target) : to], 0.35, 0.5);
	const { x } = places.overlay;
	const turn = { x, y: entry.y };
	const end = flight.isLost ? lostAt(places, flight, entry, target) : { x, y: target.y };
	return {
		...way('c', flight.isLost ? [from, turn, end] : [from, turn, end, to], 0, 0),
		letterAt: between(turn, end, 0.3),
		ballAt: between(turn, end, 0.7),
		tunnel: true
	};
}

/**
 * The answer goes back the way it came: the node that was asked has to undo its translation of the address. Its line leaves out
 * the virtual server, the node's name and the port, so that they can be read.
 */
function answer(places: IngressPlaces, flight: Flight, entry: IngressPlace, target: IngressPlace): FlightWay {
	const off = 6;
	const y = entry.y + off;
	const client: Point = {
		x: places.client.x + places.client.width,
		y: places.client.y + places.client.height / 2 + off
	};
	const tab: Point = { x: entry.tab.x, y };
	const start: Point = { x: target.task.x, y: target.y + off };
	const x = flight.overlay && target !== entry ? places.overlay?.x : undefined;
	const inside: Point[] = x === undefined ? [start] : [start, { x: x - off, y: start.y }, { x: x - off, y }];
	const name: Point = { x: entry.nameEnd, y };
	const { server } = entry;
	const lines = flight.hops.includes('b')
		? straight([...inside, { x: server.x + server.width, y }]) + straight([{ x: server.x, y }, name])
		: straight([...inside, name]);
	const outside = curvePoints(tab, client);
	const rest = along(outside, 0.8);
	return {
		key: 'd',
		letter: 'd',
		path: lines + straight([tab]) + curve(tab, client),
		points: [...inside, ...outside],
		letterAt: along(outside, 0.26),
		ballAt: { x: Math.max(client.x + 15, rest.x), y: rest.y },
		isBack: true,
		tunnel: false
	};
}

function way(letter: HopLetter, points: Point[], letterShare: number, ballShare: number): FlightWay {
	return {
		key: letter,
		letter,
		path: straight(points),
		points,
		letterAt: along(points, letterShare),
		ballAt: along(points, ballShare),
		isBack: false,
		tunnel: false
	};
}
