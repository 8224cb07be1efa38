import type { Chapter } from '../../core/lesson/course/course.ts';
import type { Lesson, Step, Term } from '../../core/lesson/lesson-types.ts';
import type { StepIds } from '../../core/lesson/step-ids.ts';
import { inLanguage, type Language, type LanguageTag, type Translated } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';
import { withRetry } from '../ui/loading/retry.ts';
import type { CheatSheet } from './cheat-sheet.ts';
import type { ReadyPlan } from './ready-plan.ts';
import type { SearchIndex } from './search-index.ts';

/**
 * Lists a site's lessons and the relative URLs of its data files. Every page embeds this index as JSON, so that it can
 * request a lesson immediately (see site/lesson-files.ts).
 */
export interface SiteIndex {
	/** The languages that readers can choose: those of the page, and any others that a lesson has. */
	languages: LanguageTag[];
	/** Titles of the chapters. */
	chapters: Translated<string>[];
	/** All lessons, in course order. */
	lessons: {
		id: string;
		title: Translated<string>;
		/** Index into `chapters`, if the lesson belongs to a chapter. */
		chapter?: number;
		/** True if the lesson belongs to an optional stage of the course. */
		optional?: boolean;
		files: Record<LanguageTag, string>;
	}[];
	/** URL of the course listing (`CourseEntry[]`). */
	course: string;
	/** URL of the class plans (`ReadyPlan[]` by language), if the site has any. */
	plans?: string;
	/** URLs of the glossary (`Term[]`). */
	glossary: UrlByLanguage;
	/** URLs of the `SearchIndex`. */
	search: UrlByLanguage;
	/** URLs of the `CheatSheet`. */
	cheatSheet: UrlByLanguage;
	essays?: Translated<{ page: string; title: string; minutes: number }[]>;
}

/** A URL for each language. */
type UrlByLanguage = Translated<string>;

interface LessonEntry {
	id: string;
	title: Translated<string>;
	/** The title of the lesson's chapter. */
	chapter: Translated<string> | undefined;
	optional?: boolean;
	load(language: LanguageTag): Promise<Lesson>;
}

export interface LessonHead {
	title: string;
	summary: string;
	minutes: number;
	sideMinutes?: number;
	steps: (StepIds & Pick<Step, 'title' | 'challenge' | 'isSideTrip' | 'sections'>)[];
}

export interface CourseEntry {
	id: string;
	chapter: Omit<Chapter, 'lessons'> | null;
	/** The Docker version that the lesson simulates. */
	era: string;
	/** The difficulty level. Only set for incidents. */
	difficulty?: number;
	isProject?: true;
	/** True if the course has a core, and this lesson isn't in it. */
	isElective?: boolean;
	/** The indexes of the lists in `former-core` that have the lesson. Older sites have one list, and say `true`. */
	wasInCore?: number[] | true;
	/** True if the course recommends this lesson after its core. */
	followsCore?: true;
	/** The incidents that learners can solve after this lesson. */
	incidents?: string[];
	/** The section of an article that the lesson's ending recommends. */
	deeper?: { chapter: string; section: string };
	/** For an incident, the IDs of the lessons that explain its causes. */
	taughtIn?: string[];
	/** The steps that explain them, each as `LESSON/STEP`. */
	taughtAt?: string[];
	/** The index of each question's correct choice, by `answerKey`. */
	expected?: Record<string, number>;
	/** URL of the lesson's other editions (published versions), if there are any. */
	editions?: string;
	/** The step IDs of earlier editions that had other steps. Progress codes need them. */
	earlierSteps?: string[][];
	languages: Record<LanguageTag, LessonHead>;
}

const text = typeof document === 'undefined' ? undefined : document.getElementById('site-index')?.textContent;
const index = text ? (JSON.parse(text) as SiteIndex) : undefined;

export const ESSAYS = index?.essays;

/** All lessons, in course order. `load` falls back to another language if a translation is missing. */
export const lessons: readonly LessonEntry[] = (index?.lessons ?? []).map(({ chapter, files, ...lesson }) => ({
	...lesson,
	chapter: index!.chapters[chapter ?? -1],
	load: (language) => loadData(inLanguage(files, language))
}));

/** The titles of all lessons and their steps, in the course's order. */
export const COURSE_TITLES = new Lazy(async () => ({ course: await loadData<CourseEntry[]>(index!.course) }));

/** Returns a lesson's title, summary and steps. Falls back to another language if the translation is missing. */
export const headOf = ({ languages }: Pick<CourseEntry, 'languages'>, language?: LanguageTag): LessonHead =>
	inLanguage(languages, language);

/** Returns a lesson as a class takes it, with its side trips as ordinary steps. */
export function withSideTrips(entry: CourseEntry): CourseEntry {
	const heads = Object.entries(entry.languages).map(([language, { sideMinutes: _, steps, ...head }]) => [
		language,
		{ ...head, steps: steps.map(({ isSideTrip: __, ...step }) => step) }
	]);
	return { ...entry, languages: Object.fromEntries(heads) as CourseEntry['languages'] };
}

export const loadGlossary = (language: LanguageTag): Promise<Term[]> => loadData(inLanguage(index!.glossary, language));

export const loadReadyPlans = (): Promise<Record<Language, ReadyPlan[]>> | undefined =>
	index!.plans ? loadData(index!.plans) : undefined;

export const loadSearchIndex = (language: LanguageTag): Promise<SearchIndex> =>
	loadData(inLanguage(index!.search, language));

export const loadCheatSheet = (language: Language): Promise<CheatSheet> => loadData(index!.cheatSheet[language]);

const loaded = new Map<string, Promise<unknown>>();

/** Fetches a JSON data file and caches the result. Failed requests aren't cached. */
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
