import type { Language } from '../../core/locale/languages.ts';
import type { RaftViewModel } from '../../core/view/raft/raft.ts';
import type { ReplicasViewModel } from '../../core/view/replicas/replicas.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';
import { absenceNotes } from './raft-absences.ts';
import { scriptsOf } from './raft-script.ts';
import { timerState } from './raft-timers.ts';

/** A diagram's text alternative: a summary and tables, built from the same view model as the diagram. */
export interface TextAlternative {
	sentence: string;
	tables: TextTable[];
}

export interface TextTable {
	caption: string;
	head: string[];
	rows: TextRow[];
}

export interface TextRow {
	key: string;
	/** The text of each cell. The first cell is the row's header. */
	cells: string[];
	/** Sequence number of the trace event that explains this row. */
	seq: number | undefined;
}

export function raftText(view: RaftViewModel, language: Language, now = 0, isAsked = false): TextAlternative {
	const texts = CLUSTER_TEXTS[language].raft;
	const { table } = texts;
	const tables: TextTable[] = [];
	if (view.managers.length > 0) {
		tables.push({
			caption: table.caption,
			head: table.head,
			rows: view.managers.map((manager) => ({
				key: manager.machine,
				cells: [
					manager.machine,
					texts.roleOf(manager),
					manager.role === 'unknown' ? '' : String(manager.term),
					...(isLogKnown(view, manager.machine) ? [String(manager.lastIndex), String(manager.commit)] : ['', '']),
					manager.reachable ? table.yes : table.no,
					manager.votedFor
				],
				seq: manager.seq
			}))
		});
	}
	const timers = view.managers.flatMap((manager) => {
		const { machine, seq } = manager;
		const state = timerState(manager, view, { now: Math.max(view.now, now), texts: CLUSTER_TEXTS[language], isAsked });
		return state ? { key: machine, cells: [machine, state.wordings[0]!], seq } : [];
	});
	if (timers.length > 0) tables.push({ caption: table.timers, head: table.timerHead, rows: timers });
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
				cells: [mark.machine, CLUSTER_TEXTS[language].machine.head(mark)],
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
				cells: [mark.machine, texts.outsider(mark)],
				seq: mark.seq
			}))
		});
	}
	tables.push(...labelTables(view.replicas, language));
	const flying = view.messages.filter(({ state, kind }) => state === 'flying' && kind !== 'H');
	if (flying.length > 0) {
		tables.push({
			caption: table.messages,
			head: table.messageHead,
			rows: flying.map(({ id, from, to, kind, reply, what, seq }) => ({
				key: String(id),
				cells: [from, to, texts.messageKind(texts.kind[kind], reply), what],
				seq
			}))
		});
	}
	const scripts = isAsked ? [] : scriptsOf(view, Math.max(view.now, now), CLUSTER_TEXTS[language]);
	const said = scripts.flatMap(({ lines, seq }) =>
		lines.map(({ machine, column, wordings }) => ({
			key: `said ${machine} ${column}`,
			cells: [machine, wordings[0]!],
			seq
		}))
	);
	// The exchange follows the managers, because the log is long.
	if (said.length > 0) tables.splice(1, 0, { caption: table.exchange, head: table.exchangeHead, rows: said });
	return { sentence: raftSentence(view, language, isAsked), tables };
}

/** Adds what each disk gives away to the Raft diagram's text alternative. */
export function withDisks(
	{ sentence, tables }: TextAlternative,
	{ disks }: RaftViewModel,
	language: Language
): TextAlternative {
	const t = CLUSTER_TEXTS[language].raft.disk;
	const rows = disks.map((disk) => ({
		key: disk.machine,
		cells: [disk.machine, t.content[disk.kind][0]!, t.loss(disk)[0]!],
		seq: undefined
	}));
	return { sentence, tables: rows.length > 0 ? [{ ...t.table, rows }, ...tables] : tables };
}

/** Lists the machines' labels that the rows show, if there are any. */
export function labelTables({ nodeRows }: ReplicasViewModel, language: Language): TextTable[] {
	const { machine, comma } = CLUSTER_TEXTS[language];
	const rows = nodeRows.flatMap(({ key, mark, labels }) =>
		labels.length > 0 ? { key, cells: [mark.machine, labels.join(comma)], seq: mark.seq } : []
	);
	return rows.length > 0 ? [{ ...machine.labels, rows }] : [];
}

export function raftSentence(view: RaftViewModel, language: Language, isAsked = false): string {
	const texts = CLUSTER_TEXTS[language].raft;
	const notes = absenceNotes(view, CLUSTER_TEXTS[language], isAsked);
	return texts.withLinks([texts.sentence(view, isAsked), ...notes].join(CLUSTER_TEXTS[language].space), view);
}

const isLogKnown = (view: RaftViewModel, machine: string): boolean =>
	view.log.rows.some((row) => row.machine === machine);

/**
 * Returns a row for each log entry, newest first, with its state on each manager. Conflicting entries at the same index
 * get separate rows.
 */
function entryRows(view: RaftViewModel, states: Record<'committed' | 'open' | 'overwritten', string>): TextRow[] {
	const rows = new Map<string, TextRow & { index: number; term: number }>();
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
