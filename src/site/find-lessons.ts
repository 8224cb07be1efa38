import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, resolve, sep } from 'node:path';
import { ADVICE_FILES, mayUseAdvice, parseAdvice, type Advice } from '../core/lesson/course/advice.ts';
import { parseCourse, type Course } from '../core/lesson/course/course.ts';
import type { ScriptedImage } from '../core/images/scripted/scripted-image.ts';
import { withFigureAssets } from '../core/lesson/figure/assets.ts';
import { FILES_FOLDER, withStartFiles } from '../core/lesson/files/start-files.ts';
import { splitFrontMatter } from '../core/lesson/parse/front-matter.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import { parseGlossary } from '../core/lesson/course/glossary.ts';
import { parseImages } from '../core/lesson/course/images.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { Mistakes } from '../core/lesson/parse/mistakes.ts';
import { parseLesson, type LessonDefaults } from '../core/lesson/parse/parse.ts';
import { missingOriginal, originalOf, parseTranslation, type LessonText } from '../core/lesson/translation/read.ts';
import { decodeLessonFile } from '../common/decode-text.ts';
import {
	isLanguage,
	LANGUAGE_INFO,
	LANGUAGES,
	SOURCE_LANGUAGE,
	type Language,
	type LanguageTag
} from '../core/locale/languages.ts';
import { languageTag, tagProblem, withPageLanguages } from '../core/locale/language-tags.ts';
import { InputError } from './input-error.ts';
import { savedFiles } from './lesson-folder.ts';
import { shownPath } from './shown-path.ts';

/** Describes the names that a lesson's files can have, for messages. */
export const LESSON_FILE = 'a file named after its language, such as en.md';

/**
 * Returns the language that a lesson's file name stands for. Ignores case on every platform, as Windows and macOS do.
 */
export const languageOfName = (path: string): LanguageTag | undefined =>
	/\.md$/i.test(path) ? languageTag(basename(path).slice(0, -3)) : undefined;

/**
 * Returns the paths of the lesson's files in a folder, by language, with the page's languages first. Notes can be named
 * like a language, as to-do.md is, so a file in any other language must also start with settings.
 */
function lessonFilesIn(folder: string): Map<LanguageTag, string> {
	const named = namesIn(folder).flatMap((name) => languageOfName(name) ?? []);
	return new Map(
		withPageLanguages(named).flatMap((language) => {
			const path = named.includes(language) && fileIn(folder, `${language}.md`);
			return path && (isLanguage(language) || hasSettings(path)) ? [[language, path]] : [];
		})
	);
}

/** True if a file starts with front matter. One that can't be decoded counts too, so that reading it reports why. */
function hasSettings(path: string): boolean {
	return statSync(path).isFile() && new Mistakes(path, []).recover(() => /^\s*---/.test(readText(path))) !== false;
}

/** Returns a warning for each file in a lesson's folder that seems meant as a translation, but isn't read as one. */
export function skippedFiles(folder: string): string[] {
	const read = [...lessonFilesIn(folder).values()];
	return namesIn(folder).flatMap((name) => {
		const path = join(folder, name);
		if (!/\.md$/i.test(name) || read.includes(path) || !statSync(path).isFile()) return [];
		const skipped = `${shownPath(path)}:1: this file is skipped, because`;
		if (languageOfName(name))
			return name.length === 'en.md'.length
				? `${skipped} it doesn't start with settings between two lines of ---.`
				: [];
		const isTranslation = /^original:/m.test(readFileSync(path, 'latin1'));
		return isTranslation ? `${skipped} ${tagProblem(name.slice(0, -3))}.` : [];
	});
}

/** Finds a file in a folder, ignoring case. Returns its path, or undefined if it's missing. */
export function fileIn(folder: string, name: string): string | undefined {
	const names = namesIn(folder);
	const found = names.includes(name) ? name : names.find((one) => one.toLowerCase() === name.toLowerCase());
	return found && join(folder, found);
}

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

function namesIn(folder: string): string[] {
	try {
		return readdirSync(folder);
	} catch {
		// Treat files and unreadable folders as empty, because callers probe every directory entry.
		return [];
	}
}

export interface LessonFile {
	id: string;
	language: LanguageTag;
	/** Absolute path. */
	path: string;
	/** Path for messages, relative to the current folder. */
	shown: string;
}

const NO_COURSE: LessonDefaults = { chapter: '' };

/** Reads course.yaml and glossary.yaml in a folder of lessons; both may be missing. @throws LessonError */
export function loadCourse(folder: string): Course {
	const file = fileIn(folder, 'course.yaml');
	const course = file ? parseCourse(readText(file), shownPath(file)) : noCourse();
	const terms = fileIn(folder, 'glossary.yaml');
	return terms ? { ...course, glossary: parseGlossary(readText(terms), shownPath(terms)) } : course;
}

function noCourse(): Course {
	return { chapters: [], defaults: new Map(), glossary: new Map() };
}

/**
 * Finds lesson files. Each path is a folder of lessons, a single lesson's folder, or a file. For duplicate IDs, the
 * first lesson wins. Essays are only included in `files` if a path names them directly.
 */
export function findLessons(paths: readonly string[]): { files: LessonFile[]; essays: LessonFile[]; course: Course } {
	const unnamed = new Set<LessonFile>();
	const files: LessonFile[] = [];
	let course = noCourse();
	for (const given of paths) {
		const path = resolve(given);
		if (!existsSync(path)) throw new InputError(`no such ${extname(given) ? 'file' : 'folder'}: ${given}`);
		if (!statSync(path).isDirectory()) {
			const file = singleFile(path);
			if (!files.some(({ id, language }) => id === file.id && language === file.language)) files.push(file);
			course = mergeCourses(course, loadCourse(dirname(languageOfName(path) ? dirname(path) : path)));
			continue;
		}
		const folders = hasLesson(path)
			? [path]
			: readdirSync(path)
					.map((name) => join(path, name))
					.filter(hasLesson)
					.sort();
		course = mergeCourses(course, loadCourse(hasLesson(path) ? dirname(path) : path));
		const known = new Set(files.map(({ id }) => id));
		for (const folder of folders.filter((one) => !known.has(basename(one)))) {
			for (const [language, file] of lessonFilesIn(folder)) {
				files.push({ id: basename(folder), language, path: file, shown: shownPath(file) });
				if (folder !== path) unnamed.add(files.at(-1)!);
			}
		}
	}
	const ids = new Set(files.filter(isEssay).map(({ id }) => id));
	const essays = files.filter(({ id }) => ids.has(id));
	return { files: files.filter((file) => !ids.has(file.id) || !unnamed.has(file)), essays, course };
}

/** True if the front matter says `kind: essay`. Parse errors are ignored here, and reported when the lesson is read. */
function isEssay({ path }: LessonFile): boolean {
	return new Mistakes(path, []).recover(() => splitFrontMatter(readText(path), path).front['kind']) === 'essay';
}

/**
 * Derives the lesson ID and language from a path such as `my-lesson/en.md`. For other file names, guesses the language
 * from the text.
 */
function singleFile(path: string): LessonFile {
	if (!/\.(md|markdown|mdx|txt)$/i.test(path))
		throw new InputError(`${shownPath(path)} isn't a lesson. Name a Markdown file, or the folder of a lesson.`);
	const name = basename(path, extname(path));
	const place = { path, shown: shownPath(path) };
	const language = languageOfName(`${name}.md`);
	if (language) return { id: basename(dirname(path)), language, ...place };
	return { id: name, language: languageOfText(readText(path)), ...place };
}

/** Guesses a text's language from its ratio of Chinese characters to Latin words, since texts often contain both. */
export function languageOfText(text: string): Language {
	const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
	const isHan = count(/\p{Script=Han}/gu) > count(/[a-z]+/gi) / 3;
	return LANGUAGES.find((one) => isHan && /\p{Script=Han}/u.test(LANGUAGE_INFO[one].name)) ?? SOURCE_LANGUAGE;
}

/** Merges two courses. For duplicate chapters, lessons or glossary terms, the first course wins. */
function mergeCourses(first: Course, second: Course): Course {
	const taken = new Set(first.defaults.keys());
	const chapters = first.chapters.map((chapter) => ({ ...chapter }));
	for (const chapter of second.chapters) {
		const lessons = chapter.lessons.filter((id) => !taken.has(id));
		const same = chapters.find(({ id }) => id === chapter.id);
		if (same) same.lessons = [...same.lessons, ...lessons];
		else chapters.push({ ...chapter, lessons });
	}
	const afterCore = first.afterCore ?? second.afterCore;
	return {
		chapters,
		defaults: new Map([...second.defaults, ...first.defaults]),
		incidents: new Map([...(second.incidents ?? []), ...(first.incidents ?? [])]),
		deeper: new Map([...(second.deeper ?? []), ...(first.deeper ?? [])]),
		formerCores: first.formerCores?.length ? first.formerCores : (second.formerCores ?? []),
		...(afterCore && { afterCore }),
		electives: [...(first.electives ?? []), ...(second.electives ?? []).filter((id) => !taken.has(id))],
		glossary: new Map([...second.glossary, ...first.glossary])
	};
}

/**
 * Reads and parses a lesson, with its files and images.
 * @param found if given, collects errors instead of throwing the first
 * @param checked the `shown` paths of files that are already validated, so that translations needn't check them again
 * @throws LessonError
 */
export function readLesson(
	file: LessonFile,
	course: Course,
	found?: LessonError[],
	checked?: ReadonlySet<string>
): Lesson {
	const folder = dirname(file.path);
	const own = textOf(file);
	const original = readOriginal(file, own);
	const { text, file: complete } = original ?? own;
	const defaults = {
		...(course.defaults.get(file.id) ?? NO_COURSE),
		...(mayUseAdvice(text) && { advice: readAdvice(folder) })
	};
	const isChecked = checked?.has(complete) ?? false;
	const parsed = original
		? parseTranslation(own, { ...original, isChecked }, file.id, defaults, course.glossary, found)
		: parseLesson(text, file.id, file.language, file.shown, defaults, course.glossary, found);
	const mistakes = new Mistakes(complete, found);
	const saved = savedFiles(folder, shownPath);
	const names = saved.map(({ name }) => name).join(', ');
	if (parsed.listedFiles && parsed.listedFiles.join(', ') !== names)
		mistakes.report(
			splitFrontMatter(text, mistakes.file).lineOf('files'),
			`this isn't what the folder ${FILES_FOLDER} has. Write \`files: [${names}]\`, or remove the list.`
		);
	const lesson = mistakes.recover(() => withStartFiles(parsed, saved)) ?? parsed;
	const texts = [text, ...(lesson.cluster.files ?? []).map((one) => one.text)];
	const images = [dirname(folder), folder]
		.flatMap((place) => mistakes.recover(() => readImages(fileIn(place, 'images.yaml'))) ?? [])
		.filter(({ name }) => texts.some((one) => one.includes(name)));
	return withFigureAssets(images.length === 0 ? lesson : { ...lesson, cluster: { ...lesson.cluster, images } });
}

const textOf = ({ path, language, shown: file }: LessonFile): LessonText => ({ text: readText(path), language, file });

/**
 * Reads the original that a translation takes its commands from. Returns undefined if the file is self-contained.
 * @throws LessonError
 */
export function readOriginal(file: LessonFile, own = textOf(file)): LessonText | undefined {
	const language = originalOf(own);
	if (!language) return undefined;
	const path = fileIn(dirname(file.path), `${language}.md`);
	return path ? { text: readText(path), language, file: shownPath(path) } : missingOriginal(own, language);
}

/** Returns the lesson files affected by a change to `path`, including their translations. */
export function lessonsAffectedBy(path: string, files: readonly LessonFile[]): LessonFile[] {
	return files.filter(
		(file) =>
			file.path === path ||
			path.startsWith(join(dirname(file.path), FILES_FOLDER, sep)) ||
			(dirname(file.path) === dirname(path) && readOriginal(file)?.file === shownPath(path))
	);
}

/**
 * Reads a lesson for the live preview. A mismatch with the original is only an error if the translation itself was just
 * saved, so that it doesn't block editing the original.
 * @throws LessonError
 */
export function readEdited(file: LessonFile, course: Course, savedPath: string): Lesson {
	const lesson = readLesson(file, course);
	const mismatch = lesson.misfits?.find(({ isWarning }) => !isWarning);
	if (mismatch && file.path === savedPath) throw new LessonError(file.shown, mismatch.line, mismatch.problem);
	return lesson;
}

function readAdvice(folder: string): Advice {
	const files = ADVICE_FILES.flatMap((name) => fileIn(join(folder, dirname(name)), basename(name)) ?? []);
	return new Map(files.flatMap((file) => [...parseAdvice(readText(file), shownPath(file))]));
}

function readImages(file: string | undefined): ScriptedImage[] {
	return file ? parseImages(readText(file), shownPath(file)) : [];
}

/** True if the folder directly contains a lesson file. */
export function hasLesson(folder: string): boolean {
	return lessonFilesIn(folder).size > 0;
}

/**
 * Reads a lesson or YAML file.
 * @throws LessonError
 */
export function readText(path: string): string {
	return decodeLessonFile(readFileSync(path), shownPath(path));
}

/**
 * Delay before the preview reads a saved file. Editors write in several steps, and Vite reports at most one change per
 * 50 ms.
 */
export const SAVE_DEBOUNCE_MS = 80;
