// Lays out the Ingress diagram's panel: the request, a client outside the cluster, the outcome, and the published ports.
import { groupBy } from '../../../../core/view/group-by.ts';
import { isBlocked } from '../../../../core/view/ingress/access.ts';
import type { IngressRequest, IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, linesIn, mono, sans, widthIn, type Label } from '../layout/labels.ts';
import { rowOf, type Frame } from '../rows/frame.ts';
import { NAME, type IngressTexts, type PlacedStop } from './columns.ts';
import { rulesOf, type Note } from './notes.ts';

export interface PlacedPanel extends Box {
	labels: Label[];
	/** How the request has ended. A story hides it until its last moment. */
	outcome: Label[];
	/** The client, if it has no row. */
	client: PlacedStop | undefined;
}

export interface PanelOptions {
	texts: IngressTexts;
	/** The height to keep free at the bottom, for the dial and the drop-down. */
	reserved: number;
	/** True if pressing a port sends a request. */
	canSend: boolean;
	/** True if the rows have no room for the client's name, the gates' words, or the firewalls' rules. */
	namesClient: boolean;
	namesGates: boolean;
	namesRules: boolean;
}

const CLIENT_HEIGHT = 20;
/** From this width, the panel has larger text and wider margins. */
const ROOMY_FROM = 150;

/** Returns a short reason for a request's failure, such as 'port closed' or 'srv2: ufw drops 4789'. */
export function reasonOf({ path, failure }: IngressRequest, texts: IngressTexts): string {
	const hop = path.at(-1)!;
	if (!isBlocked(hop)) return failure ? texts.reasons[failure] : '';
	const { machine, chain, action, protocol, port } = hop.firewall!;
	return `${machine}: ${chain} ${texts.access.verdict(action, protocol === 'esp' ? 'ESP' : port)}`;
}

/** Fills the panel from the top, most important first. A paragraph that doesn't fit is left out. */
export function placePanel(view: IngressViewModel, frame: Frame, options: PanelOptions): PlacedPanel {
	const { texts, reserved } = options;
	const { flight, stages, ports, replicas } = view;
	const box = frame.panel;
	const [pad, px] = box.width >= ROOMY_FROM ? [10, 12] : [5, 11];
	const [x, width, line] = [box.x + pad, box.width - 2 * pad, px + 3];
	const bottom = box.y + frame.panelRoom - reserved - pad / 2;
	const labels: Label[] = [];
	let y = box.y + pad / 2;

	const quiet = (text: string): Note => ({ text, font: sans(px), tone: 'quiet' });
	const strong = (text: string, tone: Note['tone']): Note => ({ text, font: sans(px, 600), tone });
	const code = (text: string): Note => ({ text, font: mono(px), tone: 'ink' });
	const paragraph = (notes: readonly Note[], above = pad): Label[] => {
		const lines = notes.flatMap((note) => linesIn(note.text, width, note.font).map((text) => ({ ...note, text })));
		if (lines.length === 0 || y + above + lines.length * line > bottom) return [];
		y += above;
		return lines.map(({ text, font, tone }) => labelAt(text, x, (y += line) - line / 2, font, tone));
	};
	const write = (notes: readonly Note[], above?: number): number => {
		const lines = paragraph(notes, above);
		labels.push(...lines);
		return lines.length;
	};

	let client: PlacedStop | undefined;
	let outcome: Label[] = [];
	if (flight) {
		write([quiet(texts.heads.request), code(flight.address)], pad / 4);
		const stop = stages[0]!.stops.find(({ isChosen }) => isChosen)!;
		if (!rowOf(frame, stop.machine)) {
			const { request = flight } = stop;
			const text = [texts.reply(request), texts.client(request)].find((one) => widthIn(one, NAME) + 12 <= width) ?? '';
			const at = { x, y: y + pad / 2, width, height: CLIENT_HEIGHT };
			const name = labelAt(text, x + (width - widthIn(text, NAME)) / 2, at.y + at.height / 2, NAME, 'inherit');
			client = { stop, stage: 0, kind: 'client', labels: [name], ...at };
			y = at.y + at.height;
		}
		const result = flight.failure
			? strong(texts.failed(reasonOf(flight, texts)), 'bad')
			: flight.isWaiting
				? quiet(texts.under)
				: strong(texts.answeredBy(flight.path.findLast(({ status }) => status > 0) ?? flight.path.at(-1)!), 'good');
		outcome = paragraph([result], pad / 2);
		if (!client && options.namesClient) write([quiet(texts.sentBy(flight))], pad / 2);
	} else if (stages.length === 0) {
		const { title, text } = replicas.inSwarm ? texts.noService : texts.noSwarm;
		write([strong(title, 'ink')], pad / 4);
		write([quiet(text)], pad / 2);
	} else if (options.canSend) write([strong(texts.pressPort, 'ink')], pad / 4);

	const hidden = replicas.nodeRows.length - frame.rows.length;
	if (hidden > 0) write([quiet(texts.moreMachines(hidden))]);
	const gated = stages.flatMap(({ stops }) => stops.filter(({ gate }) => gate));
	const { gate } = gated.find(({ isChosen }) => isChosen) ?? gated.find((stop) => stop.gate!.action !== 'pass') ?? {};
	if (options.namesGates && gate && !(flight && isBlocked(flight.path[0]!))) write([quiet(texts.access.gate(gate))]);
	else if (gate?.bypasses) write([strong(texts.access.bypasses(gate.bypasses), 'ink')]);

	const listed = ports.map(({ port, service, target }) => {
		const short = replicas.services.find(({ name }) => name === service)?.shortName ?? service;
		const wordings = [`${port} → ${service}:${target}`, `${port} → ${short}:${target}`, `${port} → ${short}`];
		return code(wordings.find((one) => widthIn(one, mono(px)) <= width) ?? wordings.at(-1)!);
	});
	for (let count = listed.length; count > 0; count--) {
		const more = count < listed.length ? [quiet(`+${listed.length - count}`)] : [];
		if (write([quiet(texts.table.ports), ...listed.slice(0, count), ...more], labels.length > 0 ? pad : pad / 4) > 0)
			break;
	}

	const rules = Object.entries(options.namesRules ? view.access : {}).flatMap(([machine, { cards }]) =>
		cards.flatMap((card) =>
			rulesOf(card, texts).map((note) => ({ ...note, machine, text: `${card.name} ${note.text}` }))
		)
	);
	rules.sort((a, b) => a.rank - b.rank);
	for (const same of groupBy(rules, ({ text }) => text).values())
		write([code(same.map(({ machine }) => machine).join(' ')), same[0]!]);
	if (view.requests > 1 && view.last.every(({ by }) => by !== 'visitor'))
		write([quiet(texts.soFar(view.requests, view.failures))]);

	return { ...box, height: Math.max(box.height, y + pad / 2 + reserved - box.y), labels, outcome, client };
}
