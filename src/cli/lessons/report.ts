import type { Outcome } from '../../core/lesson/figure/figure.ts';
import type { Rule } from '../../core/lesson/guide/ranking.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { CHECK_IDS, CHECKS, emptyTally, sumOf, type Tally } from './checks.ts';
import type { Promises } from './curious/curious-learner.ts';
import type { StepStats } from './lint.ts';

/** What was checked for one lesson in one language, and the problems found. */
export interface LessonReport {
	lesson: string;
	language: string;
	steps: number;
	commands: number;
	checks: number;
	predictions: number;
	alternatives: number;
	wrongs: number;
	expects: number;
	seeds: number;
	words: number;
	minutes: number;
	/** Number of runs in which one of the solution's commands was omitted. */
	mutations: number;
	/**
	 * Number of mutated solutions that were tried. `survivors` lists those that passed; they don't fail the lesson,
	 * because they may be valid.
	 */
	mutants: number;
	survivors: string[];
	/** Number of steps in which the curious learner left the path, and how often the page had to offer a way back. */
	detours: number;
	restores: number;
	/** Number of steps in which the curious learner couldn't go on, and where the page then had no message. */
	blocked: number;
	unexplained: string[];
	promises?: Promises;
	covers: string[];
	/** Errors that fail the lesson, each with its file and line. */
	problems: string[];
	/** Things that may mislead learners, each with its file and line. Warnings don't fail the lesson. */
	warnings: string[];
	/** Notes about read-only or failed commands that the solution doesn't need. They don't fail the lesson. */
	needless: string[];
	/** What learners read after `wrong` attempts, in all languages that this run has checked. '' is no message. */
	messages: { language: string; line: number; text: string; rule?: Rule | undefined }[];
	figures: StepStats[];
	/** The outcome of each figure, for each of its settings. */
	results: ({ figure: string; setting: string; seconds: number } & Outcome)[];
	/** The number of times that each check was run. */
	tally: Tally;
}

export function newReport(lesson: Lesson): LessonReport {
	return {
		lesson: lesson.id,
		language: lesson.language,
		steps: lesson.steps.length,
		commands: 0,
		checks: 0,
		predictions: lesson.steps.flatMap((s) => s.blocks.filter((b) => b.type === 'predict')).length,
		alternatives: 0,
		wrongs: 0,
		expects: 0,
		seeds: 0,
		words: 0,
		minutes: lesson.minutes,
		mutations: 0,
		mutants: 0,
		survivors: [],
		detours: 0,
		restores: 0,
		blocked: 0,
		unexplained: [],
		covers: [...new Set(lesson.steps.flatMap((s) => s.covers))],
		problems: [],
		warnings: [],
		needless: [],
		messages: [],
		figures: [],
		results: [],
		tally: emptyTally()
	};
}

const COLUMNS = [
	'steps',
	'commands',
	'checks',
	'predictions',
	'alternatives',
	'wrongs',
	'expects',
	'seeds',
	'mutations',
	'words',
	'minutes'
] as const;

/** Renders a table with one row per lesson and language. */
export function renderReports(reports: readonly LessonReport[]): string {
	return table([
		['lesson', ...COLUMNS, 'covers'],
		...reports.map((r) => [`${r.lesson}/${r.language}`, ...COLUMNS.map((c) => String(r[c])), String(r.covers.length)])
	]);
}

/** Renders a table of the checks and how often each was run. */
export function renderTally(reports: readonly LessonReport[]): string {
	const sum = sumOf(reports.map(({ tally }) => tally));
	return table([['check', 'times'], ...CHECK_IDS.map((id) => [`${id} ${CHECKS[id]}`, String(sum[id])])]);
}

/** Renders a table of each step's words, commands and minutes, with a total for each lesson. */
export function renderSteps(reports: readonly LessonReport[]): string {
	const languages = [...new Set(reports.map(({ language }) => language))];
	const rows = reports
		.filter(({ language }) => language === languages[0])
		.flatMap((first) => {
			const all = languages.map((language) =>
				reports.find((r) => r.lesson === first.lesson && r.language === language)
			);
			const words = (i: number): string[] => all.map((report) => String(report?.figures[i]?.words ?? 0));
			const sum = first.figures.reduce((minutes, step) => minutes + step.minutes, 0);
			return [
				...first.figures.map((step, i) => [
					`${first.lesson}#${step.step}`,
					...words(i),
					String(step.commands),
					String(step.fresh.length),
					step.minutes.toFixed(1)
				]),
				[
					first.lesson,
					...all.map((report) => String(report?.words ?? 0)),
					String(first.figures.reduce((count, step) => count + step.commands, 0)),
					String(first.figures.reduce((count, step) => count + step.fresh.length, 0)),
					`${sum.toFixed(1)} of ${first.minutes}`
				]
			];
		});
	return table([
		['step', ...languages.map((language) => `words ${language}`), 'commands', 'new commands', 'minutes'],
		...rows
	]);
}

/** Renders the result text that readers will see below each figure, for each setting. */
export function renderResults({ lesson, results }: LessonReport): string {
	const lines = results.map(({ figure, setting, seconds, result, isReached }, i) => {
		const head = results[i - 1]?.figure === figure ? '' : `${lesson}, figure ${figure}\n`;
		const said = result && `: ${result.replaceAll('\n', '\n    ')}`;
		return `${head}  ${setting} (${Math.round(seconds)} s${isReached ? ', goal reached' : ''})${said}\n`;
	});
	return lines.length > 0 ? `${lines.join('')}\n` : '';
}

/** Lists the message for each `wrong` attempt, by file and line. */
export function renderMessages({ lesson, messages }: LessonReport, located: (text: string) => string): string {
	const languages = messages.map(({ language }) => language);
	const lines = [...messages]
		.sort((a, b) => languages.indexOf(a.language) - languages.indexOf(b.language) || a.line - b.line)
		.map(({ language, line, text, rule }) => {
			const message = `${rule ? `(${rule}) ` : ''}${text || '(no message)'}`;
			return `${located(`${lesson}/${language}.md:${line}: ${message}`)}\n`;
		});
	return [...new Set(lines)].join('');
}

export function renderSurvivors(reports: readonly LessonReport[], located: (text: string) => string): string {
	const lines = reports.flatMap(({ survivors }) => survivors).map((text) => `Passes: ${located(text)}\n`);
	const tried = reports.reduce((sum, { mutants }) => sum + mutants, 0);
	const advice = lines.length > 0 ? " If one of them isn't a real solution, make its goal stricter." : '';
	return `${lines.join('')}${lines.length} of ${counted(tried, 'changed solution')} passed.${advice}\n`;
}

export function renderDetours(reports: readonly LessonReport[], located: (text: string) => string): string {
	const sum = (key: 'detours' | 'restores' | 'blocked'): number =>
		reports.reduce((all, report) => all + report[key], 0);
	const unexplained = reports.flatMap((report) => report.unexplained);
	const share = (key: keyof Promises): string =>
		[1, 0].map((i) => reports.reduce((all, { promises }) => all + (promises?.[key][i] ?? 0), 0)).join(' of ');
	return [
		...unexplained.map((text) => `No message: ${located(text)}`),
		`The curious learner took ${counted(sum('detours'), 'detour')}, and the page offered a way back ${counted(sum('restores'), 'time')}.`,
		`They were blocked in ${counted(sum('blocked'), 'step')}, and got no message in ${unexplained.length} of them.`,
		`Nothing new to read after three attempts: ${share('attempts')}.`,
		`Countdowns that didn't come true: ${share('countdowns')}.`,
		`Repairs and ways back that didn't help: ${share('waysOut')}.\n`
	].join('\n');
}

function table(rows: readonly (readonly string[])[]): string {
	const widths = rows[0]!.map((_, i) => Math.max(...rows.map((row) => row[i]!.length)));
	return rows
		.map(
			(row) => `${row.map((cell, i) => (i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!))).join('  ')}\n`
		)
		.join('');
}

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
