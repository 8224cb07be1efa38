import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path';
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
import { EncodingError, decodeTextFile } from '../core/formats/file-text.ts';
import { LANGUAGE_INFO, LANGUAGES, SOURCE_LANGUAGE, type Language } from '../core/locale/languages.ts';
import { InputError } from './input-error.ts';
import { savedFiles } from './lesson-folder.ts';

/** The names that a lesson's files can have. */
export const LESSON_FILES = LANGUAGES.map((language) => `${language}.md`);

/** The language that a file's name stands for. Windows and macOS ignore case, so `EN.MD` and `zh-cn.md` count everywhere. */
export const languageOfName = (path: string): Language | undefined =>
	LANGUAGES.find((language) => `${language}.md`.toLowerCase() === basename(path).toLowerCase());

/** The path of a file in a folder, in whatever case its name is written; undefined if there's none. */
export function fileIn(folder: string, name: string): string | undefined {
	const names = namesIn(folder);
	const found = names.includes(name) ? name : names.find((one) => one.toLowerCase() === name.toLowerCase());
	return found && join(folder, found);
}

function namesIn(folder: string): string[] {
	try {
		return readdirSync(folder);
	} catch {
		// Callers also try files, and neighbouring folders that they aren't allowed to read.
		return [];
	}
}

export interface LessonFile {
	id: string;
	language: Language;
	/** Absolute path. */
	path: string;
	/** Path for messages, relative to the current folder. */
	shown: string;
}

const NO_COURSE: LessonDefaults = { chapter: '' };

/** Reads course.yaml and glossary.yaml in a folder of lessons; both may be missing. @throws LessonError */
export function loadCourse(folder: string): Course {
	const file = fileIn(folder, 'course.yaml');
	const course = file ? parseCourse(readText(file), shown(file)) : noCourse();
	const terms = fileIn(folder, 'glossary.yaml');
	return terms ? { ...course, glossary: parseGlossary(readText(terms), shown(terms)) } : course;
}

function noCourse(): Course {
	return { chapters: [], defaults: new Map(), glossary: new Map() };
}

/**
 * Finds lesson files. Each path is a folder of lessons, the folder of a single lesson, or one file. If two lessons have the
 * same ID, the first one counts. An essay is only among the `files` if a path names it.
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
			course = joined(course, loadCourse(dirname(languageOfName(path) ? dirname(path) : path)));
			continue;
		}
		const folders = hasLesson(path)
			? [path]
			: readdirSync(path)
					.map((name) => join(path, name))
					.filter(hasLesson)
					.sort();
		course = joined(course, loadCourse(hasLesson(path) ? dirname(path) : path));
		const known = new Set(files.map(({ id }) => id));
		for (const folder of folders.filter((one) => !known.has(basename(one)))) {
			for (const language of LANGUAGES) {
				const file = fileIn(folder, `${language}.md`);
				if (!file) continue;
				files.push({ id: basename(folder), language, path: file, shown: shown(file) });
				if (folder !== path) unnamed.add(files.at(-1)!);
			}
		}
	}
	const ids = new Set(files.filter(isEssay).map(({ id }) => id));
	const essays = files.filter(({ id }) => ids.has(id));
	return { files: files.filter((file) => !ids.has(file.id) || !unnamed.has(file)), essays, course };
}

/** A file's mistakes are reported when it's read. */
function isEssay({ path }: LessonFile): boolean {
	return new Mistakes(path, []).recover(() => splitFrontMatter(readText(path), path).front['kind']) === 'essay';
}

/** `my-lesson/en.md`, or a draft with any other name. */
function singleFile(path: string): LessonFile {
	if (!/\.(md|markdown|mdx|txt)$/i.test(path))
		throw new InputError(`${shown(path)} isn't a lesson. Name a Markdown file, or the folder of a lesson.`);
	const name = basename(path, extname(path));
	const place = { path, shown: shown(path) };
	const language = languageOfName(`${name}.md`);
	if (language) return { id: basename(dirname(path)), language, ...place };
	return { id: name, language: languageOfText(readText(path)), ...place };
}

/** Chinese texts about Docker are full of English words, and English ones may quote a Chinese name. */
export function languageOfText(text: string): Language {
	const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
	const isHan = count(/\p{Script=Han}/gu) > count(/[a-z]+/gi) / 3;
	return LANGUAGES.find((one) => isHan && /\p{Script=Han}/u.test(LANGUAGE_INFO[one].name)) ?? SOURCE_LANGUAGE;
}

/** Both courses, one after the other. Where they have the same chapters, lessons or terms, the first one counts. */
function joined(first: Course, second: Course): Course {
	const taken = new Set(first.defaults.keys());
	const chapters = first.chapters.map((chapter) => ({ ...chapter }));
	for (const chapter of second.chapters) {
		const lessons = chapter.lessons.filter((id) => !taken.has(id));
		const same = chapters.find(({ id }) => id === chapter.id);
		if (same) same.lessons = [...same.lessons, ...lessons];
		else chapters.push({ ...chapter, lessons });
	}
	return {
		chapters,
		defaults: new Map([...second.defaults, ...first.defaults]),
		incidents: new Map([...(second.incidents ?? []), ...(first.incidents ?? [])]),
		glossary: new Map([...second.glossary, ...first.glossary])
	};
}

/**
 * @param found as for `parseLesson`
 * @param checked the `shown` paths of files that have been read without mistakes. A translation doesn't check those again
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
	const saved = savedFiles(folder, shown);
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

/** The file that a translation takes its commands from; undefined for a complete lesson. @throws LessonError */
export function readOriginal(file: LessonFile, own = textOf(file)): LessonText | undefined {
	const language = originalOf(own);
	if (!language) return undefined;
	const path = fileIn(dirname(file.path), `${language}.md`);
	return path ? { text: readText(path), language, file: shown(path) } : missingOriginal(own, language);
}

/** The lessons that have changed with this file: the one that it is and its translations, or all languages of the one whose machines get it. */
export function lessonsWith(path: string, files: readonly LessonFile[]): LessonFile[] {
	return files.filter(
		(file) =>
			file.path === path ||
			path.startsWith(join(dirname(file.path), FILES_FOLDER, sep)) ||
			(dirname(file.path) === dirname(path) && readOriginal(file)?.file === shown(path))
	);
}

/**
 * Reads a lesson for a preview. Somebody who saves a translation is told where it doesn't fit, but that doesn't interrupt work on the original.
 * @throws LessonError
 */
export function readEdited(file: LessonFile, course: Course, savedPath: string): Lesson {
	const lesson = readLesson(file, course);
	const misfit = lesson.misfits?.find(({ isWarning }) => !isWarning);
	if (misfit && file.path === savedPath) throw new LessonError(file.shown, misfit.line, misfit.problem);
	return lesson;
}

function readAdvice(folder: string): Advice {
	const files = ADVICE_FILES.flatMap((name) => fileIn(join(folder, dirname(name)), basename(name)) ?? []);
	return new Map(files.flatMap((file) => [...parseAdvice(readText(file), shown(file))]));
}

function readImages(file: string | undefined): ScriptedImage[] {
	return file ? parseImages(readText(file), shown(file)) : [];
}

/** Whether it's the folder of a single lesson. */
export function hasLesson(folder: string): boolean {
	return namesIn(folder).some(languageOfName);
}

/** The text of a lesson or of one of the YAML files, in any form that editors save it in. @throws LessonError */
export function readText(path: string): string {
	try {
		return decodeTextFile(readFileSync(path));
	} catch (error) {
		if (!(error instanceof EncodingError)) throw error;
		throw new LessonError(shown(path), error.line, error.message);
	}
}

function shown(path: string): string {
	return relative(process.cwd(), path) || path;
}

/** How long a preview waits before it reads a saved file. Editors write in several steps, and Vite only reports one in 50 ms. */
export const SETTLING_MS = 80;
