import type { Chapter } from '../../../core/lesson/course/course.ts';
import type { Lesson, Term } from '../../../core/lesson/lesson-types.ts';
import { inLanguage, type Language } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { withRetry } from '../../ui/loading/retry.ts';
import type { CheatSheet } from './cheat-sheet.ts';
import type { ReadyPlan } from './ready-plan.ts';
import type { SearchIndex } from './search-index.ts';

/**
 * Which lessons a site has, and where their data is. Every page of the site contains this as JSON, so that a lesson can be
 * requested at once (site/lesson-files.ts). Addresses are relative to the page.
 */
export interface SiteIndex {
	/** Titles of the chapters. */
	chapters: Record<Language, string>[];
	/** In the course's order. */
	lessons: {
		id: string;
		title: Record<Language, string>;
		/** Index of its chapter, if it has one. */
		chapter?: number;
		/** Its stage of the route is optional. */
		optional?: boolean;
		files: Partial<Texts>;
	}[];
	/** `CourseEntry[]` */
	course: string;
	/** `ReadyPlan[]` by language, if the site has any. */
	plans?: string;
	/** `Term[]` */
	glossary: Texts;
	/** `SearchIndex` */
	search: Texts;
	/** `CheatSheet` */
	cheatSheet: Texts;
	essays?: Record<Language, { page: string; title: string; minutes: number }[]>;
}

/** An address for each language. */
type Texts = Record<Language, string>;

interface LessonEntry {
	id: string;
	title: Record<Language, string>;
	/** Its title. */
	chapter: Record<Language, string> | undefined;
	optional?: boolean;
	load(language: Language): Promise<Lesson>;
}

interface LessonHead {
	title: string;
	summary: string;
	minutes: number;
	steps: { id: string; title: string; challenge: boolean; /** Earlier IDs. */ was?: string[] }[];
}

export interface CourseEntry {
	id: string;
	chapter: Omit<Chapter, 'lessons'> | null;
	/** Docker's version in it. */
	era: string;
	/** Only incidents have one. */
	difficulty?: number;
	isProject?: true;
	/** The incidents that learners can solve after this lesson. */
	incidents?: string[];
	/** The lessons that teach an incident's causes. */
	taughtIn?: string[];
	/** The index of each prediction's right choice, by `answerKey`. */
	expected?: Record<string, number>;
	/** The address of its other editions, if it has had any: `KeptEdition[]` */
	editions?: string;
	languages: Partial<Record<Language, LessonHead>>;
}

const text = typeof document === 'undefined' ? undefined : document.getElementById('site-index')?.textContent;
const index = text ? (JSON.parse(text) as SiteIndex) : undefined;

export const ESSAYS = index?.essays;

/** Every lesson, in the course's order. Where a translation is missing, another language takes its place. */
export const lessons: readonly LessonEntry[] = (index?.lessons ?? []).map(({ chapter, files, ...lesson }) => ({
	...lesson,
	chapter: index!.chapters[chapter ?? -1],
	load: (language) => loadData(inLanguage(files, language))
}));

/** The titles of all lessons and their steps, in the course's order. */
export const COURSE_TITLES = new Lazy(async () => ({ course: await loadData<CourseEntry[]>(index!.course) }));

/** What a lesson is called, and its steps. Where a translation is missing, another language takes its place. */
export const headOf = ({ languages }: Pick<CourseEntry, 'languages'>, language?: Language): LessonHead =>
	inLanguage(languages, language);

/** Every word of the course's glossary, in its order. */
export const loadGlossary = (language: Language): Promise<Term[]> => loadData(index!.glossary[language]);

export const loadReadyPlans = (): Promise<Record<Language, ReadyPlan[]>> | undefined =>
	index!.plans ? loadData(index!.plans) : undefined;

/** What the search looks through. */
export const loadSearchIndex = (language: Language): Promise<SearchIndex> => loadData(index!.search[language]);

export const loadCheatSheet = (language: Language): Promise<CheatSheet> => loadData(index!.cheatSheet[language]);

const loaded = new Map<string, Promise<unknown>>();

/** Everything is only requested once, unless that fails. */
export function loadData<T>(file: string): Promise<T> {
	const data = loaded.get(file) ?? withRetry(() => fetchData(file));
	loaded.set(file, data);
	data.catch(() => loaded.delete(file));
	return data as Promise<T>;
}

async function fetchData(file: string): Promise<unknown> {
	const response = await fetch(new URL(file, document.baseURI));
	if (!response.ok) throw new Error(`${file}: ${response.status}`);
	return response.json();
}
