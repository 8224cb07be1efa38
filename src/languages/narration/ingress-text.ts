import type { Language } from '../../core/locale/languages.ts';
import { explain } from './explain.ts';
import { isOpen, type Flight, type IngressViewModel } from '../../core/view/ingress.ts';
import type { TextTwin, TwinTable } from './text-alternative.ts';
import { WORDS } from './cluster-texts.ts';

/** Describes a request's outcome, with a sentence for each hop that needs explaining. */
export function storyOf(flight: Flight, language: Language): { headline: string; details: string[] } {
	const words = WORDS[language].ingress;
	const { path, event } = flight;
	const hops = path.slice(1).filter(({ to }) => to);
	return {
		headline: explain(event, language) + WORDS[language].stop,
		details: [...hops.map(words.hop), flight.isPast ? words.hasChanged : ''].filter((text) => text !== '')
	};
}

function portSentences({ ports, rows }: IngressViewModel, language: Language): string[] {
	const nodes = rows.filter(({ nodeId }) => nodeId !== '').length;
	const { ingress: words, space } = WORDS[language];
	return ports.map((port) => {
		const open = port.nodes.filter(({ state }) => isOpen(state));
		const blocked = open.filter(({ gate }) => gate && gate.action !== 'pass').map(({ machine }) => machine);
		const sentence = words.published(port, open.length, nodes);
		return blocked.length > 0 ? sentence + space + words.access.blockedOn(blocked) : sentence;
	});
}

/** Builds the text alternative of the Ingress diagram. */
export function ingressTwin(view: IngressViewModel, language: Language): TextTwin {
	const { ingress: words, clock, space } = WORDS[language];
	const { table } = words;
	const tables: TwinTable[] = [
		{
			caption: table.caption,
			head: table.head,
			rows: view.last.map((flight) => ({
				key: flight.key,
				cells: [
					String(flight.n ?? words.client(flight)),
					`${flight.path[0]!.to!.name}:${flight.path[0]!.port}`,
					words.answerOf(flight),
					pathText(flight),
					words.rule(flight),
					clock(flight.t)
				],
				seq: flight.seq
			}))
		},
		{
			caption: table.ports,
			head: table.portHead,
			rows: view.ports.flatMap(({ port, nodes }, index) =>
				nodes.map(({ machine, state, tasks, gate }) => ({
					key: index === 0 ? machine : `${machine} ${index}`,
					cells: [
						machine,
						gate && isOpen(state) ? words.access.gate(gate) : `${port} ${table.portState[state]}`,
						tasks.map(({ name }) => name).join(', ') || words.noTask
					],
					seq: view.rows.find((mark) => mark.machine === machine)?.seq
				}))
			)
		},
		{
			caption: words.access.caption,
			head: words.access.head,
			rows: view.rows.flatMap(({ machine, seq }) => {
				const { cards = [], labels = [] } = view.access[machine] ?? {};
				return cards.map((card) => ({
					key: `${machine} ${card.name}`,
					cells: [
						[machine, ...labels].join(' '),
						words.access.networks[card.network],
						`${card.name} ${card.address}`,
						words.access.rules(card)
					],
					seq
				}));
			})
		},
		{
			caption: table.answers,
			head: table.answerHead,
			rows: view.stages
				.flatMap(({ stops }) => stops.filter(({ count }) => count > 0))
				.map(({ key, name, machine, count, task }) => ({ key, cells: [name, machine, String(count)], seq: task?.seq }))
		}
	];
	const story = view.flight && storyOf(view.flight, language);
	const sentences = [
		...(view.ports.length > 0 ? portSentences(view, language) : [words.nothingPublished]),
		...(view.requests > 0 ? [words.total(view.requests, view.failures)] : []),
		...(story ? [story.headline, ...story.details] : [])
	];
	return { sentence: sentences.join(space), tables: tables.filter(({ rows }) => rows.length > 0) };
}

function pathText({ from: sender, path }: Flight): string {
	const stops = path.flatMap(({ from, to, port, rule, name, service }) => [
		...(rule === 'ingress' ? ['IPVS'] : []),
		...(rule === 'ingress' && to && to.machine !== from.machine ? ['VXLAN'] : []),
		to?.kind === 'machine' ? `${to.name}:${port}` : (to?.name ?? (name || service))
	]);
	return [sender.name, ...stops].join(' → ');
}
