import { dirname } from 'node:path';
import { figuresOf } from '../core/lesson/figure/figure.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import { parseOptions, type OptionRow, type Options } from './arguments.ts';
import { UsageError } from './usage-error.ts';
import { KEEP_PASSWORDS } from './without-passwords.ts';
import { languageOfName, LESSON_FILE, skippedFiles } from '../site/find-lessons.ts';
import { addCurious } from './lessons/curious/curious-learner.ts';
import { testMutants } from './lessons/mutants/test-mutants.ts';
import { newLesson } from './lessons/new.ts';
import { lessonFromPost } from './lessons/post/from-post.ts';
import { preview } from './lessons/preview.ts';
import { readAll } from './lessons/read-all.ts';
import { recordLesson } from './lessons/record.ts';
import {
	counted,
	renderDetours,
	renderMessages,
	renderReports,
	renderResults,
	renderSteps,
	renderSurvivors,
	renderTally
} from './lessons/report.ts';
import { REAL_OPTIONS, testForReal } from './real/lesson-test.ts';
import { lintLanguages, testLanguages } from './lessons/test.ts';
import { startTranslations } from './lessons/translate.ts';
import type { LanguageTag } from '../core/locale/languages.ts';
import { languageTag, tagProblem } from '../core/locale/language-tags.ts';

const SEEDS = 32;

export const LESSON_FORMS = [
	['new ID', 'create a lesson with one working step, in both languages'],
	['from POST.md', 'turn a blog post into a lesson, in the folder --out DIR'],
	['record FILE', 'turn a saved recording, or a script for "swarmlab exec", into a lesson'],
	['translate DIR', 'start a translation, into any --language; it only has words'],
	['preview ID|DIR', 'open a lesson in the browser and show every change as you save it'],
	['lint [DIR|FILE…]', 'check lessons without running them; takes seconds'],
	['test [DIR|FILE…]', 'run lessons and check everything they promise']
] as const;

export const LESSON_OPTIONS: readonly OptionRow[] = [
	{ name: 'seeds', value: 'N', text: 'test, from: run each solution with seeds 1 to N (default 32)' },
	{ name: 'mutate', text: 'test: also look for needless commands, and for wrong solutions that pass' },
	{ name: 'curious', text: 'test: also play each step off its path, and check that the page leads back' },
	{ name: 'plays', value: 'N,…', text: 'test --curious: take these plays instead of 1 to 16. Each has its own seed' },
	{ name: 'messages', text: 'test: also print what learners read after each `wrong` attempt, and its rule' },
	{ name: 'figure', value: 'ID,…', text: 'test: only play these figures' },
	{ name: 'steps', text: 'test, lint: also print the words, commands and minutes of each step' },
	{ name: 'verbose', text: 'test: also print what was checked, and how often' },
	{ name: 'json', text: 'test, lint: print the reports as JSON' },
	{
		name: 'chapter',
		value: 'ID',
		text: 'new: chapter in course.yaml that gets the lesson (default: the last required one)'
	},
	{
		name: 'out',
		value: 'DIR',
		text: "from: the lesson's folder, whose name is its ID (default: in lessons, named after the post)"
	},
	{ name: 'language', value: 'TAG', text: 'new, translate: the language you write in, such as de or pt-BR' },
	{ name: 'port', value: 'N', text: 'preview: port of the page (default 5173)' },
	{ ...KEEP_PASSWORDS, text: `record: ${KEEP_PASSWORDS.text}` },
	...REAL_OPTIONS
];

/**
 * Runs a subcommand of `swarmlab lesson`.
 * @returns 0 if there were no problems
 */
export async function lesson(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, LESSON_OPTIONS);
	const [verb = '', ...words] = options.positionals;
	switch (verb) {
		case 'test':
		case 'lint':
			return checkLessons(verb, words, options);
		case 'new':
			return printResult(() => newLesson(one(words, 'new ID'), options.text('chapter', ''), languageIn(options)));
		case 'from':
			return printResult(() =>
				lessonFromPost(one(words, 'from POST.md --out DIR'), options.text('out', ''), options.count('seeds', SEEDS))
			);
		case 'record':
			return printResult(() => recordLesson(one(words, 'record FILE'), options.has(KEEP_PASSWORDS.name)));
		case 'translate':
			return printResult(() => startTranslations(one(words, 'translate DIR'), languageIn(options)));
		case 'preview':
			return preview(one(words, 'preview ID|DIR'), options.count('port', 5173));
		default:
			throw new UsageError(
				`${verb ? `unknown command ${verb}` : 'missing command'}. Use new, from, record, translate, preview, lint or test`
			);
	}
}

function languageIn(options: Options): LanguageTag | undefined {
	if (!options.has('language')) return undefined;
	const text = options.text('language', '');
	const tag = languageTag(text);
	if (!tag) throw new UsageError(tagProblem(text));
	return tag;
}

function figuresIn(options: Options, lessons: readonly Lesson[]): string[] {
	const known = [...new Set(lessons.flatMap(figuresOf).map(({ id }) => id))];
	const ids = options.text('figure', '').split(',');
	const unknown = ids.find((id) => !known.includes(id));
	if (unknown === undefined) return ids;
	throw new UsageError(`there's no figure ${unknown}. Available figures: ${known.join(', ') || 'none'}`);
}

function playsIn(options: Options): number[] {
	if (!options.has('curious')) throw new UsageError('--plays only works with --curious');
	const text = options.text('plays', '');
	if (!/^[1-9]\d{0,8}(?:,[1-9]\d{0,8})*$/.test(text))
		throw new UsageError(`--plays needs numbers from 1 on, such as 14,15, but got ${text}`);
	return text.split(',').map(Number);
}

function one(words: readonly string[], use: string): string {
	if (words.length !== 1)
		throw new UsageError(`expected one argument, but got ${words.length}. Usage: swarmlab lesson ${use}`);
	return words[0]!;
}

/** Prints the result of `make`, or the LessonError that it throws. Returns the exit code. */
function printResult(make: () => string): number {
	try {
		process.stdout.write(make());
		return 0;
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		process.stderr.write(`${error.message}\n`);
		return 1;
	}
}

async function checkLessons(verb: 'test' | 'lint', paths: readonly string[], options: Options): Promise<number> {
	const { files, lessons, mistakes, located } = readAll(paths.length > 0 ? paths : ['lessons']);
	for (const mistake of mistakes) process.stderr.write(`${mistake}\n`);
	if (mistakes.length > 0 && (options.has('real') || files.length === 0)) return 1;
	const ids = [...new Set(lessons.map(({ id }) => id))];
	if (verb === 'test' && options.has('real')) {
		if (lessons.length === 0) throw new UsageError(`no lessons found in ${paths.join(', ') || 'lessons'}`);
		return testForReal(
			ids.map((id) => lessons.find((given) => given.id === id)!).filter(({ isEssay }) => !isEssay),
			options
		);
	}
	const mutate = options.has('mutate') ? { mutate: () => true } : {};
	const only = options.has('figure') && mistakes.length === 0 && { figures: figuresIn(options, lessons) };
	const plays = options.has('plays') ? playsIn(options) : undefined;
	const reports = ids.flatMap((id) => {
		const own = lessons.filter((given) => given.id === id);
		if (verb === 'lint' || mistakes.length > 0) return lintLanguages(own);
		const tested = testLanguages(own, {
			seeds: options.count('seeds', SEEDS),
			listsMessages: options.has('messages'),
			...mutate,
			...only
		});
		if (options.has('mutate') && tested[0]!.problems.length === 0) Object.assign(tested[0]!, testMutants(own[0]!));
		if (options.has('curious') && !only && tested[0]!.problems.length === 0) addCurious(own[0]!, tested[0]!, plays);
		return tested;
	});
	const problems = reports.flatMap((report) => report.problems);
	if (files.length === 0)
		problems.push(`no lessons found in ${paths.join(', ') || 'lessons'}. A lesson is a folder with ${LESSON_FILE}.`);
	const count = mistakes.length + problems.length;
	if (options.has('json')) {
		process.stdout.write(`${JSON.stringify({ reports, problems: [...mistakes, ...problems] })}\n`);
		return count === 0 ? 0 : 1;
	}
	process.stdout.write(reports.map(renderResults).join(''));
	if (verb === 'test' && options.has('verbose') && mistakes.length === 0)
		process.stdout.write(`${renderReports(reports)}\n${renderTally(reports)}\n`);
	if (options.has('steps')) process.stdout.write(`${renderSteps(reports)}\n`);
	if (options.has('messages')) process.stdout.write(reports.map((one) => renderMessages(one, located)).join(''));
	for (const { needless } of reports) for (const text of needless) process.stdout.write(`Note: ${located(text)}\n`);
	if (verb === 'test' && options.has('mutate')) process.stdout.write(renderSurvivors(reports, located));
	if (verb === 'test' && options.has('curious')) process.stdout.write(renderDetours(reports, located));
	for (const { warnings } of reports) for (const text of warnings) process.stdout.write(`Warning: ${located(text)}\n`);
	for (const folder of new Set(files.filter(({ path }) => languageOfName(path)).map(({ path }) => dirname(path))))
		for (const text of skippedFiles(folder)) process.stdout.write(`Warning: ${text}\n`);
	for (const problem of problems) process.stdout.write(`${located(problem)}\n`);
	for (const { id, language, path, shown } of files)
		if (languageOfName(path) !== language && !lessons.some((one) => one.id === id))
			process.stdout.write(
				`If it's a blog post, turn it into a lesson first: npx --no-install swarmlab lesson from ${shown}\n`
			);
	process.stdout.write(
		`Checked ${counted(new Set(files.map(({ id }) => id)).size, 'lesson')} in ${counted(files.length, 'file')}: ${counted(count, 'problem')} found.\n`
	);
	return count === 0 ? 0 : 1;
}
