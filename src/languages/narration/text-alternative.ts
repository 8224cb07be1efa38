import type { Language } from '../../core/locale/languages.ts';
import type { RaftViewModel } from '../../core/view/raft.ts';
import type { ReplicasViewModel, ServiceBand } from '../../core/view/replicas.ts';
import { settingText } from '../../core/view/settings.ts';
import { isWanted } from '../../core/view/task-states.ts';
import {
	applicationSentences,
	containerTables,
	imageTables,
	stackTables,
	visitorTables,
	volumeTables
} from './replicas-details.ts';
import { WORDS } from './cluster-texts.ts';

/** A diagram's text alternative: a summary and tables, built from the same view model as the diagram. */
export interface TextTwin {
	sentence: string;
	tables: TwinTable[];
}

export interface TwinTable {
	caption: string;
	head: string[];
	rows: TwinRow[];
}

export interface TwinRow {
	key: string;
	/** The text of each cell. The first cell is the row's header. */
	cells: string[];
	/** Sequence number of the trace event that explains this row. */
	seq: number | undefined;
}

export function raftTwin(view: RaftViewModel, language: Language): TextTwin {
	const words = WORDS[language].raft;
	const { table } = words;
	const tables: TwinTable[] = [];
	if (view.managers.length > 0) {
		tables.push({
			caption: table.caption,
			head: table.head,
			rows: view.managers.map((manager) => ({
				key: manager.machine,
				cells: [
					manager.machine,
					words.roleOf(manager),
					manager.role === 'unknown' ? '' : String(manager.term),
					...(isLogKnown(view, manager.machine) ? [String(manager.lastIndex), String(manager.commit)] : ['', '']),
					manager.reachable ? table.yes : table.no,
					manager.votedFor
				],
				seq: manager.seq
			}))
		});
	}
	const entries = entryRows(view, table.entry);
	if (entries.length > 0) {
		const head = [...table.entryHead, ...view.log.rows.map(({ machine }) => machine)];
		tables.push({ caption: table.entries, head, rows: entries });
	}
	if (view.workers.length > 0) {
		tables.push({
			caption: table.workers,
			head: table.workerHead,
			rows: view.workers.map(({ mark }) => ({
				key: mark.machine,
				cells: [mark.machine, WORDS[language].machine.head(mark)],
				seq: mark.seq
			}))
		});
	}
	if (view.outsiders.length > 0) {
		tables.push({
			caption: table.outsiders,
			head: table.outsiderHead,
			rows: view.outsiders.map(({ mark }) => ({
				key: mark.machine,
				cells: [mark.machine, words.outsider(mark)],
				seq: mark.seq
			}))
		});
	}
	const flying = view.messages.filter(({ state, kind }) => state === 'flying' && kind !== 'H');
	if (flying.length > 0) {
		tables.push({
			caption: table.messages,
			head: table.messageHead,
			rows: flying.map(({ id, from, to, kind, reply, what, seq }) => ({
				key: String(id),
				cells: [from, to, words.messageKind(words.kind[kind], reply), what],
				seq
			}))
		});
	}
	return { sentence: words.sentence(view), tables };
}

const isLogKnown = (view: RaftViewModel, machine: string): boolean =>
	view.log.rows.some((row) => row.machine === machine);

/**
 * Returns a row for each log entry, newest first, with its state on each manager. Conflicting entries at the same index
 * get separate rows.
 */
function entryRows(view: RaftViewModel, states: Record<'committed' | 'open' | 'overwritten', string>): TwinRow[] {
	const rows = new Map<string, TwinRow & { index: number; term: number }>();
	view.log.rows.forEach(({ cells, seq }, i) => {
		for (const { index, term, label, state } of cells) {
			const key = `${index} ${term} ${label}`;
			const cellsOfRow = [String(index), String(term), label, ...view.log.rows.map(() => '')];
			const row = rows.get(key) ?? { key, index, term, cells: cellsOfRow, seq };
			row.cells[3 + i] = states[state];
			rows.set(key, row);
		}
	});
	return [...rows.values()]
		.sort((a, b) => b.index - a.index || b.term - a.term)
		.map(({ key, cells, seq }) => ({ key, cells, seq }));
}

export function replicasTwin(view: ReplicasViewModel, language: Language): TextTwin {
	const words = WORDS[language];
	const { table } = words.replicas;
	const tasks = [...view.columns.flatMap((column) => [...column.tasks, ...column.history]), ...view.waiting];
	tasks.sort((a, b) => a.order - b.order || a.slot - b.slot || b.since - a.since || (a.id < b.id ? -1 : 1));
	const nodes = view.columns.filter(({ mark }) => mark.nodeId !== '');
	const used = (band: ServiceBand): string[] =>
		nodes
			.filter((column) =>
				column.tasks.some((task) => task.service === band.name && task.state === 'running' && isWanted(task))
			)
			.map(({ mark }) => mark.machine);
	const tables: TwinTable[] = [];
	if (tasks.length > 0) {
		tables.push({
			caption: table.caption,
			head: table.head,
			rows: tasks.map((task) => ({
				key: task.id,
				cells: [
					`${task.name}${task.version ? ` ${task.version}` : ''}`,
					task.node,
					`${words.replicas.state[task.listed]}${task.health && ` (${words.replicas.health[task.health]})`}`,
					words.replicas.state[task.desired],
					task.state === 'missing' ? '' : words.clock(task.since),
					words.replicas.why(task)
				],
				seq: task.seq
			}))
		});
	}
	tables.push({
		caption: table.nodes,
		head: table.nodeHead,
		rows: view.columns.map(({ key, mark }) => ({
			key,
			cells: [mark.machine, words.machine.head(mark), mark.address],
			seq: mark.seq
		}))
	});
	const volumes = view.columns.flatMap((column) => column.volumes);
	tables.push(
		...stackTables(view, words),
		...containerTables(view, words),
		...imageTables(view, words),
		...volumeTables(volumes, words),
		...visitorTables(view, words)
	);
	const marks = nodes.map(({ mark }) => mark);
	const causes = view.services.flatMap((band) => [
		...band.settings.map((setting) => `${band.name}${words.comma}${settingText(setting)}${words.stop}`),
		...(band.fullNetwork ? [`${words.replicas.full(band.fullNetwork)}${words.stop}`] : []),
		...(band.counted ? [words.replicas.counted(band)] : [])
	]);
	const sentences = [
		words.replicas.sentence(view, used, marks),
		...causes,
		...applicationSentences(view, volumes, words)
	];
	return { sentence: sentences.join(words.space), tables };
}
