import { linkVertical, max, pairs, scalePoint } from 'd3';
import { groupBy } from '../../../../core/view/group-by.ts';
import type { IngressRequest, IngressViewModel, Stop } from '../../../../core/view/ingress/ingress.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Extent } from '../layout/boxes.ts';
import { firstThatFits, wrapName } from '../layout/text.ts';
import { portsLine } from './lane-texts.ts';
import {
	barScale,
	clientLabel,
	endsAtGate,
	headOf,
	LINE,
	reasonOf,
	limitItems,
	STOP,
	stopWidth,
	type Label,
	type PlacedHop,
	type IngressLayout
} from './ingress-layout.ts';

const RAIL_X = 18;
const LEFT = 36;
const MARGIN = 10;
const MAX_STOPS = 6;

/**
 * Lays out the Ingress diagram for narrow screens. The stages run from top to bottom, and the request is a vertical
 * line to their left.
 */
export function verticalLayout(view: IngressViewModel, width: number, texts: ClusterTexts['ingress']): IngressLayout {
	const { stages, flight, ports, access } = view;
	const free = width - LEFT - MARGIN;
	const hasHiddenPorts = ports.some(
		({ port }) => !stages.some((stage) => stage.kind === 'port' && stage.port === port)
	);
	const layout: IngressLayout = {
		width,
		height: 4,
		lanes: [],
		gates: [],
		stops: [],
		labels: [],
		traffic: [],
		hops: [],
		hasHiddenPorts
	};
	const write = (whole: string, kind: Label['kind']): void => {
		for (const text of wrapName(whole, free, 12, 'sans', 600))
			layout.labels.push({ text, kind, x: LEFT, y: (layout.height += LINE + 1) });
	};
	const ys = stages.map((stage, i) => {
		const y = layout.height + LINE - 3;
		write(
			headOf(stage, texts)
				.filter(Boolean)
				.join(stage.kind === 'client' ? ' ' : ' · '),
			'head'
		);
		if (flight?.failure && i === flight.path.length && !endsAtGate(view, i)) write(reasonOf(flight, texts), 'reason');
		const labelOf = ({ name, machine, task, request }: Stop): string => {
			const own = request ? clientLabel(request, texts) : task ? (task.slot > 0 ? `#${task.slot}` : '') : name;
			const whole = stage.kind === 'port' ? `${machine}:${name}` : `${machine} ${own}`.trim();
			return firstThatFits([whole, own, machine], free - 100, STOP.px, 'mono');
		};
		const shown = limitItems(stage.stops, MAX_STOPS, ({ isChosen }) => isChosen);
		const box = max(shown, (stop) => stopWidth(stage, stop, labelOf(stop))) ?? 0;
		const barOf = barScale(stage, box);
		const [dx, dy] = [box + STOP.gap, STOP.height + STOP.gap];
		const across = Math.max(1, Math.floor((free + STOP.gap) / dx));
		for (const [n, stop] of shown.entries()) {
			const at = { x: LEFT + (n % across) * dx, y: layout.height + 8 + Math.floor(n / across) * dy };
			layout.stops.push({
				stop,
				kind: stage.kind,
				label: labelOf(stop),
				...at,
				width: box,
				height: STOP.height,
				bar: barOf(stop.count)
			});
		}
		layout.height += Math.ceil(shown.length / across) * dy + 6;
		if (shown.length === 0) write(texts.noTask, 'note');
		else if (shown.length < stage.stops.length) write(`+${stage.stops.length - shown.length}`, 'note');
		const gated = stage.stops.filter(({ gate }) => gate);
		for (const [text, same] of groupBy(gated, ({ gate }) => texts.access.gate(gate!)))
			write(
				`${same.map(({ machine }) => machine).join(' ')}: ${text}`,
				same[0]!.gate!.action === 'pass' ? 'note' : 'blocked'
			);
		if (gated.length > 0) layout.height += 6;
		return y;
	});
	const cards = Object.entries(access).flatMap(([machine, { cards: own, labels }]) =>
		own.map((card, i) => ({ ...card, owner: [machine, ...(i === 0 ? labels : [])].join(' ') }))
	);
	for (const [title, same] of groupBy(cards, ({ network }) => texts.access.networks[network])) {
		layout.height += 4;
		write(title, 'head');
		for (const card of same) {
			const line = portsLine(card, texts.access);
			write(
				[card.owner, card.address, line?.text ?? []].flat().join(' · '),
				line?.kind === 'closed' ? 'blocked' : 'note'
			);
		}
	}
	return { ...layout, height: layout.height + 6, hops: flight ? hopsBetween(ys, flight) : [] };
}

/**
 * Lays out the Ingress thumbnail if lanes don't fit, with one line of text per hop of the request. If there's no request, lists the
 * published ports instead.
 */
export function thumbnailLayout(
	{ flight, ports }: IngressViewModel,
	space: Extent,
	texts: ClusterTexts['ingress']
): IngressLayout {
	const x = flight ? LEFT : 12;
	const all = flight
		? [
				[clientLabel(flight, texts)],
				...flight.path.map((hop) => [texts.receiver(hop), hop.to?.name ?? '', hop.to?.machine ?? '']),
				...(flight.failure ? [[reasonOf(flight, texts)]] : [])
			]
		: ports.map(({ port, service, target }) => [
				`${port} → ${service}:${target}`,
				`${port} → ${service}`,
				String(port)
			]);
	const most = Math.max(2, Math.floor((space.height - 6) / (LINE + 2)));
	const lines = all.length > most ? [...all.slice(0, most - 1), [`+${all.length - most + 1}`]] : all;
	const height = Math.min(space.height - 4, lines.length * 28);
	const yOf = scalePoint(lines.keys(), [0, height]).padding(0.5);
	const ys = lines.map((_, i) => yOf(i)!);
	const labels = lines.map((wordings, i): Label => ({
		text: firstThatFits(wordings, space.width - x - 4, 12, 'sans', 600),
		kind: flight && i > flight.path.length ? 'reason' : 'head',
		x,
		y: ys[i]! + 4
	}));
	const hops = flight ? hopsBetween(ys, flight) : [];
	return {
		width: space.width,
		height,
		lanes: [],
		gates: [],
		stops: [],
		labels,
		traffic: [],
		hops,
		hasHiddenPorts: false
	};
}

function hopsBetween(ys: readonly number[], { path }: IngressRequest): PlacedHop[] {
	return pairs(ys.slice(0, path.length + 1)).map(([from, to], i) => {
		const at = (x: number): string => linkVertical()({ source: [x, from + 4], target: [x, to + 4] })!;
		return {
			d: at(RAIL_X + 3),
			back: path[i]!.isAnswered ? at(RAIL_X - 5) : '',
			end: { x: RAIL_X + 3, y: to + 4 },
			heading: 90
		};
	});
}
