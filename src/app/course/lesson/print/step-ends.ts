import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
import { ClusterView } from '../../../../core/view/cluster.ts';
import { diagramModule, type Printable } from '../../../cluster/diagrams/diagram-table.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';

/** A snapshot of a diagram, for printing. */
export interface DiagramSnapshot {
	paper: Printable;
	now: number;
	view: unknown;
}

/**
 * Returns a diagram snapshot for the end of each visited step, keyed by 1-based step number. The current step uses the
 * present state.
 */
export function stepEnds(
	session: Pick<Session, 'facts' | 'shapeOf'>,
	{ view: diagrams, steps }: Pick<Lesson, 'view' | 'steps'>
): Map<number, DiagramSnapshot> {
	const ends = new Map<number, DiagramSnapshot>();
	const cluster = new ClusterView();
	let step = 0;
	/** The number of requests sent before `step` began. */
	let requests = 0;
	const picture = (shown: ClusterView): void => {
		// Prefer the ingress diagram if the step sent any requests.
		const hasRequests = shown.requestCount > requests && diagrams.includes('ingress');
		const name = steps[step - 1]?.viewAfter ?? steps[step - 1]?.view ?? (hasRequests ? 'ingress' : diagrams[0]);
		const paper = diagramModule(name ?? 'replicas')?.printable ?? diagramModule(diagrams[0] ?? 'replicas')?.printable;
		const view = paper?.view(shown, (machine) => session.shapeOf(machine));
		if (step > 0 && paper?.hasContent(view)) ends.set(step, { paper, now: shown.now, view });
	};
	for (const event of session.facts.past.events) {
		if (event.type === 'lesson.step' && event.number !== step) {
			picture(Object.assign(new ClusterView(), cluster, session.facts.atStepEnds.get(event.seq)));
			step = event.number;
			requests = cluster.requestCount;
		}
		cluster.apply(event);
	}
	ends.delete(step);
	picture(session.facts.cluster);
	return ends;
}
