import type { Language } from '../../core/locale/languages.ts';
import type { ClassicViewModel } from '../../core/view/classic/architecture.ts';
import type { DiscoveryBackend, DiscoveryViewModel } from '../../core/view/classic/discovery.ts';
import type { DecisionModel, DecisionRow, ScheduleViewModel } from '../../core/view/classic/schedule.ts';
import type { TextAlternative, TextTable } from './text-alternative.ts';
import { resourceText } from '../../core/view/text/findings.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';

/** Builds the text alternative of classic Swarm's architecture diagram. */
export function classicText(model: ClassicViewModel, language: Language): TextAlternative {
	const texts = CLUSTER_TEXTS[language].classic;
	const running = model.managers.filter(({ isRunning }) => isRunning);
	const tables: TextTable[] = [];
	if (model.managers.length > 0) {
		tables.push({
			...texts.managers,
			rows: model.managers.map((manager) => ({
				key: manager.address,
				cells: [manager.address, manager.machine, texts.role(manager), manager.strategy, manager.discovery],
				seq: manager.seq
			}))
		});
	}
	tables.push({
		...texts.nodes,
		rows: model.nodes.map((node) => ({
			key: node.address,
			cells: [
				node.name || texts.unnamed,
				node.address,
				texts.nodeState(node),
				node.condition === 'up' ? texts.yes : texts.no,
				node.hasAgent ? texts.yes : texts.no,
				node.containers.map(({ name, isRunning }) => (isRunning ? name : `${name} (${texts.stopped})`)).join(', ')
			],
			seq: node.seq
		}))
	});
	const lines = [...model.flights];
	if (model.last && !lines.some(({ n }) => n === model.last!.n)) {
		lines.push({ ...model.last, legs: [], machine: '' });
	}
	if (lines.length > 0) {
		tables.push({
			...texts.requests,
			rows: lines.map((line) => ({
				key: String(line.n),
				cells: [
					String(line.number),
					line.label,
					line.from,
					line.manager,
					line.nodes.join(', '),
					line.status === 0 ? texts.underWay : String(line.status)
				],
				seq: line.n
			}))
		});
	}
	const known = model.nodes.filter(({ state }) => state !== 'unknown').length;
	return { sentence: texts.sentence(running.length, model.nodes.length, known, model.flights.length), tables };
}

/** Builds the text alternative of classic Swarm's scheduler diagram. */
export function scheduleText(model: ScheduleViewModel, language: Language): TextAlternative {
	const texts = CLUSTER_TEXTS[language].classic.schedule;
	const { decision, manager, last } = model;
	const tables: TextTable[] = decision ? [decisionTable(decision, language)] : [];
	if (last.length > 0) {
		tables.push({
			...texts.listed,
			rows: last.map(({ seq, number: n, container, node }) => ({
				key: String(seq),
				cells: [String(n), container, node || texts.none],
				seq
			}))
		});
	}
	const ready = manager ? texts.ready(manager.strategy, manager.filters) : '';
	return { sentence: decision ? texts.caption(decision) : ready || texts.empty.title, tables };
}

/** Says what a node had of what the container asks for: its labels and its reserved memory. */
export function premisesText({ labels, memory }: DecisionRow, language: Language): string {
	const { schedule, comma } = CLUSTER_TEXTS[language].classic;
	const reserved = memory && schedule.reserved(resourceText('memory', memory.reserved));
	return [...labels, ...(reserved ? [reserved] : [])].join(comma);
}

function decisionTable(decision: DecisionModel, language: Language): TextTable {
	const { schedule: texts, colon } = CLUSTER_TEXTS[language].classic;
	const { filters } = decision;
	const premises = decision.rows.map((row) => premisesText(row, language));
	return {
		caption: `${decision.container || decision.image}${colon}${decision.asks.join(' ') || texts.asksNothing}`,
		head: [texts.node, ...filters, texts.containers, `${texts.rank} (${decision.strategy})`],
		rows: decision.rows.map(({ node, passed, containers, rank, isChosen }, row) => ({
			key: node,
			cells: [
				[node, isChosen && '←', premises[row] && `(${premises[row]})`].filter(Boolean).join(' '),
				...filters.map((_, i) => (i < passed ? texts.passed : i === passed ? texts.stopped : '')),
				String(containers),
				rank > 0 ? String(rank) : passed === filters.length ? texts.noRoom : ''
			],
			seq: decision.seq
		}))
	};
}

/** Builds the text alternative of the discovery diagram, with tables of each backend's entries, writers and readers. */
export function discoveryText({ places, hosts }: DiscoveryViewModel, language: Language): TextAlternative {
	const { discovery: texts, comma, colon } = CLUSTER_TEXTS[language].classic;
	const count = (of: (place: DiscoveryBackend) => readonly unknown[]): number =>
		places.reduce((sum, place) => sum + of(place).length, 0);
	const tables = places.flatMap((place): TextTable[] => {
		const name = [texts.title(place), ...place.names].join(comma);
		const all: TextTable[] = [
			{
				caption: `${name}${colon}${texts.entry.caption}`,
				head: texts.entry.head,
				rows: place.entries.map((entry) => ({
					key: `${entry.key} ${entry.value}`,
					cells: [
						entry.key || entry.value,
						entry.isLock ? `${entry.value} (${texts.lock})` : entry.value,
						texts.left(entry)
					],
					seq: entry.seq
				}))
			},
			{
				caption: `${name}${colon}${texts.writers.caption}`,
				head: texts.writers.head,
				rows: place.writers.map(({ machine, address, url }) => ({
					key: `${machine} ${address}`,
					cells: [machine, address, url],
					seq: undefined
				}))
			},
			{
				caption: `${name}${colon}${texts.readers.caption}`,
				head: texts.readers.head,
				rows: place.readers.map((reader) => ({
					key: reader.manager,
					cells: [reader.manager, reader.machine, texts.how(reader)],
					seq: undefined
				}))
			}
		];
		return all.filter(({ rows }) => rows.length > 0);
	});
	const rows = hosts.map(({ machine, state }) => ({
		key: machine,
		cells: [machine, texts.host[state]],
		seq: undefined
	}));
	if (rows.length > 0) tables.push({ ...texts.hosts, rows });
	const sentence =
		places.length === 0
			? texts.empty.title
			: texts.sentence(
					places.length,
					count(({ entries }) => entries),
					count(({ writers }) => writers),
					count(({ readers }) => readers),
					places.filter(({ readers }) => readers.length > 0).length
				);
	const refusals = places.flatMap(({ refused }) => (refused ? texts.refused(refused) : []));
	return { sentence: [sentence, ...new Set(refusals)].join(CLUSTER_TEXTS[language].space), tables };
}
