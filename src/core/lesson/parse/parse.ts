import { inLanguage, type LanguageTag } from '../../locale/languages.ts';
import { DEFAULT_ERA, type EraId } from '../../era/era.ts';
import { hasEra, unknownEraMessage } from '../../era/eras.ts';
import { expandAdvice, type Advice } from '../course/advice.ts';
import { BodyParser } from './body.ts';
import { CLUSTER_KEYS, clusterShape } from './cluster-yaml.ts';
import { readDefinitions } from '../expressions/definitions.ts';
import { checkEmphasis } from './emphasis.ts';
import { filesOfGoals } from '../files/goal-files.ts';
import { readListed } from '../files/start-files.ts';
import { LATEST_FORMAT, readFormat } from './format.ts';
import { splitFrontMatter } from './front-matter.ts';
import type { Glossary } from '../course/glossary.ts';
import { readIncident } from '../incident/read-incident.ts';
import { unknownKey, unknownWord, type LessonError } from '../lesson-error.ts';
import { diagramsOf, type DiagramName, type Lesson } from '../lesson-types.ts';
import { readLinks } from './links.ts';
import { Mistakes } from './mistakes.ts';
import { splitParts, type Part } from './split-markdown.ts';
import { CUT_SHORT, NEEDS_QUOTES } from '../yaml/missing-quotes.ts';
import type { AdviceResolver } from './yaml-fences.ts';

/** Default lesson settings from course.yaml. */
export interface LessonDefaults {
	era?: string;
	cluster?: unknown;
	minutes?: number;
	browser?: unknown;
	chapter: string;
	/** The titles of the sections in the chapter's `source`, by ID. */
	sections?: Record<string, Record<LanguageTag, string>>;
	/** Reusable hints from advice.yaml. */
	advice?: Advice;
}

export const BROWSER_PROBLEM = '`browser` must be keep-alive or close.';
const PREVIEW_PROBLEM =
	'`preview` must be the ID of a step before the first challenge, so that it shows no solution. Incidents have none.';

const FRONT_KEYS = [
	'format',
	'title',
	'summary',
	'source',
	'minutes',
	'side-minutes',
	'era',
	'cluster',
	'seed',
	'view',
	'preview',
	'files',
	'missing',
	'browser',
	'define',
	'difficulty',
	'variants',
	'kind'
] as const;

/**
 * Parses a lesson's Markdown. For text-only translations, see ../translation/read.ts.
 * @param id the name of the lesson's folder
 * @param file the path to show in error messages
 * @param glossary the terms for `term:…` links
 * @param found if given, collects recoverable errors. The returned lesson is incomplete if there are any.
 * @throws LessonError for errors that aren't collected
 */
export function parseLesson(
	text: string,
	id: string,
	language: LanguageTag,
	file: string,
	defaults: LessonDefaults,
	glossary: Glossary = new Map(),
	found?: LessonError[]
): Lesson {
	const mistakes = new Mistakes(file, found);
	return buildLesson(splitLesson(text, mistakes), id, language, mistakes, defaults, glossary);
}

const isRepository = (name: unknown): name is string =>
	typeof name === 'string' && /^[a-z\d][a-z\d_./-]*\*?$/.test(name);

function addSections(lesson: Lesson, titles: NonNullable<LessonDefaults['sections']>, { report }: Mistakes): void {
	const known = Object.keys(titles);
	lesson.sections = Object.fromEntries(known.map((id) => [id, inLanguage(titles[id]!, lesson.language)]));
	for (const { sections = [], line } of lesson.steps)
		for (const id of sections.filter((one) => !known.includes(one)))
			report(line, unknownWord(`the chapter's \`source\` has no section \`${id}\``, id, known));
}

type SplitLesson = ReturnType<typeof splitFrontMatter> & { parts: Part[] };

/** Splits a lesson's source into front matter, headings, fences and prose. */
export function splitLesson(text: string, mistakes: Mistakes): SplitLesson {
	const { file, report } = mistakes;
	// Strip single trailing spaces. Keep double spaces, which are a line break in Markdown.
	const split = splitFrontMatter(text.replace(/(?<=\S)[ \t]$/gm, ''), file);
	for (const line of split.cutLines) mistakes.warn(line, CUT_SHORT);
	return { ...split, parts: splitParts(split.body, split.bodyLine, report) };
}

/** Builds a lesson from the result of `splitLesson`. */
export function buildLesson(
	{ front, lineOf, body, bodyLine, parts }: SplitLesson,
	id: string,
	language: LanguageTag,
	mistakes: Mistakes,
	defaults: LessonDefaults,
	glossary: Glossary
): Lesson {
	const { fail, report } = mistakes;
	// Check the format first, because a newer format may have unknown keys.
	const formatOf = (): Lesson['format'] => readFormat(front['format'], (problem) => fail(lineOf('format'), problem));
	const format = Number(front['format']) > LATEST_FORMAT ? formatOf() : (mistakes.recover(formatOf) ?? LATEST_FORMAT);
	for (const key of Object.keys(front)) {
		if (!(FRONT_KEYS as readonly string[]).includes(key)) report(lineOf(key), unknownKey(key, FRONT_KEYS));
	}
	const need = (key: string): string => {
		const value = front[key];
		if (typeof value === 'string' && value !== '') return value;
		report(lineOf(key), (value ?? '') === '' ? `\`${key}\` is missing at the top of the file.` : NEEDS_QUOTES);
		return key;
	};
	const era = String(front['era'] ?? defaults.era ?? DEFAULT_ERA);
	if (!hasEra(era)) report(lineOf('era'), unknownEraMessage(era));
	const clusterYaml = (front['cluster'] ?? defaults.cluster ?? { managers: 3, workers: 2 }) as Record<string, unknown>;
	for (const key of Object.keys(clusterYaml)) {
		if (!(CLUSTER_KEYS as readonly string[]).includes(key))
			report(lineOf('cluster', key), unknownKey(key, CLUSTER_KEYS));
	}
	const shape = mistakes.recover(() => clusterShape(clusterYaml, (problem) => fail(lineOf('cluster'), problem)));
	const cluster = shape ?? { machines: [], formed: false, network: '' };
	const seed = clusterYaml['seed'] ?? front['seed'] ?? 1;
	const diagrams = diagramsOf(cluster);
	const view = [front['view'] ?? diagrams].flat() as DiagramName[];
	for (const name of view)
		if (!diagrams.includes(name)) report(lineOf('view'), unknownWord(`there's no diagram \`${name}\``, name, diagrams));

	const lesson: Lesson = {
		format,
		id,
		language,
		title: need('title'),
		summary: need('summary'),
		source: String(front['source'] ?? ''),
		minutes: Number(front['minutes'] ?? defaults.minutes ?? 10),
		era: era as EraId,
		cluster,
		seed: seed === 'fixed' ? 1 : Number(seed),
		seedFixed: front['seed'] === 'fixed' || clusterYaml['seed'] === 'fixed',
		view,
		intro: '',
		steps: [],
		terms: [],
		chapter: defaults.chapter
	};
	if (front['kind'] === 'essay') lesson.isEssay = true;
	else if (front['kind'] === 'project') lesson.project = { variants: [] };
	else if ((front['kind'] ?? 'lesson') !== 'lesson') report(lineOf('kind'), '`kind` must be lesson, project or essay.');
	const sideMinutes = front['side-minutes'];
	if (typeof sideMinutes === 'number' && sideMinutes > 0 && sideMinutes < lesson.minutes)
		lesson.sideMinutes = sideMinutes;
	else if (sideMinutes !== undefined)
		report(
			lineOf('side-minutes'),
			'`side-minutes` is the part of `minutes` that side trips take, so it must be a smaller number.'
		);
	const browser = front['browser'] ?? defaults.browser ?? 'close';
	if (browser === 'keep-alive') lesson.keepsConnections = true;
	else if (browser !== 'close') report(lineOf('browser'), BROWSER_PROBLEM);
	if (front['missing'] !== undefined) {
		const names = [front['missing']].flat();
		if (names.every(isRepository)) lesson.missingImages = names;
		else report(lineOf('missing'), '`missing` takes names of images without tags: `missing: [acme/shop, other/*]`.');
	}
	const isClusterKnown = shape && Object.keys(clusterYaml).every((key) => CLUSTER_KEYS.some((one) => one === key));
	// If the cluster is invalid, don't validate machine names, or every prompt would be reported too.
	const machines = isClusterKnown ? new Set(cluster.machines.map((m) => m.name)) : undefined;
	for (const part of parts) readLinks(part.text, part.line + (part.type === 'fence' ? 1 : 0), lesson, glossary, report);
	const advised: AdviceResolver = (item, failItem) => {
		const reason = expandAdvice(item, defaults.advice ?? new Map(), language, failItem);
		readLinks(reason.say, 0, lesson, glossary, (_, problem) => failItem(problem));
		return reason;
	};
	checkEmphasis(body, bodyLine, report);
	const definitions = readDefinitions(front['define'], (key, problem) => report(lineOf('define', key), problem));
	const before = mistakes.count;
	new BodyParser(lesson, mistakes, machines, advised, definitions).parse(parts, front['difficulty'] !== undefined);
	if (lesson.steps.length === 0)
		fail(bodyLine, 'this lesson has no steps. Start one with a heading: `## Title {#my-step}`.');
	if (defaults.sections) addSections(lesson, defaults.sections, mistakes);
	// Skip the incident's validation after parse errors, which would be reported again as missing fences.
	if (mistakes.count === before || front['difficulty'] === undefined)
		mistakes.recover(() => readIncident(lesson, front, lineOf, mistakes));
	if (front['preview'] !== undefined) {
		const challenge = lesson.steps.findIndex((step) => step.challenge);
		const open = lesson.incident ? [] : lesson.steps.slice(0, challenge < 0 ? undefined : challenge);
		const step = open.find((one) => one.id === front['preview']);
		if (step) lesson.preview = step.id;
		else report(lineOf('preview'), PREVIEW_PROBLEM);
	}
	const goalFiles = machines && mistakes.recover(() => [...filesOfGoals(lesson, fail)]);
	if (goalFiles?.length) lesson.goalFiles = goalFiles;
	if (front['files'] !== undefined)
		mistakes.recover(() => {
			lesson.listedFiles = readListed(front['files'], (problem) => fail(lineOf('files'), problem));
		});
	if (mistakes.warnings.size > 0)
		lesson.warnings = [...mistakes.warnings].map(([line, problem]) => ({ line, problem }));
	return lesson;
}
