import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { ClusterView } from '../../../core/view/cluster.ts';
import { diagramModule, type Printable } from '../../cluster/diagrams/diagram-table.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/** A diagram at one moment. */
export interface Pictured {
	paper: Printable;
	now: number;
	view: unknown;
}

/**
 * What paper shows at the end of each step: how the diagrams stood when it was left, and for the current step how they are now.
 * @returns by number of the step, from 1
 */
export function stepEnds(
	session: Pick<Session, 'facts' | 'shapeOf'>,
	{ view: diagrams, steps }: Pick<Lesson, 'view' | 'steps'>
): Map<number, Pictured> {
	const ends = new Map<number, Pictured>();
	const cluster = new ClusterView();
	let step = 0;
	/** Requests before that step. */
	let requests = 0;
	const picture = (shown: ClusterView): void => {
		// Where requests were sent, their way is shown.
		const isAsked = shown.requestCount > requests && diagrams.includes('ingress');
		const name = steps[step - 1]?.view ?? (isAsked ? 'ingress' : diagrams[0]);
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
