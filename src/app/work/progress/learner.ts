import { kept, parsed, type PageStorage } from '../storage/storage.ts';
import { readPlan, type ClassPlan } from '../../../classroom/class-plan.ts';

/** Who learns in this browser. There can be several, each with progress, answers and machines of their own. */
export interface Learner {
	/** Tells two people with the same name apart. */
	id: string;
	name: string;
	/** Their student number, if they've given one. */
	number?: string;
	/** The part of their class link after `#/class/`; '' without a class. */
	plan: string;
	/** The live class that they've joined, and the secret that tells its server who they are. */
	live?: { class: string; key: string };
	/** The last hand-in: `keyOf` its assignment, its steps as lesson/step, when it was, and the live class that has received it. */
	handedIn?: { assignment: string; steps: string[]; at: number; to?: string };
}

const isLearner = (value: unknown): value is Learner =>
	typeof value === 'object' &&
	value !== null &&
	['id', 'name', 'plan'].every((key) => typeof (value as Record<string, unknown>)[key] === 'string');

/** Whoever has typed a name in this browser, and was here last. */
export const currentLearner = (): Learner | undefined => kept('learner', isLearner);

export const learnerIn = (storage: PageStorage): Learner | undefined => parsed(storage.read('learner'), isLearner);

export const classOf = (learner: Learner | undefined): ClassPlan | undefined => learner && readPlan(learner.plan);

interface Entry {
	id: string;
	chapter: { id: string; stage?: unknown } | null;
}

/**
 * The lessons of a class in its order. Those that follow one another and are of one chapter stay together. The teacher
 * has chosen the route, so the course's stages don't apply.
 * @param plan undefined for the whole course
 */
export function courseOf<T extends Entry>(course: readonly T[], plan: ClassPlan | undefined): readonly T[] {
	const chosen = (plan?.lessons ?? []).flatMap((id) => course.find((entry) => entry.id === id) ?? []);
	if (chosen.length === 0) return course;
	const seen: string[] = [];
	return chosen.map((entry) => {
		const { chapter } = entry;
		if (!chapter) return entry;
		if (seen.at(-1) !== chapter.id) seen.push(chapter.id);
		const run = seen.filter((id) => id === chapter.id).length;
		const { stage: _, ...rest } = chapter;
		return { ...entry, chapter: { ...rest, id: run === 1 ? chapter.id : `${chapter.id}-${run}` } };
	});
}
