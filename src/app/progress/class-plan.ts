import { LANGUAGES, type Language } from '../../languages/table.ts';

/** What a class link holds. */
export interface ClassPlan {
	name: string;
	/** IDs, in the order in which the class takes them; none for the whole course. */
	lessons: readonly string[];
	/** undefined: each learner's own. */
	language?: Language;
	/** Text size in per cent. */
	size: (typeof TEXT_SIZES)[number];
}

export const TEXT_SIZES = [100, 125, 150] as const;

/** The part of a class link after `#/class/`. Lesson IDs have no dots, and chat programs leave dots alone. */
export function writePlan({ name, lessons, language, size }: ClassPlan): string {
	const plan = new URLSearchParams({ name });
	if (language) plan.set('lang', language);
	if (size !== 100) plan.set('size', String(size));
	if (lessons.length > 0) plan.set('lessons', lessons.join('.'));
	return plan.toString();
}

/** @returns undefined where the text is no class link; what a newer version adds to one is left out */
export function readPlan(text: string): ClassPlan | undefined {
	const plan = new URLSearchParams(text);
	const name = plan.get('name')?.trim().slice(0, 100);
	if (!name) return undefined;
	const language = LANGUAGES.find((known) => known === plan.get('lang'));
	const size = TEXT_SIZES.find((known) => String(known) === plan.get('size')) ?? 100;
	const lessons = plan.get('lessons')?.split('.').filter(Boolean) ?? [];
	return { name, lessons: [...new Set(lessons)], ...(language && { language }), size };
}
