// Lays out what each manager believes, in its row. What differs from the leader's view is bold.
import type { ManagerSummary, RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, sans, widthIn, type Label } from '../layout/labels.ts';
import { NOTE_LINE } from '../layout/lines.ts';

export interface Belief {
	/** Alternatives, longest first. */
	wordings: string[];
	differs: boolean;
}

const MAX_SERVICES = 3;
const GAP = 12;

/** Returns a manager's beliefs, the most important first. */
export function beliefsOf(
	{ beliefs }: RaftViewModel,
	machine: string,
	{ raft: { belief: t } }: ClusterTexts,
	isAsked = false
): Belief[] {
	const own: ManagerSummary | undefined = beliefs.find((one) => one.machine === machine);
	if (!own || own.role === 'stopped') return [];
	const { differs, services } = own;
	return [
		{ wordings: t.leader(own), differs: differs.leader },
		{ wordings: t.nodes(own), differs: differs.nodes },
		...services.slice(0, MAX_SERVICES).map((service) => ({ wordings: t.service(service), differs: differs.services })),
		...(isAsked ? [] : [{ wordings: t.change(own.can), differs: false }])
	];
}

/** Fills a box with the long wordings if they all fit, or else with as many of the short ones as do. */
export function beliefLabels(beliefs: readonly Belief[], box: Box): Label[] {
	const most = Math.max(1, Math.floor(box.height / NOTE_LINE));
	const flow = (pick: (wordings: string[]) => string): Label[] => {
		const placed: (Label & { line: number })[] = [];
		let [x, line] = [0, 0];
		for (const { wordings, differs } of beliefs) {
			const [text, font] = [pick(wordings), sans(11.5, differs ? 600 : 500)];
			const width = widthIn(text, font);
			if (width > box.width || (x + width > box.width && line + 1 >= most)) continue;
			if (x + width > box.width) [x, line] = [0, line + 1];
			placed.push({ ...labelAt(text, box.x + x, 0, font, differs ? 'bad' : 'ink'), line });
			x += width + GAP;
		}
		const top = box.y + (box.height - line * NOTE_LINE) / 2;
		return placed.map(({ line: own, ...label }) => ({ ...label, y: label.y + top + own * NOTE_LINE }));
	};
	const long = flow((wordings) => wordings[0]!);
	return long.length === beliefs.length ? long : flow((wordings) => wordings.at(-1)!);
}
