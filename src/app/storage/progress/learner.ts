import { loadValue, parseStored, type PageStorage } from '../storage.ts';
import { lessonsOf, readPlan, type ClassPlan } from '../../../classroom/class-plan.ts';

/** A named learner. A browser can have several, each with their own progress and saved sessions. */
export interface Learner {
	/** Distinguishes learners who have the same name. */
	id: string;
	name: string;
	/** The learner's student number, if provided. */
	number?: string;
	/** The part of the class link after `#/class/`, or '' if the learner isn't in a class. */
	plan: string;
	/** The live class that the learner has joined, and the secret key that identifies them to its server. */
	live?: { class: string; key: string };
	/**
	 * The last submission: the assignment's key, the submitted steps ("lesson/step"), the time, and the live class that
	 * received it.
	 */
	handedIn?: { assignment: string; steps: string[]; at: number; to?: string };
}

const isLearner = (value: unknown): value is Learner =>
	typeof value === 'object' &&
	value !== null &&
	['id', 'name', 'plan'].every((key) => typeof (value as Record<string, unknown>)[key] === 'string');

/** Returns the active learner, or undefined if no name has been entered in this browser. */
export const currentLearner = (): Learner | undefined => loadValue('learner', isLearner);

export const learnerIn = (storage: PageStorage): Learner | undefined => parseStored(storage.read('learner'), isLearner);

export const classOf = (learner: Learner | undefined): ClassPlan | undefined => learner && readPlan(learner.plan);

interface Entry {
	id: string;
	chapter: { id: string; stage?: unknown } | null;
}

/**
 * Returns a class's lessons in the teacher's order. Consecutive lessons from the same chapter stay grouped, and the
 * course's stages and core are dropped.
 * @param plan the class's plan, or undefined for the whole course
 */
export function courseOf<T extends Entry>(course: readonly T[], plan: ClassPlan | undefined): readonly T[] {
	const chosen = lessonsOf(plan).flatMap((id) => course.find((entry) => entry.id === id) ?? []);
	if (chosen.length === 0) return course;
	const seen: string[] = [];
	return chosen.map((entry) => {
		const { chapter } = entry;
		if (!chapter) return entry;
		if (seen.at(-1) !== chapter.id) seen.push(chapter.id);
		const run = seen.filter((id) => id === chapter.id).length;
		const { stage: _, ...rest } = chapter;
		return { ...entry, isElective: false, chapter: { ...rest, id: run === 1 ? chapter.id : `${chapter.id}-${run}` } };
	});
}
