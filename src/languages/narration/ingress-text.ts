import type { Language } from '../../core/locale/languages.ts';
import type { ClusterTexts } from '../en/cluster.ts';
import { ageOf } from './age.ts';
import { explain } from './explain.ts';
import { isOpen, type IngressRequest, type IngressViewModel } from '../../core/view/ingress/ingress.ts';
import { labelTables, type TextAlternative, type TextTable } from './text-alternative.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';

/** Describes a request's outcome, with a sentence for each hop that needs explaining. */
export function describeRequest(flight: IngressRequest, language: Language): { headline: string; details: string[] } {
	const texts = CLUSTER_TEXTS[language].ingress;
	const { path, event } = flight;
	const hops = path.slice(1).filter(({ to }) => to);
	return {
		headline: explain(event, language) + CLUSTER_TEXTS[language].stop,
		details: [...hops.map(texts.hop), flight.isPast ? texts.hasChanged : ''].filter((text) => text !== '')
	};
}

function portSentences({ ports, rows, port: shown }: IngressViewModel, language: Language): string[] {
	const nodes = rows.filter(({ nodeId }) => nodeId !== '').length;
	const { ingress: texts, space } = CLUSTER_TEXTS[language];
	return ports
		.toSorted((a, b) => Number(b.port === shown) - Number(a.port === shown))
		.map((port) => {
			if (port.nodes.some(({ state }) => state === 'unknown')) return texts.publishes(port);
			const open = port.nodes.filter(({ state }) => isOpen(state));
			const blocked = open.filter(({ gate }) => gate && gate.action !== 'pass').map(({ machine }) => machine);
			const sentence = texts.published(port, open.length, nodes);
			return blocked.length > 0 ? sentence + space + texts.access.blockedOn(blocked) : sentence;
		});
}

/** Explains the firewalls in front of the shown port. DOCKER-USER is only named where one of its rules blocks the port. */
export function firewallKeys({ stages }: IngressViewModel, { access }: ClusterTexts['ingress']): string[] {
	const gates = stages.flatMap(({ stops }) => stops.flatMap(({ gate }) => gate ?? []));
	if (gates.some(({ chain }) => chain === 'DOCKER-USER')) return [access.dockerUser];
	const bypassed = gates.find(({ bypasses }) => bypasses)?.bypasses;
	return bypassed ? [access.bypasses(bypassed)] : [];
}

/** Builds the text alternative of the Ingress diagram. */
export function ingressText(view: IngressViewModel, language: Language, { now = 0 } = {}): TextAlternative {
	const { ingress: texts, replicas, clock, space, comma, stop } = CLUSTER_TEXTS[language];
	const { table } = texts;
	const isShared = (port: number): boolean => view.ports.filter((one) => one.port === port).length > 1;
	const tables: TextTable[] = [
		{
			caption: table.caption,
			head: table.head,
			rows: view.last.map((flight) => ({
				key: flight.key,
				cells: [
					String(flight.n ?? texts.client(flight)),
					flight.path[0]!.to?.kind === 'machine'
						? `${flight.path[0]!.to.name}:${flight.path[0]!.port}`
						: flight.address,
					texts.answerOf(flight),
					pathText(flight),
					texts.rule(flight),
					clock(flight.t)
				],
				seq: flight.seq
			}))
		},
		{
			caption: table.ports,
			head: table.portHead,
			rows: view.ports.flatMap(({ port, service, nodes }, index) =>
				nodes.map(({ machine, state, tasks, gate, next }) => ({
					key: index === 0 ? machine : `${machine} ${index}`,
					cells: [
						machine,
						gate && isOpen(state)
							? texts.access.gate(gate)
							: `${port}${isShared(port) ? ` (${service})` : ''} ${table.portState[state]}`,
						tasks.map(({ name }) => name).join(', ') || texts.noTask,
						next?.name ?? ''
					],
					seq: view.rows.find((mark) => mark.machine === machine)?.seq
				}))
			)
		},
		{
			caption: texts.access.caption,
			head: texts.access.head,
			rows: view.rows.flatMap(({ machine, seq }) => {
				const { cards = [], labels = [] } = view.access[machine] ?? {};
				return cards.map((card) => ({
					key: `${machine} ${card.name}`,
					cells: [
						[machine, ...labels].join(' '),
						texts.access.networks[card.network],
						`${card.name} ${card.address}`,
						texts.access.rules(card)
					],
					seq
				}));
			})
		},
		{
			caption: table.answers,
			head: table.answerHead,
			rows: view.stages
				.flatMap(({ kind, stops }) => stops.filter(({ count }) => kind === 'tasks' && count > 0))
				.map(({ key, name, container, machine, count, task }) => ({
					key: task?.id ?? key,
					cells: [container ? `${name} (${container})` : name, machine, String(count)],
					seq: task?.seq
				}))
		}
	];
	const story = view.flight && describeRequest(view.flight, language);
	const { flight, burst, port, pending, stages } = view;
	const isUnpublished = stages.some(({ stops }) => stops.some(({ doubt }) => doubt === 'unpublished'));
	const endedAt = burst?.t ?? (flight?.by === 'visitor' || flight?.isWaiting ? undefined : flight?.t);
	const age = endedAt === undefined ? undefined : ageOf(now - endedAt, language);
	const { total, answers, failures } = texts.burst;
	const sentences = [
		...(isUnpublished ? [texts.notPublished(port!)] : view.ports.length > 0 ? [] : [texts.nothingPublished]),
		...portSentences(view, language),
		...(pending.length > 0 ? [texts.pending(pending) + stop] : []),
		...view.ruled.map(replicas.rulesSentence),
		...(view.starting.length > 0 ? [texts.starting(view.starting)] : []),
		...firewallKeys(view, texts),
		...(view.requests > 0 ? [texts.total(view.requests, view.failures)] : []),
		...(burst
			? [
					[
						total(burst),
						...burst.answers.map(answers),
						...burst.failures.map(failures),
						...(burst.ports ? texts.burst.ports(burst.ports) : [])
					].join(comma) + stop
				]
			: []),
		...(story ? [story.headline, ...story.details] : []),
		...(flight?.isExposed ? [texts.exposed + stop] : []),
		...(flight?.entry ? [texts.entries[flight.entry]] : []),
		...(age ? [texts.endedAgo(age)] : []),
		...(!burst && stages.some(({ stops }) => stops.some(({ count }) => count > 0)) ? [texts.key.total] : [])
	];
	tables.push(...labelTables(view.replicas, language));
	return { sentence: sentences.join(space), tables: tables.filter(({ rows }) => rows.length > 0) };
}

function pathText({ from: sender, path }: IngressRequest): string {
	const stops = path.flatMap(({ from, to, port, rule, name, service }) => [
		...(rule === 'ingress' ? ['IPVS'] : []),
		...(rule === 'ingress' && to && to.machine !== from.machine ? ['VXLAN'] : []),
		to?.kind === 'machine' ? `${to.name}:${port}` : (to?.name ?? (name || service))
	]);
	return [sender.name, ...stops].join(' → ');
}
