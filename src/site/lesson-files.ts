import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import type { CourseEntry, SiteIndex } from '../app/catalog/site-index.ts';
import type { Chapter, Course } from '../core/lesson/course/course.ts';
import { termIn } from '../core/lesson/course/glossary.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import { expectedAnswers } from '../app/catalog/expected-answers.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import {
	byLanguage,
	inLanguage,
	SOURCE_LANGUAGE,
	type LanguageTag,
	type Translated
} from '../core/locale/languages.ts';
import { cheatSheet } from './cheat-sheet/cheat-sheet.ts';
import { earlierSteps, otherEditions, withKnownMerges } from './editions.ts';
import { checkLinks } from './essay/check-links.ts';
import { essayPageName } from './essay/page-name.ts';
import { readText, type LessonFile } from './find-lessons.ts';
import { INDEX } from './page-index.ts';
import { readyPlans } from './ready-plans/ready-plans.ts';
import { searchIndex } from './search-index.ts';
import { siteLanguages, translated, versionIn } from './site-languages.ts';

/** A parsed lesson in one language, with its source file. */
export interface ReadLesson {
	file: LessonFile;
	lesson: Lesson;
}

export interface LessonFiles {
	index: SiteIndex;
	/** The lessons, with picture paths rewritten to site URLs. */
	shown: Lesson[];
	/** Contents of the data files and pictures, by URL relative to the page. */
	files: Map<string, string | Uint8Array>;
}

/**
 * Generates a site's data files for the lessons. File names contain a hash, so browsers can cache them forever.
 * @throws LessonError if a picture is missing, or an essay has a broken link
 */
export function lessonFiles(
	lessons: readonly ReadLesson[],
	course: Course,
	essays: readonly ReadLesson[] = []
): LessonFiles {
	for (const essay of essays) checkLinks(essay, lessons);
	const files: LessonFiles['files'] = new Map();
	const add = (name: string, content: unknown): string => {
		const text = JSON.stringify(content);
		const address = `lessons/${name}-${hashOf(text)}.json`;
		files.set(address, text);
		return address;
	};
	const shown = lessons.map(({ file, lesson }) => withPictures(file, withKnownMerges(lesson), files));
	const ids = inOrder(
		course,
		lessons.map(({ lesson }) => lesson.id)
	);
	const languages = siteLanguages(shown);
	const allIn = (language: LanguageTag): Lesson[] => ids.flatMap((id) => lessonIn(shown, id, language) ?? []);
	const written = essays.map(({ lesson }) => lesson);
	const essaysIn = (language: LanguageTag): Lesson[] =>
		written.filter((essay) => essay === lessonIn(written, essay.id, language));
	const sources = lessons.map(({ file }) => file);
	const plans = byLanguage((language) =>
		readyPlans(sources, { language, course, lessons: allIn(language), essays: essaysIn(language), addFile: add })
	);
	const withEditions = (entry: CourseEntry): CourseEntry => {
		const lesson = lessonIn(shown, entry.id, SOURCE_LANGUAGE)!;
		const others = otherEditions(lesson);
		const earlier = earlierSteps(lesson, others);
		return {
			...entry,
			...(others.length > 0 && { editions: add(`${entry.id}/editions`, others) }),
			...(earlier.length > 0 && { earlierSteps: earlier })
		};
	};
	const index: SiteIndex = {
		languages,
		chapters: course.chapters.map(({ id, title }) => inAllLanguages(title, id)),
		lessons: ids.map((id) => {
			const chapter = course.chapters.findIndex((one) => one.lessons.includes(id));
			const own = shown.filter((lesson) => lesson.id === id);
			const data = own.map((lesson) => [lesson.language, add(`${id}/${lesson.language}`, forPage(lesson))]);
			return {
				id,
				title: translated(siteLanguages(own), (language) => lessonIn(own, id, language)!.title),
				...(chapter >= 0 && { chapter }),
				...(course.chapters[chapter]?.stage?.optional && { optional: true }),
				files: Object.fromEntries(data) as Record<LanguageTag, string>
			};
		}),
		course: add('course', courseEntries(ids, shown, course).map(withEditions)),
		...(plans[SOURCE_LANGUAGE].length > 0 && { plans: add('plans', plans) }),
		glossary: translated(languages, (language) =>
			add(
				`glossary-${language}`,
				[...course.glossary.keys()].map((term) => termIn(course.glossary, term, language))
			)
		),
		search: translated(languages, (language) =>
			add(`search-${language}`, searchIndex(allIn(language), course.glossary, language, essaysIn(language)))
		),
		cheatSheet: byLanguage((language) => add(`cheat-sheet-${language}`, cheatSheet(allIn(language)))),
		...(essays.length > 0 && {
			essays: translated(siteLanguages([...shown, ...written]), (wanted) =>
				essaysIn(wanted).map(({ id, language, title, minutes }) => ({
					page: essayPageName(id, language),
					title,
					minutes
				}))
			)
		})
	};
	return { index, shown, files };
}

/** True if the HTML contains a lesson index. */
export const hasIndex = (page: string): boolean => INDEX.test(page);

/** Inserts or replaces the lesson index in a page. It goes before the scripts, because they read it. */
export function withIndex(page: string, index: SiteIndex): string {
	const text = JSON.stringify(index).replaceAll('<', '\\u003c');
	const data = `<script type="application/json" id="site-index">${text}</script>`;
	return hasIndex(page) ? page.replace(INDEX, () => data) : page.replace(/(?=<script)/, () => `${data}\n\t\t`);
}

/** Strips the data that only tests and the build need from a lesson, before it's sent to browsers. */
const forPage = (lesson: Lesson): Lesson => ({
	...lesson,
	steps: lesson.steps.map((step) => ({
		...step,
		blocks: step.blocks.map((block) => ('early' in block ? { ...block, early: undefined } : block)),
		expects: [],
		covers: []
	}))
});

/** Sorts lesson IDs in course order, with unlisted lessons last. */
export function inOrder(course: Course, ids: readonly string[]): string[] {
	const listed = course.chapters.flatMap((chapter) => chapter.lessons).filter((id) => ids.includes(id));
	return [...new Set([...listed, ...ids])];
}

const lessonIn = (lessons: readonly Lesson[], id: string, language: LanguageTag): Lesson | undefined =>
	versionIn(
		lessons.filter((lesson) => lesson.id === id),
		language
	);

/** Returns the course outline: each lesson's chapter, title, summary and steps. */
export function courseEntries(ids: readonly string[], lessons: readonly Lesson[], course: Course): CourseEntry[] {
	// A site without any lesson of the core would have nothing to lead with.
	const electives = ids.every((id) => course.electives?.includes(id)) ? [] : course.electives;
	return ids.map((id) => {
		const own = lessons.filter((lesson) => lesson.id === id);
		const chapter = course.chapters.find((one) => one.lessons.includes(id));
		const deeper = course.deeper?.get(id);
		const wasInCore = (course.formerCores ?? []).flatMap((core, index) => (core.includes(id) ? index : []));
		const heads = own.map(({ language, title, summary, minutes, sideMinutes, steps }) => [
			language,
			{
				title,
				summary,
				minutes,
				...(sideMinutes && { sideMinutes }),
				steps: steps.map((step) => ({
					id: step.id,
					title: step.title,
					challenge: step.challenge,
					...(step.isSideTrip && { isSideTrip: true }),
					...(step.sections && { sections: step.sections }),
					...(step.was.length > 0 && { was: step.was }),
					...(step.merged && { merged: step.merged }),
					...(step.movedAnswers && { movedAnswers: step.movedAnswers })
				}))
			}
		]);
		return {
			id,
			chapter: chapter ? chapterEntry(chapter) : null,
			era: own[0]!.era,
			...(own[0]!.incident && { difficulty: own[0]!.incident.difficulty }),
			...(own[0]!.project && { isProject: true as const }),
			...(electives?.includes(id) && { isElective: true }),
			...(wasInCore.length > 0 && { wasInCore }),
			...(id === course.afterCore && { followsCore: true as const }),
			...(deeper && { deeper }),
			...practiceData(own[0]!, ids, course),
			languages: Object.fromEntries(heads) as CourseEntry['languages']
		};
	});
}

/**
 * Returns the metadata that lets the page suggest practice without loading whole lessons.
 * @param ids the IDs of the site's lessons
 */
function practiceData(
	{ id, steps, incident }: Lesson,
	ids: readonly string[],
	course: Course
): Pick<CourseEntry, 'incidents' | 'taughtIn' | 'taughtAt' | 'expected'> {
	const isOnSite = (other: string): boolean => ids.includes(other);
	if (incident) {
		const taughtAt = [...new Set(incident.causes.map(({ lesson }) => lesson))];
		return { taughtIn: [...new Set(taughtAt.map((place) => place.split('/')[0]!))].filter(isOnSite), taughtAt };
	}
	const incidents = course.incidents?.get(id)?.filter(isOnSite) ?? [];
	const expected = expectedAnswers(steps);
	return {
		...(incidents.length > 0 && { incidents }),
		...(expected.length > 0 && { expected: Object.fromEntries(expected) })
	};
}

function chapterEntry(chapter: Chapter): CourseEntry['chapter'] {
	const { stage, source } = chapter;
	const named = ({ id, title, summary }: Omit<Chapter, 'lessons'>): Omit<Chapter, 'lessons'> => ({
		id,
		title: inAllLanguages(title, id),
		...(summary && { summary: inAllLanguages(summary, '') })
	});
	return {
		...named(chapter),
		...(stage && { stage: { ...named(stage), optional: stage.optional } }),
		...(source && {
			source: {
				...source,
				title: inAllLanguages(source.title, ''),
				...(source.name && { name: inAllLanguages(source.name, '') })
			}
		})
	};
}

/** Expands a text to all languages, using fallbacks. Authors may give a plain string, or only some languages. */
function inAllLanguages(
	text: Partial<Record<LanguageTag, string>> | string | undefined,
	fallback: string
): Translated<string> {
	const texts: Partial<Record<LanguageTag, string | undefined>> =
		typeof text === 'object' ? text : { [SOURCE_LANGUAGE]: text };
	return translated(Object.keys(texts), (language) => inLanguage(texts, language) ?? fallback);
}

/**
 * Rewrites a lesson's picture paths to hashed site URLs.
 * @param files the map that the pictures are added to
 * @throws LessonError
 */
export function withPictures(file: LessonFile, lesson: Lesson, files: LessonFiles['files'] = new Map()): Lesson {
	const text = JSON.stringify(lesson);
	if (!text.includes('<img src=\\"')) return lesson;
	const linked = text.replace(/<img src=\\"([^"\\]+)\\"/g, (_, source: string) => {
		const name = decodeURI(source);
		const path = join(dirname(file.path), name);
		if (!existsSync(path)) {
			const line = readText(file.path)
				.split('\n')
				.findIndex((one) => one.includes(source) || one.includes(name));
			throw new LessonError(file.shown, line + 1, `the picture \`${name}\` doesn't exist. Save it next to the lesson.`);
		}
		const bytes = readFileSync(path);
		const extension = extname(name);
		const address = `lessons/${lesson.id}/${name.slice(0, -extension.length)}-${hashOf(bytes)}${extension}`;
		files.set(address, bytes);
		return `<img src=\\"${encodeURI(address)}\\"`;
	});
	return JSON.parse(linked) as Lesson;
}

function hashOf(content: string | Uint8Array): string {
	return createHash('sha256').update(content).digest('hex').slice(0, 8);
}
