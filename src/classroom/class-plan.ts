import type { Assignment } from '../core/grading/assignment.ts';
import { LANGUAGES, type Language } from '../core/locale/languages.ts';

/** What a class link holds. */
export interface ClassPlan {
	name: string;
	/** IDs, in the order in which the class takes them; none for the whole course. */
	lessons: readonly string[];
	/** undefined: each learner's own. */
	language?: Language;
	/** Text size in per cent. */
	size: (typeof TEXT_SIZES)[number];
	/** In milliseconds since 1970. It makes the lessons an assignment. */
	due?: number;
	/** Of the assignment. */
	title?: string;
}

export const TEXT_SIZES = [100, 125, 150] as const;

/** Of the links' form. Version 1 didn't say its version, and had nothing that marks its end. */
const PLAN_VERSION = 2;
/** Of a link with a due date. */
const ASSIGNMENT_VERSION = 3;
/** Links give the due date in minutes since 1970, which is the same moment in every time zone. */
const MINUTE_MS = 60_000;

/**
 * The part of a class link after `#/class/`. Lesson IDs have no dots, and chat programs leave dots alone. The version comes first
 * and `end` last, so that a link that's cut short can be told from a whole one.
 */
export function writePlan({ name, lessons, language, size, due, title }: ClassPlan): string {
	const plan = new URLSearchParams({ v: String(due ? ASSIGNMENT_VERSION : PLAN_VERSION), name });
	if (title) plan.set('title', title);
	if (due) plan.set('due', String(Math.floor(due / MINUTE_MS)));
	if (language) plan.set('lang', language);
	if (size !== 100) plan.set('size', String(size));
	if (lessons.length > 0) plan.set('lessons', lessons.join('.'));
	return `${plan.toString()}&end`;
}

/** @returns undefined where the text is no class link; what a newer version adds to one is left out */
export function readPlan(text: string): ClassPlan | undefined {
	const plan = new URLSearchParams(text);
	const name = plan.get('name')?.trim().slice(0, 100);
	if (!name) return undefined;
	const language = LANGUAGES.find((known) => known === plan.get('lang'));
	const size = TEXT_SIZES.find((known) => String(known) === plan.get('size')) ?? 100;
	const lessons = plan.get('lessons')?.split('.').filter(Boolean) ?? [];
	const title = plan.get('title')?.trim().slice(0, 100);
	const due = Number(/^\d{1,9}$/.exec(plan.get('due') ?? '')) * MINUTE_MS;
	return {
		name,
		lessons: [...new Set(lessons)],
		...(language && { language }),
		size,
		...(title && { title }),
		...(due > 0 && { due })
	};
}

/** @returns undefined unless it has a due date and lessons */
export function assignmentOf(plan: ClassPlan | undefined): Assignment | undefined {
	if (!plan?.due || plan.lessons.length === 0) return undefined;
	return { class: plan.name, title: plan.title ?? '', due: plan.due, lessons: plan.lessons };
}
