// Lays out the Ingress diagram's panel: the request, a client outside the cluster, the outcome, and the published ports.
import { isBlocked } from '../../../../core/view/ingress/access.ts';
import type { IngressRequest, IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
import { firewallKeys } from '../../../../languages/narration/ingress-text.ts';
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
	age: string | undefined;
	/** The sentences with the rules that decide where the port's tasks run. */
	rules: readonly string[];
	/** The height to keep free at the bottom, for the dial and the drop-down. */
	reserved: number;
	/** True if pressing a port sends a request. */
	canSend: boolean;
	/** True if the tasks' boxes have counts, and if those lack their unit. */
	showsCounts: boolean;
	hasBareCounts: boolean;
	/** True if the rows have no room for the client's name, the gates' words, or the firewalls' rules. */
	namesClient: boolean;
	namesGates: boolean;
	namesRules: boolean;
}

const SIGNS = { answered: '✓', failed: '✕', waiting: '…' };
/** With more tasks than this, the panel only says how many have answered. */
const MAX_ANSWERS = 3;
const CLIENT_HEIGHT = 20;
/** From this width, the panel has larger text and wider margins. */
const ROOMY_FROM = 150;

/** Returns a short reason for a request's failure, such as 'port closed' or 'srv2: ufw drops 4789'. */
export function reasonOf({ path, failure, isVeiled }: IngressRequest, texts: IngressTexts): string {
	if (isVeiled) return texts.lost;
	const hop = path.at(-1)!;
	if (!isBlocked(hop)) return failure ? texts.reasons[failure] : '';
	const { machine, chain, action, protocol, port } = hop.firewall!;
	return `${machine}: ${chain} ${texts.access.verdict(action, protocol === 'esp' ? 'ESP' : protocol === 'tcp' ? port : `${port}/${protocol}`)}`;
}

/** Fills the panel from the top, most important first. A paragraph that doesn't fit is left out. */
export function placePanel(view: IngressViewModel, frame: Frame, options: PanelOptions): PlacedPanel {
	const { texts, reserved } = options;
	const { flight, burst, stages, replicas } = view;
	const ports = view.ports.toSorted((a, b) => Number(b.port === view.port) - Number(a.port === view.port));
	const box = frame.panel;
	const [pad, px] = box.width >= ROOMY_FROM ? [10, 12] : [5, 11];
	const [x, width, line] = [box.x + pad, box.width - 2 * pad, px + 3];
	const bottom = box.y + frame.panelRoom - reserved - pad / 2;
	const labels: Label[] = [];
	let y = box.y + pad / 2;

	const quiet = (text: string): Note => ({ text, font: sans(px), tone: 'quiet' });
	const strong = (text: string, tone: Note['tone']): Note => ({ text, font: sans(px, 600), tone });
	const code = (text: string): Note => ({ text, font: mono(px), tone: 'ink' });
	const linesOf = (notes: readonly Note[]): Note[] =>
		notes.flatMap((note) => linesIn(note.text, width, note.font).map((text) => ({ ...note, text })));
	const paragraph = (notes: readonly Note[], above = pad, below = 0): Label[] => {
		const lines = linesOf(notes);
		if (lines.length === 0 || y + above + lines.length * line + below > bottom) return [];
		y += above;
		return lines.map(({ text, font, tone }) => labelAt(text, x, (y += line) - line / 2, font, tone));
	};
	const write = (notes: readonly Note[], above?: number): number => {
		const lines = paragraph(notes, above);
		labels.push(...lines);
		return lines.length;
	};

	// Machines with the same rules share a paragraph, so that none is left out for lack of room.
	const rules = Object.entries(options.namesRules ? view.access : {}).map(([machine, { cards }]) => ({
		machine,
		notes: cards.flatMap((card) =>
			rulesOf(card, texts).map((note) => ({
				...note,
				text: cards.length > 1 ? `${card.name} ${note.text}` : note.text
			}))
		)
	}));
	const groups = [...Map.groupBy(rules, ({ notes }) => notes.map(({ text }) => text).join()).values()]
		.filter(([first]) => first!.notes.length > 0)
		.map((same) => [code(same.map(({ machine }) => machine).join(' ')), ...same[0]!.notes]);
	// Hints send the learner to a blocked port, so it comes before the details of the outcome, unless that names it.
	const namesBlock = !burst && flight?.failure && isBlocked(flight.path.at(-1)!);
	const blocking = namesBlock ? [] : groups.filter((notes) => notes.some(({ tone }) => tone === 'bad'));
	const blocks = blocking.flatMap(([names, ...notes]) => [names!, ...notes.filter(({ tone }) => tone === 'bad')]);
	const forBlocks = blocks.length && 2 + linesOf(blocks).length * line;

	let client: PlacedStop | undefined;
	let outcome: Label[] = [];
	if (flight ?? burst) {
		const addresses = burst?.addresses ?? [flight!.address];
		const heading =
			flight?.by === 'visitor' ? texts.heads.visitors : burst ? texts.heads.requests : texts.heads.request;
		write(
			[
				quiet(heading),
				addresses.length > 2 ? strong(texts.addresses(addresses.length), 'ink') : code(addresses.join(', '))
			],
			pad / 4
		);
	}
	if (flight) {
		const stop = stages[0]!.stops.find(({ isChosen }) => isChosen)!;
		if (!rowOf(frame, stop.machine)) {
			const { request = flight } = stop;
			const text = [texts.reply(request), texts.client(request)].find((one) => widthIn(one, NAME) + 12 <= width) ?? '';
			const at = { x, y: y + pad / 2, width, height: CLIENT_HEIGHT };
			const name = labelAt(text, x + (width - widthIn(text, NAME)) / 2, at.y + at.height / 2, NAME, 'inherit');
			client = { stop, stage: 0, kind: 'client', labels: [name], ...at };
			y = at.y + at.height;
		}
	}
	if (burst) {
		const signs = burst.results.map((one) => SIGNS[one]).join(' ');
		const answers = burst.answers.length > MAX_ANSWERS ? [] : burst.answers;
		const lines = [
			...(answers.length > 0 ? answers.map(texts.burst.answers) : [texts.burst.spread(burst)])
				.filter(Boolean)
				.map((text) => strong(text, 'good')),
			...burst.failures.map((one) => strong(texts.burst.failures(one), 'bad'))
		];
		const total = strong(texts.burst.total(burst), 'ink');
		const isMixed = new Set(burst.results).size > 1;
		const failed = burst.results.filter((one) => one === 'failed').length;
		const wordings = [
			...(burst.ports ? [texts.burst.ports(burst.ports).map((text) => strong(text, 'ink'))] : []),
			...(isMixed ? [[total, strong(signs, 'ink'), ...lines]] : []),
			[total, ...lines],
			[failed > 0 ? strong(texts.burst.brief(failed, burst.results.length), 'bad') : total]
		];
		for (const below of [forBlocks, 0])
			for (const notes of wordings) if (outcome.length === 0) outcome = paragraph(notes, pad / 2, below);
	}
	if (flight) {
		const result = flight.failure
			? strong(texts.failed(reasonOf(flight, texts)), 'bad')
			: flight.isWaiting
				? quiet(texts.under)
				: flight.isExposed
					? strong(texts.exposed, 'ink')
					: strong(texts.answeredBy(flight.path.findLast(({ status }) => status > 0) ?? flight.path.at(-1)!), 'good');
		if (outcome.length === 0) outcome = paragraph([result], pad / 2);
	}
	const hasBlocks = (flight ?? burst) !== undefined && write(blocks, 2) > 0;
	const writeRules = (): void => {
		for (const text of options.rules) write([{ text, font: sans(px), tone: 'ink' }], pad / 2);
	};
	if (flight ?? burst) {
		if (options.age) write([quiet(options.age)], 0);
		writeRules();
		if (flight?.entry) write([quiet(texts.entries[flight.entry])], pad / 2);
		if (flight && !client && options.namesClient) write([quiet(texts.sentBy(flight))], pad / 2);
	} else if (stages.length === 0) {
		const { title, text } = replicas.inSwarm ? texts.noService : texts.noSwarm;
		write([strong(title, 'ink')], pad / 4);
		write([quiet(text)], pad / 2);
	} else {
		write([{ text: texts.port(view.port!), font: sans(px + 1, 600), tone: 'ink' }], pad / 4);
		const own = ports.filter(({ port }) => port === view.port);
		write(own.length > 0 ? own.map((one) => strong(texts.leadsTo(one), 'ink')) : [quiet(texts.unpublished)], 2);
		writeRules();
	}
	if (view.pending.length > 0) write([strong(texts.pending(view.pending), 'ink')], pad / 2);
	if (view.starting.length > 0) write([strong(texts.starting(view.starting), 'ink')], pad / 2);

	const hidden = replicas.nodeRows.length - frame.rows.length;
	if (hidden > 0) write([quiet(texts.moreMachines(hidden))]);
	const gated = stages.flatMap(({ stops }) => stops.filter(({ gate }) => gate));
	const { gate } = gated.find(({ isChosen }) => isChosen) ?? gated.find((stop) => stop.gate!.action !== 'pass') ?? {};
	if (options.namesGates && gate && !(flight && isBlocked(flight.path[0]!))) write([quiet(texts.access.gate(gate))]);
	for (const key of firewallKeys(view, texts)) write([quiet(key)], pad / 2);

	const rest = groups
		.map((notes) => notes.filter(({ tone }) => !hasBlocks || tone !== 'bad'))
		.filter((notes) => notes.length > 1);
	if (write(rest.flat()) === 0) for (const [names, first] of rest) write([names!, first!], 2);

	const counts = stages.flatMap(({ stops }) => stops.map(({ count }) => count)).filter(Boolean);
	const isTotal = !burst && (!flight || counts.length > 1 || counts[0] !== 1);
	if (options.showsCounts && counts.length > 0 && (options.hasBareCounts || isTotal))
		write([quiet(options.hasBareCounts ? texts.key.count(counts.at(-1)!, isTotal) : texts.key.total)], pad / 2);
	if (view.traffic.some(({ isEarlier, count }) => isEarlier && count > 0)) write([quiet(texts.key.earlier)], pad / 2);

	const isIdle = !flight && !burst;
	const listed = ports
		.filter(({ port }) => !isIdle || port !== view.port)
		.map(({ port, service, target }) => {
			const short = replicas.services.find(({ name }) => name === service)?.shortName ?? service;
			const wordings = [`${port} → ${service}:${target}`, `${port} → ${short}:${target}`, `${port} → ${short}`];
			return code(wordings.find((one) => widthIn(one, mono(px)) <= width) ?? wordings.at(-1)!);
		});
	for (let count = listed.length; count > 0; count--) {
		const more = count < listed.length ? [quiet(`+${listed.length - count}`)] : [];
		if (
			write(
				[quiet(isIdle ? texts.otherPorts : texts.table.ports), ...listed.slice(0, count), ...more],
				labels.length > 0 ? pad : pad / 4
			) > 0
		)
			break;
	}

	if (options.canSend && !flight && !burst && ports.length > 0) write([quiet(texts.pressPort)]);

	return { ...box, height: Math.max(box.height, y + pad / 2 + reserved - box.y), labels, outcome, client };
}
