// Lays out the Raft diagram's panel: how many managers the swarm needs, and whether it has them.
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { linesIn, sans, type Font, type Label, type Tone } from '../layout/labels.ts';
import { Lines } from '../layout/lines.ts';
import type { Point } from '../motion.ts';
import type { Frame } from '../rows/frame.ts';

export interface QuorumPanel extends Box {
	labels: Label[];
	/** One icon for each manager. Those that count towards the quorum are filled. */
	managers: (Point & { mark: MachineMark; isReachable: boolean })[];
}

const ICON = 16;
/** A narrower panel has the short wordings. */
const WIDE_FROM = 130;
/** A panel from this height also says what a quorum is. */
const ROOMY_FROM = 170;

/** @param notes further sentences, which are left out if there's no room */
export function quorumPanel(
	view: RaftViewModel,
	{ panel, panelRoom, rows }: Frame,
	notes: readonly string[],
	{ raft: t }: ClusterTexts
): QuorumPanel {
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

	if (view.managers.length === 0) {
		say(t.none.title, sans(px, 600), 'ink', true);
		say(view.hadManagers ? t.gone : `docker swarm init ${t.none.text}`, sans(px), 'quiet');
	} else {
		say(t.panel.needs(quorum), sans(px, 600), 'ink', true);
		if (isWide && panel.height >= ROOMY_FROM) say(t.panel.meaning(quorum), sans(px), 'quiet');
		const perLine = Math.floor(lines.width / ICON);
		for (const [i, { mark, reachable }] of view.managers.entries())
			managers.push({
				mark,
				isReachable: reachable,
				x: lines.x + ((i % perLine) + 0.5) * ICON,
				y: lines.y + 2 + (Math.floor(i / perLine) + 0.5) * ICON
			});
		lines.y += Math.ceil(managers.length / perLine) * ICON + (isWide ? 6 : 3);
		if (!partition) {
			const tone = quorum.holds && quorum.hasLeader ? 'good' : 'bad';
			say(pick(t.panel.state(quorum)), sans(px, 600), tone, true);
			say(t.tolerate(quorum), sans(px), 'quiet');
		}
		for (const [i, side] of (partition?.sides ?? []).entries()) {
			const hasLeader = view.managers.some((one) => one.side === i && one.role === 'leader');
			const text = pick(t.panel.side(side, i, partition!.sides.length, hasLeader));
			const top = rows.find(({ node }) => node.side === i)?.y ?? 0;
			const needed = linesIn(text, lines.width, sans(px, 600)).length * height * (partition!.sides.length - i);
			// Each side's verdict stands beside its rows, if there's room.
			lines.y = Math.max(lines.y + (i > 0 ? 3 : 0), Math.min(top, bottom - needed));
			say(text, sans(px, 600), side.isMajority && hasLeader ? 'good' : 'bad', true);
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
