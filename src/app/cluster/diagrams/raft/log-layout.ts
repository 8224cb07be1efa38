// Lays out each manager's log in its row. The entries' indices are the heading.
import type { LogMark, RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Label } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import { rowOf, type Frame } from '../rows/frame.ts';
import type { Stretch } from './exchange-layout.ts';

export interface LogLayout extends Box {
	/** The indices of the entries in view. */
	indices: number[];
	/** The width that each of them takes. */
	pitch: number;
	/** `isNew` marks the entry of the change that the diagram is showing. */
	entries: (Box & { machine: string; entry: LogMark; seq: number | undefined; isNew: boolean; labels: Label[] })[];
	/** The marks after each manager's last committed entry. */
	commits: (Point & { machine: string; height: number })[];
	labels: Label[];
}

const PITCH = { least: 84, most: 150 };
const MAX_SHOWN = 5;
/** The room for the buttons that scroll, at each end of the heading. */
export const BUTTON = 20;
const FONT = mono(11, 500);

/** @param below the height to leave free at the bottom of each row */
export function logLayout(
	view: RaftViewModel,
	frame: Frame,
	stretch: Stretch,
	below: number,
	{ raft: t }: ClusterTexts
): LogLayout {
	const count = Math.max(1, Math.min(MAX_SHOWN, Math.floor(stretch.width / PITCH.least)));
	const pitch = Math.min(PITCH.most, stretch.width / count);
	const indices = view.log.indices.slice(-count);
	const [first = 1, last = 0] = [indices[0], indices.at(-1)];
	const xOf = (index: number): number => stretch.x + (index - first) * pitch;
	const { y, height: heading } = frame.headings;
	const box = { ...stretch, y, height: frame.panel.height };
	const layout: LogLayout = { ...box, indices, pitch, entries: [], commits: [], labels: [] };
	const changes = view.exchanges.filter((exchange) => exchange.type === 'change');
	for (const index of heading > 0 ? indices : []) {
		const named = changes.some((change) => change.index === index) ? t.logChange(index) : [];
		const text = named.find((one) => widthIn(one, sans(11, 600)) <= pitch - 6 - 2 * BUTTON);
		const middle = y + heading / 2 - 1;
		const label = text ? labelAt(text, 0, middle, sans(11, 600)) : labelAt(String(index), 0, middle, FONT, 'quiet');
		layout.labels.push({ ...label, x: xOf(index) + (pitch - 6 - label.width) / 2 });
	}
	for (const { machine, cells, commit, lastIndex, snapshotTo, seq } of view.log.rows) {
		const row = rowOf(frame, machine);
		if (!row) continue;
		const height = Math.min(32, row.height - below - 4 + (row.height < 20 ? 2 : 0));
		const top = row.y + (row.height - below - height) / 2;
		const shown = cells.filter(({ index }) => index >= first);
		for (const entry of shown) {
			const lines = linesOf(entry, pitch - 14, height >= 28);
			const labels = lines.map((line, i) =>
				labelAt(line, xOf(entry.index) + 4, top + height / 2 + (i - (lines.length - 1) / 2) * 13, FONT, 'inherit')
			);
			const isNew = changes.some(({ index, term }) => index === entry.index && term === entry.term);
			layout.entries.push({
				machine,
				entry,
				seq,
				isNew,
				labels,
				x: xOf(entry.index),
				y: top,
				width: pitch - 6,
				height
			});
		}
		// Without entries in view, a row says where its log is.
		const room = ((shown[0]?.index ?? last + 1) - first) * pitch - 8;
		const words =
			snapshotTo >= first ? [t.snapshotTo(snapshotTo), t.kind.S] : shown.length > 0 ? [] : [t.logEnds(lastIndex)];
		const text = words.find((one) => widthIn(one, sans(11)) <= room);
		if (text) layout.labels.push(labelAt(text, stretch.x + 4, top + height / 2, sans(11), 'quiet'));
		if (indices.length > 0 && commit >= first - 1 && commit <= last)
			layout.commits.push({ machine, x: xOf(commit) + pitch - 3, y: top, height });
	}
	return layout;
}

/** Returns an entry's term and label. A label that's too long loses its stack's name, then all but its first word. */
function linesOf({ term, label }: LogMark, width: number, hasTwoLines: boolean): string[] {
	const fits = (text: string): boolean => widthIn(text, FONT) <= width;
	for (const wording of [label, label.replace(/(?<![^\s_])[^\s_]+_/, ''), label.split(' ')[0]!]) {
		const words = [`t${term}`, ...wording.split(' ')];
		for (let count = words.length; count >= (hasTwoLines ? 1 : words.length); count--) {
			const lines = [words.slice(0, count).join(' '), words.slice(count).join(' ')].filter(Boolean);
			if (lines.every(fits)) return lines;
		}
	}
	return [`t${term}`].filter(fits);
}

/** Returns the sentences that explain the log, and name the managers that are lagging. */
export function logNotes(view: RaftViewModel, { raft }: ClusterTexts): string[] {
	if (view.seenBy !== '') return [raft.logRule, raft.logOnly(view.seenBy)];
	const leader = view.managers.find(({ machine }) => machine === view.leader);
	if (!leader) return [raft.logRule];
	const behind = view.managers.filter(({ reachable, lastIndex }) => !reachable && lastIndex < leader.lastIndex);
	return [
		...behind.map((one) => raft.logBehind(one.machine, leader.lastIndex - one.lastIndex, one.role === 'stopped')),
		raft.logRule
	];
}
