import { SOURCE_LANGUAGE, type LanguageTag } from '../../locale/languages.ts';
import { unknownWord } from '../lesson-error.ts';
import type { Glossary } from './glossary.ts';
import { BROWSER_PROBLEM, type LessonDefaults } from '../parse/parse.ts';
import { YamlNode } from '../yaml/yaml-node.ts';

/** A group of chapters in a course. */
export interface CourseStage {
	id: string;
	title: Record<LanguageTag, string>;
	summary?: Record<LanguageTag, string>;
	/** True if the stage isn't part of the course's recommended path. */
	optional: boolean;
}

/** Credits the source that a chapter is based on. */
export interface Credit {
	title: Record<LanguageTag, string>;
	/** The source's bare title, for the start page's list of articles. */
	name?: Record<LanguageTag, string>;
	url?: string;
	/** The titles of the source's sections by ID, in its own order. Steps name the ones that they follow. */
	sections?: Record<string, Record<LanguageTag, string>>;
}

export interface Chapter {
	id: string;
	title: Record<LanguageTag, string>;
	/** A short description of the chapter, shown on the start page. */
	summary?: Record<LanguageTag, string>;
	stage?: CourseStage;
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
	/** The section of an article that goes deeper than a lesson, by lesson ID. */
	deeper?: Map<string, { chapter: string; section: string }>;
	/** The IDs of the chapters' lessons that `core` leaves out. Undefined if the course has no `core`. */
	electives?: string[];
	/** The lessons of each earlier core. Whoever has finished one of these lists has still finished the core. */
	formerCores?: string[][];
	/** The ID of the lesson to recommend once the core is finished. */
	afterCore?: string;
}

const CHAPTER_KEYS = ['id', 'title', 'summary', 'stage', 'source', 'lessons', 'defaults'];
const STAGE_KEYS = ['title', 'summary', 'optional'];
const SOURCE_KEYS = ['title', 'name', 'url', 'sections'];

/**
 * Parses course.yaml, which lists the chapters, their stages and their lessons' default settings.
 * @throws LessonError if the file is invalid
 */
export function parseCourse(text: string, file: string): Course {
	const root = YamlNode.parse(text, file);
	const chapters = root.get('chapters');
	if (!Array.isArray(chapters.value))
		chapters.fail('`chapters` is missing. It must be a list, and each chapter needs an `id` and `lessons`.');
	const course: Course = { chapters: [], defaults: new Map(), glossary: new Map() };
	const stages = readStages(root.get('stages', {}));
	const browser = root.get('browser', 'close');
	if (browser.value !== 'keep-alive' && browser.value !== 'close') browser.fail(BROWSER_PROBLEM);
	const common = root.has('browser') && { browser: browser.value };
	for (const chapter of chapters.items()) {
		// For compatibility, a value without keys, such as `[]`, counts as an empty chapter.
		if (!chapter.isGiven || chapter.keys().length > 0) chapter.map(CHAPTER_KEYS);
		const lessons = chapter.get('lessons', []).value as string[];
		const id = String(chapter.get('id').value);
		const { title, summary } = chapter.value as Chapter;
		const source = chapter.has('source') && readSource(chapter.get('source'));
		const sections = source && source.sections && { sections: source.sections };
		course.chapters.push({
			id,
			title,
			...(summary && { summary }),
			...(chapter.has('stage') && { stage: findStage(chapter.get('stage'), stages) }),
			...(source && { source }),
			lessons
		});
		for (const lesson of lessons)
			course.defaults.set(lesson, { ...common, ...(chapter.get('defaults').value ?? {}), ...sections, chapter: id });
	}
	if (root.has('incidents')) course.incidents = readIncidents(root.get('incidents'));
	if (root.has('deeper')) course.deeper = readDeeper(root.get('deeper'), course.chapters);
	const listed = [...course.defaults.keys()];
	const core = root.has('core') && readCore(root.get('core'), 'core', listed);
	if (core) course.electives = listed.filter((id) => !core.includes(id));
	if (root.has('former-core')) course.formerCores = readFormerCores(root.get('former-core'), listed);
	if (root.has('after-core')) course.afterCore = readAfterCore(root.get('after-core'), course.electives);
	return course;
}

/** Reads one list of lessons, or a list of such lists. */
function readFormerCores(cores: YamlNode, listed: readonly string[]): string[][] {
	const isNested = Array.isArray(cores.value) && cores.value.some(Array.isArray);
	return (isNested ? cores.items() : [cores]).map((core) =>
		isNested && !Array.isArray(core.value)
			? core.fail('`former-core` mixes lessons and lists. Give each core a list, such as `[[one, two], [one, three]]`.')
			: readCore(core, 'former-core', listed)
	);
}

function readAfterCore(lesson: YamlNode, electives: readonly string[] = []): string {
	return (
		electives.find((id) => id === lesson.value) ??
		lesson.fail('`after-core` must name one lesson that a chapter lists and `core` leaves out.')
	);
}

function readCore(core: YamlNode, key: string, listed: readonly string[]): string[] {
	if (!Array.isArray(core.value))
		core.fail(`\`${key}\` must be a list of lessons, such as \`[my-lesson, my-next-lesson]\`.`);
	return core.items().map((item) => {
		const id = String(item.value);
		return listed.includes(id) ? id : item.fail(`\`${key}\` has \`${id}\`, but no chapter lists that lesson.`);
	});
}

function readIncidents(incidents: YamlNode): Map<string, string[]> {
	const problem = '`incidents` must give each lesson a list of incidents, such as `my-lesson: [my-incident]`.';
	if (!incidents.isMap) incidents.fail(problem);
	return new Map(
		incidents
			.entries()
			.map(([lesson, ids]) => [lesson, Array.isArray(ids.value) ? ids.value.map(String) : ids.fail(problem)])
	);
}

function readStages(stages: YamlNode): CourseStage[] {
	const problem = '`stages` must map the name of each stage to its settings, with at least a `title`.';
	if (!stages.isMap) stages.fail(problem);
	return stages.entries().map(([id, stage]) => {
		if (!stage.isMap) stage.fail(problem);
		const { title, summary, optional = false } = stage.checkKeys(STAGE_KEYS).value as Partial<CourseStage>;
		if (!title) return stage.fail(problem);
		if (typeof optional !== 'boolean') stage.get('optional').fail('`optional` must be `true` or `false`.');
		return { id, title, ...(summary && { summary }), optional };
	});
}

function findStage(reference: YamlNode, stages: readonly CourseStage[]): CourseStage {
	const name = String(reference.value);
	const others = stages.length > 0 ? `, or use one of these: ${stages.map(({ id }) => id).join(', ')}` : '';
	return (
		stages.find(({ id }) => id === name) ??
		reference.fail(`there's no stage \`${name}\`. Add it to \`stages\`${others}.`)
	);
}

function readSource(source: YamlNode): Credit {
	const problem = '`source` needs a `title`, and can have a `name`, a `url` and `sections`.';
	if (!source.isMap) source.fail(problem);
	const { title, name, url } = source.checkKeys(SOURCE_KEYS).value as Partial<Credit>;
	if (!title) return source.fail(problem);
	const sections = source.has('sections') && readSections(source.get('sections'));
	const credit = { title, ...(name && { name }), ...(sections && { sections }) };
	if (url === undefined) return credit;
	return /^https?:\/\//.test(url)
		? { ...credit, url }
		: source.get('url').fail('`url` must begin with https:// or http://.');
}

function readSections(sections: YamlNode): NonNullable<Credit['sections']> {
	const problem = '`sections` must give each section an ID and a title, such as `setup: Set up the servers`.';
	if (!sections.isMap) sections.fail(problem);
	const entries = sections.entries().map(([id, title]) => {
		if (!/^[a-z][a-z0-9-]*$/.test(id) || !(title.isMap || typeof title.value === 'string')) title.fail(problem);
		return [id, title.isMap ? title.value : { [SOURCE_LANGUAGE]: title.value }];
	});
	return Object.fromEntries(entries) as NonNullable<Credit['sections']>;
}

function readDeeper(deeper: YamlNode, chapters: readonly Chapter[]): NonNullable<Course['deeper']> {
	if (!deeper.isMap) deeper.fail('`deeper` must give each lesson a section, such as `my-lesson: my-chapter/setup`.');
	const places = chapters.flatMap(({ id, source }) => Object.keys(source?.sections ?? {}).map((one) => `${id}/${one}`));
	return new Map(
		deeper.entries().map(([lesson, place]) => {
			const name = String(place.value);
			if (!places.includes(name)) place.fail(unknownWord(`there's no section \`${name}\``, name, places));
			const [chapter = '', section = ''] = name.split('/');
			return [lesson, { chapter, section }];
		})
	);
}
