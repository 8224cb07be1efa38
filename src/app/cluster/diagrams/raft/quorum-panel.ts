// Lays out the Raft diagram's panel: how many managers the swarm needs, and whether it has them.
import { sum } from 'd3';
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import { isLed } from '../../../../core/view/raft/leaders.ts';
import type { RaftManager, RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { linesIn, sans, type Font, type Label, type Tone } from '../layout/labels.ts';
import { Lines } from '../layout/lines.ts';
import type { Point } from '../motion.ts';
import { rowOf, type Frame } from '../rows/frame.ts';

export interface QuorumPanel extends Box {
	labels: Label[];
	/** One icon for each manager. Those that count towards the quorum are filled, and stopped ones crossed out. */
	managers: (Point & { mark: MachineMark; isReachable: boolean; isStopped: boolean })[];
}

interface Options {
	texts: ClusterTexts;
	/** True to say who's there, but not whether that's enough. */
	isAsked?: boolean;
	/** True to leave out how many failures the swarm survives. */
	hidesDiagnosis?: boolean;
}

const ICON = 16;
/** A narrower panel has the short wordings. */
const WIDE_FROM = 130;
/** A panel from this height also says what a quorum is. */
const ROOMY_FROM = 170;

const isRunning = ({ role }: RaftManager): boolean => role !== 'stopped' && role !== 'unknown';

/** @param notes further sentences, which are left out if there's no room */
export function quorumPanel(
	view: RaftViewModel,
	frame: Frame,
	notes: readonly string[],
	{ texts: { raft: t }, isAsked = false, hidesDiagnosis = false }: Options
): QuorumPanel {
	const { panel, panelRoom, rows } = frame;
	const isWide = panel.width >= WIDE_FROM;
	const pad = isWide ? 10 : 5;
	const px = isWide ? 12.5 : 11;
	const height = isWide ? 16 : 13;
	const lines = new Lines(panel.x + pad, panel.width - 2 * pad, panel.y + pad - 2);
	const managers: QuorumPanel['managers'] = [];
	const bottom = panel.y + panel.height - 2;
	const pick = (wordings: readonly string[]): string => wordings[isWide ? 0 : wordings.length - 1]!;
	const say = (text: string, font: Font, tone: Tone, isNeeded = false): void => {
		const end = lines.y + linesIn(text, lines.width, font).length * height;
		if (end <= (isNeeded ? panel.y + panelRoom - 2 : bottom)) lines.add(text, font, tone, { height });
	};
	const { quorum, partition } = view;
	const perLine = Math.floor(lines.width / ICON);
	const iconsHeight = (count: number): number => count && Math.ceil(count / perLine) * ICON + (isWide ? 6 : 3);
	/** Adds icons in the order of the rows. */
	const addIcons = (own: readonly RaftManager[]): void => {
		const placeOf = ({ machine }: RaftManager): number => rowOf(frame, machine)?.y ?? Infinity;
		for (const [i, manager] of own.toSorted((a, b) => placeOf(a) - placeOf(b)).entries())
			managers.push({
				mark: manager.mark,
				isReachable: isAsked ? isRunning(manager) : manager.reachable,
				isStopped: manager.role === 'stopped',
				x: lines.x + ((i % perLine) + 0.5) * ICON,
				y: lines.y + 2 + (Math.floor(i / perLine) + 0.5) * ICON
			});
		lines.y += iconsHeight(own.length);
	};

	if (view.managers.length === 0) {
		say(t.none.title, sans(px, 600), 'ink', true);
		say(view.hadManagers ? t.gone : `docker swarm init ${t.none.text}`, sans(px), 'quiet');
	} else {
		say(isAsked ? t.panel.count(quorum) : t.panel.needs(quorum), sans(px, 600), 'ink', true);
		if (isWide && panel.height >= ROOMY_FROM && !isAsked && !partition) say(t.panel.meaning(quorum), sans(px), 'quiet');
		if (!partition || !isWide) addIcons(view.managers);
		if (!partition) {
			const tone = quorum.holds && quorum.hasLeader ? 'good' : 'bad';
			if (isAsked) say(t.panel.running(view.managers.filter(isRunning).length), sans(px), 'quiet', true);
			else say(pick(t.panel.state(quorum)), sans(px, 600), tone, true);
			if (!isAsked && !hidesDiagnosis) say(t.tolerate(quorum), sans(px), 'quiet');
		}
		const sides = (partition?.sides ?? []).map((side, i) => {
			const own = view.managers.filter((one) => one.side === i);
			const hasLeader = isLed(view, i);
			const text = isAsked ? t.panel.onSide(side) : pick(t.panel.side(side, hasLeader));
			const tone: Tone = isAsked ? 'ink' : side.isMajority && hasLeader ? 'good' : 'bad';
			const icons = isWide ? own : [];
			const needed = linesIn(text, lines.width, sans(px, 600)).length * height + iconsHeight(icons.length) + 3;
			return { text, tone, icons, needed };
		});
		for (const [i, { text, tone, icons }] of sides.entries()) {
			const top = rows.find(({ node }) => node.side === i)?.y ?? 0;
			// Each side's managers and its verdict stand beside its rows, if there's room.
			lines.y = Math.max(lines.y + 3, Math.min(top, bottom - sum(sides.slice(i), ({ needed }) => needed)));
			addIcons(icons);
			say(text, sans(px, 600), tone, true);
		}
	}
	for (const note of notes) {
		lines.y += 5;
		say(note, sans(isWide ? 12 : 11), 'quiet');
	}
	const last = Math.max(
		0,
		...lines.labels.map(({ y, height: own }) => y + own),
		...managers.map(({ y }) => y + ICON / 2)
	);
	return { ...panel, height: Math.max(panel.height, Math.ceil(last + 2 - panel.y)), labels: lines.labels, managers };
}
