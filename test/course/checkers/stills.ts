// Lays out the Raft and Ingress stills of a story. No label may overlap another or leave the picture, each mark must
// touch the object that it names, and nothing may move from one moment to the next.
import { isDeepStrictEqual } from 'node:util';
import type { Extent } from '../../../src/app/cluster/diagrams/layout/boxes.ts';
import { raftLayout } from '../../../src/app/cluster/diagrams/raft/raft-layout.ts';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import type { ClusterView } from '../../../src/core/view/cluster.ts';
import { ingressView, requestKey } from '../../../src/core/view/ingress/ingress.ts';
import { isLost, type Moment, type StillOf } from '../../../src/core/view/moments/story.ts';
import { raftView, type RaftViewModel } from '../../../src/core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../src/languages/en/cluster.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { raftProblems } from '../../app/cluster/diagrams/raft-problems.ts';
import { checkIngress } from './ingress-stills.ts';

/** The stage on a laptop, with and without the editor beside it, and on a phone. */
const SPACES: readonly Extent[] = [
	{ width: 974, height: 316 },
	{ width: 574, height: 316 },
	{ width: 390, height: 170 }
];

/** One laid-out still. `places` must be the same throughout the story. */
interface Checked {
	problems: string[];
	places: unknown;
}

/** @returns the problems, and the number of pictures of each diagram */
export function checkStills(
	moments: readonly Moment[],
	frames: readonly ClusterView[]
): { problems: string[]; raft: number; ingress: number } {
	const result = { problems: [] as string[], raft: 0, ingress: 0 };
	function check<View>(
		diagram: 'raft' | 'ingress',
		viewOf: (frame: ClusterView) => View,
		lookAt: (still: StillOf<View>, space: Extent, texts: ClusterTexts) => Checked
	): void {
		const indexes = [...moments.keys()].filter((i) => moments[i]!.diagram === diagram);
		const views = indexes.length > 0 ? frames.map(viewOf) : [];
		for (const language of LANGUAGES) {
			for (const space of SPACES) {
				const stills = indexes.map((index) =>
					lookAt({ moments, index, frames: views }, space, CLUSTER_TEXTS[language])
				);
				result[diagram] += stills.length;
				for (const [i, { problems, places }] of stills.entries()) {
					if (!isDeepStrictEqual(places, stills[0]!.places)) problems.push('the layout has changed');
					result.problems.push(
						...problems.map((one) => `moment ${indexes[i]! + 1}, ${language}, ${space.width} px: ${one}`)
					);
				}
			}
		}
	}
	const last = moments.at(-1)!.statement;
	const key = last.is === 'event' ? requestKey(last.event.seq) : '';
	check('raft', (frame) => raftView(frame, () => 'worker'), checkRaft);
	check(
		'ingress',
		(frame) => ingressView(frame, () => 'worker', key),
		(still, space, texts) =>
			still.frames.at(-1)!.flight?.key === key
				? checkIngress(still, space, texts)
				: { problems: ["the request isn't drawn"], places: 0 }
	);
	return result;
}

function checkRaft(still: StillOf<RaftViewModel>, space: Extent, texts: ClusterTexts): Checked {
	const { arrows = [], tag, machines: named = [], statement, at } = still.moments[still.index]!;
	const view = still.frames[still.index]!;
	const layout = raftLayout(view, { ...space, texts, now: at.t, still });
	const { frame, exchanges, timers, labels } = layout;
	const [ways, bubbles] = [exchanges.flatMap((one) => one.ways), exchanges.flatMap((one) => one.bubbles)];
	const problems = raftProblems(layout);

	const isHeal = 'event' in statement && statement.event.type === 'fault' && statement.event.text === 'heal';
	const isSaid = frame.headings.height === 0 || labels.some(({ text }) => text === texts.raft.exchange.repaired);
	if (isHeal && (frame.splits.length > 0 || !isSaid)) problems.push("the repair doesn't show");
	if (tag && !bubbles.some(({ machine }) => machine === named[0])) problems.push(`${tag} is missing`);
	for (const arrow of arrows) {
		const { kind, from, to } = arrow;
		const isDrawn =
			kind === 'no heartbeat'
				? timers.bars.some(({ machine, beat, endsAt }) => machine === to && !beat && endsAt === at.t)
				: kind === 'heartbeat'
					? timers.bars.some(({ machine, beat }) => machine === to && beat)
					: ways.some(
							({ message }) =>
								message.from.machine === from &&
								message.to.machine === to &&
								(message.look === 'lost') === isLost(arrow)
						);
		if (!isDrawn) problems.push(`${kind} from ${from} to ${to} is missing`);
	}
	for (const { message } of ways) {
		const isStopped = view.managers.some(({ machine, role }) => machine === message.to.machine && role === 'stopped');
		if (isStopped && message.look !== 'lost') problems.push(`${message.to.machine} gets a message while it's stopped`);
	}
	// Only a split moves rows, and only up or down.
	const rows = frame.rows.map(({ x, width, height }) => [x, width, height].join());
	return { problems, places: [layout.width, frame.height, ...new Set(rows)] };
}
