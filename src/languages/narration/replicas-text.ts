import type { Language } from '../../core/locale/languages.ts';
import type { ReplicasViewModel, ServiceBand } from '../../core/view/replicas/replicas.ts';
import { hidesReasons, withoutReason, type Occasion } from '../../core/view/replicas/explained-task.ts';
import { isAside, NO_SUBJECT } from '../../core/view/subject.ts';
import { settingText } from '../../core/view/diagnosis/settings.ts';
import { isWanted } from '../../core/view/task-states.ts';
import {
	applicationSentences,
	containerTables,
	countdownTables,
	imageTables,
	serviceTables,
	verdictTables,
	visitorTables,
	volumeTables
} from './replicas-details.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';
import type { TextAlternative, TextTable } from './text-alternative.ts';

export function replicasText(view: ReplicasViewModel, language: Language, occasion: Occasion = {}): TextAlternative {
	const texts = CLUSTER_TEXTS[language];
	const { table } = texts.replicas;
	const tasks = [...view.nodeRows.flatMap((nodeRow) => [...nodeRow.tasks, ...nodeRow.history]), ...view.waiting];
	tasks.sort((a, b) => a.order - b.order || a.slot - b.slot || b.since - a.since || (a.id < b.id ? -1 : 1));
	const tables: TextTable[] = [];
	if (tasks.length > 0) {
		tables.push({
			caption: table.caption,
			head: table.head,
			rows: tasks.map((task) => ({
				key: task.id,
				cells: [
					`${task.name} ${texts.replicas.version(task)}`.trimEnd(),
					task.node,
					`${texts.replicas.state[task.listed]}${task.health && ` (${texts.replicas.health[task.health]})`}`,
					texts.replicas.state[task.desired],
					task.state === 'missing' ? '' : texts.clock(task.since),
					texts.replicas.why(withoutReason(task, occasion))
				],
				seq: task.seq
			}))
		});
	}
	tables.push({
		caption: table.nodes,
		head: table.nodeHead,
		rows: view.nodeRows.map(({ key, mark, side, labels, reservations }) => ({
			key,
			cells: [
				mark.machine,
				[
					texts.machine.head(mark),
					...(side < 0 ? [] : [texts.replicas.side(side)]),
					...labels,
					...(reservations ? [texts.replicas.free(reservations)] : [])
				].join(texts.comma),
				mark.address
			],
			seq: mark.seq
		}))
	});
	const volumes = view.nodeRows.flatMap((nodeRow) => nodeRow.volumes);
	tables.push(
		...serviceTables(view, texts),
		...containerTables(view, texts),
		...imageTables(view, texts),
		...volumeTables(volumes, texts),
		...visitorTables(view, texts),
		...countdownTables(view, occasion, texts)
	);
	return {
		sentence: replicasSentence(view, language, occasion),
		tables: [...verdictTables(view, occasion, texts), ...tables]
	};
}

export function replicasSentence(view: ReplicasViewModel, language: Language, occasion: Occasion = {}): string {
	const { subject = NO_SUBJECT } = occasion;
	const texts = CLUSTER_TEXTS[language];
	const volumes = view.nodeRows.flatMap((nodeRow) => nodeRow.volumes);
	const nodes = view.nodeRows.filter(({ mark }) => mark.nodeId !== '');
	const used = (band: ServiceBand): string[] =>
		nodes
			.filter((nodeRow) =>
				nodeRow.tasks.some((task) => task.service === band.name && task.state === 'running' && isWanted(task))
			)
			.map(({ mark }) => mark.machine);
	const marks = nodes.map(({ mark }) => mark);
	const featured = subject.services.flatMap((service) => view.services.filter(({ name }) => name === service));
	const services = [...new Set([...featured, ...view.services])];
	const oldCopies = nodes.flatMap(({ tasks }) => tasks.filter(({ copy }) => copy === 'old'));
	const causes = services
		.filter(({ name }) => !isAside(subject, name))
		.flatMap((band) => [
			...band.settings.map((setting) => `${band.name}${texts.comma}${settingText(setting)}${texts.stop}`),
			...(band.fullNetwork ? [`${texts.replicas.full(band.fullNetwork)}${texts.stop}`] : []),
			...(band.counted ? [texts.replicas.counted(band)] : [])
		]);
	const sentences = [
		...oldCopies.map(texts.replicas.twiceSentence),
		texts.replicas.sentence({ ...view, services }, used, marks),
		...featured.filter(({ rules }) => rules.length > 0).map(texts.replicas.rulesSentence),
		...(hidesReasons(occasion) ? [] : causes),
		...applicationSentences(view, volumes, occasion, texts)
	];
	return sentences.join(texts.space);
}
