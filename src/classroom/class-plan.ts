import { assignmentKey, normalizeName, type Assignment, type AssignmentId } from '../core/grading/assignment.ts';
import type { LanguageTag } from '../core/locale/languages.ts';
import { languageTag } from '../core/locale/language-tags.ts';

/** The settings encoded in a class link. */
export interface ClassPlan {
	name: string;
	/** Lesson IDs in teaching order. Empty means the whole course. */
	lessons: readonly string[];
	/** The class's language, or undefined to use each learner's preference. */
	language?: LanguageTag;
	/** Text size in per cent. */
	size: (typeof TEXT_SIZES)[number];
	/** IDs of the lessons to hand in by the due date. Links of version 3 have none, and assign all of `lessons`. */
	homework?: readonly string[];
	/** The assignment's due date in Unix milliseconds. Without one, the class has no assignment. */
	due?: number;
	/** The assignment's title. */
	title?: string;
	/** The assignment's ID, if it may differ from `name` and `title`. Change those with `relabel`. */
	id?: AssignmentId;
	/** See `Assignment.startsFresh`. */
	startsFresh?: boolean;
	/** The ID of the ready plan that the teacher has adopted. */
	ready?: string;
	/** Address of the published site for doing the homework from home. Links are untrusted, so use `linkForHome`. */
	site?: string;
	/** True if learners only see the homework, because their progress from class is on another site. */
	isHomeworkOnly?: boolean;
}

export const TEXT_SIZES = [100, 125, 150] as const;

/** Version of the class link format. Version 1 had no `v` parameter and no end marker. */
const PLAN_VERSION = 2;
/** Format version of class links whose lessons are all assigned. */
const ASSIGNMENT_VERSION = 3;
/**
 * Format version of class links with separate homework. The `lessons` parameter has the homework, and `taught` has the
 * class's lessons, so a site that only knows version 3 reads the same assignment.
 */
const HOMEWORK_VERSION = 4;
/**
 * Format version of class links whose homework starts fresh, or has been renamed. `name` and `title` have its ID, and
 * `class` and `label` have the new names, so a site that only knows version 3 or 4 gives learners the same variants.
 */
const ID_VERSION = 5;
export const MAX_LABEL_LENGTH = 100;
/** Links store the due date in minutes since the Unix epoch, so it doesn't depend on the time zone. */
const MINUTE_MS = 60_000;

/**
 * Encodes the part of a class link after `#/class/`. Lesson IDs are joined with dots, which chat apps don't alter. The
 * leading version and trailing `end` let us detect truncated links.
 */
export function writePlan(settings: ClassPlan): string {
	const { name, language, size, due, title = '', ready, site, isHomeworkOnly, startsFresh } = settings;
	const id = idOf(settings);
	const homework = due ? settings.homework : undefined;
	const lessons = homework ?? settings.lessons;
	const version = homework ? HOMEWORK_VERSION : due ? ASSIGNMENT_VERSION : PLAN_VERSION;
	const isRenamed = name !== id.class || title !== id.title;
	const plan = new URLSearchParams({ v: String(isRenamed || startsFresh ? ID_VERSION : version), name: id.class });
	if (id.title) plan.set('title', id.title);
	if (name !== id.class) plan.set('class', name);
	if (title !== id.title) plan.set('label', title);
	if (startsFresh) plan.set('fresh', '1');
	if (due) plan.set('due', String(Math.floor(due / MINUTE_MS)));
	if (language) plan.set('lang', language);
	if (size !== 100) plan.set('size', String(size));
	if (ready) plan.set('ready', ready);
	if (site) plan.set('site', site);
	if (homework) plan.set('taught', settings.lessons.join('.'));
	if (homework && isHomeworkOnly) plan.set('only', '1');
	if (lessons.length > 0) plan.set('lessons', lessons.join('.'));
	return `${plan.toString()}&end`;
}

/** Parses a class link, ignoring unknown parameters. Returns undefined if the text isn't a class link. */
export function readPlan(text: string): ClassPlan | undefined {
	const plan = new URLSearchParams(text);
	const textIn = (key: string): string | undefined => plan.get(key)?.trim().slice(0, MAX_LABEL_LENGTH);
	const name = textIn('name');
	if (!name) return undefined;
	const language = languageTag(plan.get('lang') ?? '');
	const size = TEXT_SIZES.find((known) => String(known) === plan.get('size')) ?? 100;
	const idsIn = (key: string): string[] => [...new Set(plan.get(key)?.split('.').filter(Boolean))];
	const title = textIn('label') ?? textIn('title');
	const due = Number(/^\d{1,9}$/.exec(plan.get('due') ?? '')) * MINUTE_MS;
	const ready = /^[a-z0-9-]{1,100}$/.exec(plan.get('ready') ?? '')?.[0];
	const site = plan.get('site');
	const hasHomework = due > 0 && plan.has('taught');
	return {
		name: textIn('class') || name,
		...((plan.has('class') || plan.has('label')) && { id: { class: name, title: textIn('title') ?? '' } }),
		...(plan.has('fresh') && { startsFresh: true }),
		lessons: idsIn(hasHomework ? 'taught' : 'lessons'),
		...(hasHomework && { homework: idsIn('lessons') }),
		...(hasHomework && plan.has('only') && { isHomeworkOnly: true }),
		...(site && { site }),
		...(language && { language }),
		size,
		...(title && { title }),
		...(due > 0 && { due }),
		...(ready && { ready })
	};
}

const idOf = ({ id, name, title = '' }: ClassPlan): AssignmentId => id ?? { class: name, title };

/** Changes the class's name or the homework's title. The homework keeps its ID, and so its variants and marks. */
export const relabel = (plan: ClassPlan, labels: Partial<Pick<ClassPlan, 'name' | 'title'>>): ClassPlan => ({
	...plan,
	...(plan.due && { id: idOf(plan) }),
	...labels
});

/** Returns the plan's assignment, or undefined if the plan has no due date or no lessons. */
export function assignmentOf(plan: ClassPlan | undefined): Assignment | undefined {
	if (!plan?.due) return undefined;
	const { name, title = '', due, homework, id, startsFresh } = plan;
	const lessons = homework ?? plan.lessons;
	if (lessons.length === 0) return undefined;
	return {
		class: name,
		title,
		due,
		lessons,
		...(homework && { taught: plan.lessons }),
		...(id && { id }),
		...(startsFresh && { startsFresh })
	};
}

/** Returns the IDs of the lessons that learners see: the class's, and then the homework. Empty means the whole course. */
export function lessonsOf(plan: ClassPlan | undefined): readonly string[] {
	const { lessons = [], homework = [], isHomeworkOnly = false } = plan ?? {};
	if (isHomeworkOnly) return homework;
	return lessons.length > 0 ? [...new Set([...lessons, ...homework])] : [];
}

export function withoutHomework(plan: ClassPlan): ClassPlan {
	const { homework, due, title, site, isHomeworkOnly, id, startsFresh, ...rest } = plan;
	return rest;
}

/** Encodes a link without the homework. After a renaming it also has the earlier name, for `keepingHomework`. */
export const writeClassLink = (plan: ClassPlan): string =>
	writePlan({ ...withoutHomework(plan), id: { class: idOf(plan).class, title: '' } });

/** Returns a learner's plan after opening a link. Opening their class's own link again doesn't end their homework. */
export function keepingHomework(plan: ClassPlan, before: ClassPlan | undefined): ClassPlan {
	if (plan.due || !before?.due || !before.homework) return plan;
	const namesOf = (one: ClassPlan): string[] => [one.name, idOf(one).class].map(normalizeName);
	if (!namesOf(plan).some((name) => namesOf(before).includes(name))) return plan;
	const { homework, due, title = '', startsFresh } = before;
	const id = (plan.id ?? before.id) && idOf(before);
	return { ...plan, homework, due, title, ...(id && { id }), ...(startsFresh && { startsFresh }) };
}

/** Returns true if two plans assign the same variants of the same lessons for the same date, or both assign nothing. */
export function hasSameHomework(one: ClassPlan | undefined, other: ClassPlan | undefined): boolean {
	const [a, b] = [one, other]
		.map(assignmentOf)
		.map((own) => own && [assignmentKey(own), own.due, ...own.lessons].join());
	return a === b;
}
