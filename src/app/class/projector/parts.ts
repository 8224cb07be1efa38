import { assignmentOf, type ClassPlan } from '../../../classroom/class-plan.ts';
import { JOIN, type PlanSlot, type ReadyPlan } from '../../catalog/ready-plan.ts';

/** A lesson, a talk or a break. It leaves out the plan's notes for the teacher. */
export interface Activity extends Pick<PlanSlot, 'id' | 'title' | 'vote' | 'review' | 'sandbox' | 'figures'> {
	kind: 'activity';
	lesson?: string | undefined;
	minutes?: number;
	discuss?: string | undefined;
	isAssigned: boolean;
}

/** A group of slides that the teacher can jump to. */
export type Part = Activity | { kind: 'join' | 'homework' | 'end'; id: string };

/**
 * Returns the running order of a class. If the teacher has changed a ready plan's lessons, theirs take the places of the
 * plan's, and any more follow the last of them.
 * @param titles the titles of the site's lessons by ID, in the course's order
 * @param isPreview true to show `ready` as it's written, because the class hasn't adopted it
 */
export function partsOf(
	plan: ClassPlan | undefined,
	ready: ReadyPlan | undefined,
	titles: ReadonlyMap<string, string>,
	isPreview = false
): Part[] {
	const assigned = assignmentOf(plan)?.lessons ?? [];
	const planned = ready?.days.flat().filter(({ id }) => id !== JOIN) ?? [];
	const slotOf = (id: string): PlanSlot | undefined => planned.find(({ lesson }) => lesson === id);
	const all = ready ? planned.flatMap(({ lesson }) => lesson ?? []) : titles.keys();
	const taught = [...new Set(plan?.lessons.length && !isPreview ? plan.lessons : all)].filter((id) => titles.has(id));

	const fromSlot = ({ id, title, lesson, minutes, vote, review, sandbox, figures, discuss }: PlanSlot): Activity => ({
		kind: 'activity',
		id,
		title,
		lesson,
		minutes,
		vote,
		review,
		sandbox,
		figures,
		discuss,
		isAssigned: assigned.includes(lesson ?? '')
	});
	const waiting = taught.map((id): Activity => {
		const slot = slotOf(id);
		if (slot) return fromSlot(slot);
		return { kind: 'activity', id, title: titles.get(id)!, lesson: id, figures: [], isAssigned: assigned.includes(id) };
	});
	const slots = planned.filter(({ lesson }) => !lesson || taught.includes(lesson));
	const places = slots.filter((slot) => slot.lesson && slot === slotOf(slot.lesson));
	const activities = slots.flatMap((slot) =>
		places.includes(slot) ? waiting.splice(0, slot === places.at(-1) ? Infinity : 1) : [fromSlot(slot)]
	);
	// The last part has one ID, so that homework which is set at the end of the class appears at once.
	return [
		{ kind: 'join', id: JOIN },
		...activities,
		...waiting,
		{ kind: assigned.length > 0 ? 'homework' : 'end', id: '_end' }
	];
}
