import type { Language } from '../../locale/languages.ts';
import type { Glossary } from './glossary.ts';
import { lineOfKey } from '../parse/front-matter.ts';
import { LessonError, unknownKey } from '../lesson-error.ts';
import type { LessonDefaults } from '../parse/parse.ts';
import { readYaml } from '../yaml/read-yaml.ts';

/** A group of chapters in a course. */
export interface Stage {
	id: string;
	title: Record<Language, string>;
	summary?: Record<Language, string>;
	/** True if the stage isn't part of the course's recommended path. */
	optional: boolean;
}

/** Credits the source that a chapter is based on. */
export interface Credit {
	title: Record<Language, string>;
	url?: string;
}

export interface Chapter {
	id: string;
	title: Record<Language, string>;
	/** A short description of the chapter, shown on the start page. */
	summary?: Record<Language, string>;
	stage?: Stage;
	source?: Credit;
	lessons: string[];
}

export interface Course {
	chapters: Chapter[];
	/** The settings that each lesson inherits from its chapter, by lesson ID. */
	defaults: Map<string, LessonDefaults>;
	glossary: Glossary;
	/** The incidents to suggest after each lesson, by lesson ID. The most relevant incident comes first. */
	incidents?: Map<string, string[]>;
}

const CHAPTER_KEYS = ['id', 'title', 'summary', 'stage', 'source', 'lessons', 'defaults'];
const STAGE_KEYS = ['title', 'summary', 'optional'];
const SOURCE_KEYS = ['title', 'url'];

type Fields = Record<string, unknown>;
/** Throws an error that points at the first line with the given key and, optionally, value. */
type Fail = (problem: string, key: string, value?: string) => never;

/**
 * Parses course.yaml, which lists the chapters, their stages and their lessons' default settings.
 * @throws LessonError if the file is invalid
 */
export function parseCourse(text: string, file: string): Course {
	const yaml = readYaml(text, (line, problem) => {
		throw new LessonError(file, line, problem);
	});
	const fail: Fail = (problem, key, value) => {
		const line = text.split('\n').findIndex((one) => one.trim() === `${key}: ${value}`) + 1;
		throw new LessonError(file, line || lineOfKey(text, key), problem);
	};
	const chapters = (yaml as Fields | undefined)?.['chapters'];
	if (!Array.isArray(chapters))
		throw new LessonError(
			file,
			1,
			'`chapters` is missing. It must be a list, and each chapter needs an `id` and `lessons`.'
		);
	const course: Course = { chapters: [], defaults: new Map(), glossary: new Map() };
	const stages = readStages((yaml as Fields)['stages'] ?? {}, fail);
	for (const chapter of chapters as Fields[]) {
		checkKeys(chapter, CHAPTER_KEYS, fail);
		const lessons = (chapter['lessons'] ?? []) as string[];
		const id = String(chapter['id']);
		const summary = chapter['summary'] as Chapter['summary'];
		course.chapters.push({
			id,
			title: chapter['title'] as Chapter['title'],
			...(summary && { summary }),
			...('stage' in chapter && { stage: stageNamed(String(chapter['stage']), stages, fail) }),
			...('source' in chapter && { source: readSource(chapter['source'], fail) }),
			lessons
		});
		for (const lesson of lessons) course.defaults.set(lesson, { ...(chapter['defaults'] ?? {}), chapter: id });
	}
	const incidents = (yaml as Fields)['incidents'];
	return incidents === undefined ? course : { ...course, incidents: readIncidents(incidents, fail) };
}

function readIncidents(given: unknown, fail: Fail): Map<string, string[]> {
	const problem = '`incidents` must give each lesson a list of incidents, such as `my-lesson: [my-incident]`.';
	if (!isMap(given)) return fail(problem, 'incidents');
	return new Map(
		Object.entries(given).map(([lesson, ids]) => [lesson, Array.isArray(ids) ? ids.map(String) : fail(problem, lesson)])
	);
}

function readStages(given: unknown, fail: Fail): Stage[] {
	const problem = '`stages` must map the name of each stage to its settings, with at least a `title`.';
	if (!isMap(given)) return fail(problem, 'stages');
	return Object.entries(given).map(([id, stage]) => {
		if (!isMap(stage)) return fail(problem, id);
		checkKeys(stage, STAGE_KEYS, fail);
		const { title, summary, optional = false } = stage as Partial<Stage>;
		if (!title) return fail(problem, id);
		if (typeof optional !== 'boolean') return fail('`optional` must be `true` or `false`.', 'optional', optional);
		return { id, title, ...(summary && { summary }), optional };
	});
}

function stageNamed(name: string, stages: readonly Stage[], fail: Fail): Stage {
	const others = stages.length > 0 ? `, or use one of these: ${stages.map(({ id }) => id).join(', ')}` : '';
	return (
		stages.find(({ id }) => id === name) ??
		fail(`there's no stage \`${name}\`. Add it to \`stages\`${others}.`, 'stage', name)
	);
}

function readSource(given: unknown, fail: Fail): Credit {
	const problem = '`source` needs a `title`, and can have a `url`.';
	if (!isMap(given)) return fail(problem, 'source', String(given));
	checkKeys(given, SOURCE_KEYS, fail);
	const { title, url } = given as Partial<Credit>;
	if (!title) return fail(problem, 'source');
	if (url === undefined) return { title };
	return /^https?:\/\//.test(url) ? { title, url } : fail('`url` must begin with https:// or http://.', 'url', url);
}

function checkKeys(fields: Fields, allowed: readonly string[], fail: Fail): void {
	for (const key of Object.keys(fields)) if (!allowed.includes(key)) fail(unknownKey(key, allowed), key);
}

function isMap(value: unknown): value is Fields {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}
