// The stills of a request. All of them use the layout of the finished request, and reveal it hop by hop.
import type { IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
import type { Moment, StillOf } from '../../../../core/view/moments/story.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { IngressLayout } from './ingress-layout.ts';

/** Returns what to lay out for a story: its request alone, with room for a tag in each task that gets one. */
export function storyView({ moments, frames }: StillOf<IngressViewModel>, texts: ClusterTexts): IngressViewModel {
	const view = frames.at(-1)!;
	const tagOf = (id: string | undefined): string | undefined => {
		const kind = moments.find(({ tag, tasks }) => tag && id !== undefined && tasks?.[0] === id)?.tag;
		return kind && texts.moments.tags[kind];
	};
	const stages = view.stages.map((stage, i) => ({
		...stage,
		stops: stage.stops.map((stop) => ({
			...stop,
			...(stop.request && { request: { ...stop.request, status: 0 } }),
			count: 0,
			container: undefined,
			tag: stop.isChosen ? tagOf(view.flight?.path[i - 1]?.to?.taskId) : undefined
		}))
	}));
	return { ...view, stages, traffic: [], burst: undefined, requests: 1 };
}

/** Returns a still as it is while its request travels, when nothing is known about the outcome. */
export function beforeArrival(still: StillOf<IngressViewModel>): StillOf<IngressViewModel> {
	const { moments, index } = still;
	return { ...still, moments: moments.with(index, { hop: { index: Infinity, standsOut: false }, ...moments[index]! }) };
}

/** Returns the part of a story's layout that is known in `moment`, with everything dimmed that it isn't about. */
export function momentLayout(layout: IngressLayout, { hop, tag, machines = [] }: Moment): IngressLayout {
	/** The last stage that the request has reached, and the one in which the routing mesh is choosing a task. */
	const reached = hop ? hop.index + 1 : Infinity;
	const choosing = tag ? reached + 1 : -1;
	const stops = layout.stops.map((place) => {
		const { stop, stage } = place;
		const isChosen = stop.isChosen && (stage <= reached || stage === choosing);
		return {
			...place,
			stop: { ...stop, isChosen },
			tag: stage === choosing ? place.tag : undefined,
			isDimmed: !isChosen && stage !== choosing
		};
	});
	const isNamed = (machine: string): boolean =>
		machines.includes(machine) || stops.some(({ stop }) => stop.isChosen && stop.machine === machine);
	const dimmed = layout.frame.rows.map(({ node }) => node.mark.machine).filter((machine) => !isNamed(machine));
	if (!hop) return { ...layout, stops, dimmed };
	return {
		...layout,
		stops,
		dimmed,
		panel: { ...layout.panel, outcome: [] },
		reason: [],
		hops: layout.hops.slice(0, reached).map((one) => ({ ...one, isAnswered: false, hasFailed: false }))
	};
}
