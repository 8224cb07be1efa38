// Checks one still of a request's story: it shows the hops so far, and doesn't give the outcome away.
import { ingressLayout } from '../../../src/app/cluster/diagrams/ingress/ingress-layout.ts';
import type { Extent } from '../../../src/app/cluster/diagrams/layout/boxes.ts';
import type { IngressViewModel } from '../../../src/core/view/ingress/ingress.ts';
import type { StillOf } from '../../../src/core/view/moments/story.ts';
import type { ClusterTexts } from '../../../src/languages/en/cluster.ts';
import { ingressProblems } from '../../app/cluster/diagrams/ingress-problems.ts';

/** On a phone, a task's name takes precedence over its tag, and only its ring shows that it was picked. */
const TAGGED_FROM = 400;

/** @returns the problems, and the places that must be the same throughout the story */
export function checkIngress(
	still: StillOf<IngressViewModel>,
	space: Extent,
	texts: ClusterTexts
): { problems: string[]; places: unknown } {
	const moment = still.moments[still.index]!;
	const present = still.frames[still.index]!;
	const layout = ingressLayout(present, { ...space, texts, still });
	const { view, frame, panel, stops, hops, reason } = layout;
	const problems = ingressProblems(layout);

	const expected = moment.hop ? moment.hop.index + 1 : view.flight!.path.length;
	if (hops.length !== expected) problems.push(`${hops.length} hops are drawn`);
	const hasOutcome = panel.outcome.length + reason.length > 0 || hops.some((hop) => hop.isAnswered || hop.hasFailed);
	if (moment.hop && hasOutcome) problems.push('the outcome shows too early');
	if (moment.hop && present.flight?.failure) problems.push('the text version has the outcome too early');
	if (!moment.hop && panel.outcome.length === 0) problems.push('the outcome is missing');

	const picked = stops.filter(({ stage, stop }) => stop.isChosen && stage > expected);
	if (picked.length !== (moment.tag ? 1 : 0)) problems.push(`${picked.length} tasks are picked`);
	for (const { stop, tag, isDimmed } of picked) {
		if (isDimmed || (stop.task && stop.task.id !== moment.tasks?.[0])) problems.push(`${stop.name} is picked`);
		if (!tag && space.width >= TAGGED_FROM) problems.push(`${stop.name} has no tag`);
	}
	if (stops.some((one) => one.tag && !picked.includes(one))) problems.push('another task has a tag');
	return { problems, places: [...stops, ...frame.rows].map(({ x, y, width, height }) => [x, y, width, height]) };
}
