import { BLOCKS } from '../../core/lesson/parse/blocks.ts';
import { figuresOf } from '../../core/lesson/figure/figure.ts';
import { mainSteps, checksOf, commandsOf, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { Tally } from './checks.ts';

export const WORDS_PER_STEP = 150;
export const COMMANDS_PER_STEP = 3;
const WORDS_PER_TURN = 50;
/** Reading speed and time per challenge, used to estimate how long a lesson takes. */
const PACE = { wordsPerMinute: 150, challengeMinutes: 1 } as const;

/** The size and estimated duration of a step. */
export interface StepStats {
	step: string;
	words: number;
	/** Commands that no earlier step has shown. */
	fresh: string[];
	commands: number;
	minutes: number;
}

export interface Lint {
	steps: StepStats[];
	problems: string[];
}

/**
 * Checks a lesson without running it.
 * @param unread line numbers with parse errors; their steps may be incomplete, so consistency checks are skipped there
 */
export function lintLesson(lesson: Lesson, tally: Tally, unread: readonly number[] = []): Lint {
	const seen = new Set<string>();
	const steps = lesson.steps.map((step) => effortOf(step, seen));
	const problems = lesson.steps.flatMap((step, i) => {
		const format = (problem: string): string => formatProblem(lesson, step.line, `step \`${step.id}\`: ${problem}`);
		const isWhole = !unread.some((line) => line > step.line && line < (lesson.steps[i + 1]?.line ?? Infinity));
		return [
			...(lesson.isEssay ? notForEssays(step) : sizeProblems(steps[i]!)),
			...hintProblems(step, tally),
			...(step !== lesson.steps.at(-1) &&
			step !== mainSteps(lesson.steps).at(-1) &&
			step.blocks.some(({ type }) => type === 'remember')
				? ['`remember` is shown when the lesson ends. Move it to the last step.']
				: []),
			...turnProblems(step),
			...linkProblems(step, lesson, tally),
			...(isWhole ? consistencyProblems(step, tally) : [])
		].map(format);
	});
	for (const { line, problem, isWarning } of lesson.misfits ?? [])
		if (!isWarning) problems.push(formatProblem(lesson, line, problem));
	const minutes = steps.reduce((sum, step) => sum + step.minutes, 0);
	if (minutes > lesson.minutes && !lesson.isEssay)
		problems.push(
			formatProblem(
				lesson,
				1,
				`the lesson says \`minutes: ${lesson.minutes}\`, but reading it and running its commands takes about ${Math.ceil(minutes)} minutes.`
			)
		);
	return { steps, problems };
}

/** Prefixes a problem with the lesson's file name and a line number. */
export function formatProblem({ id, language }: Lesson, line: number, problem: string): string {
	return `${id}/${language}.md:${line}: ${problem}`;
}

function sizeProblems({ words, fresh }: StepStats): string[] {
	const problems: string[] = [];
	if (words > WORDS_PER_STEP) problems.push(`it has ${words} words; the limit is ${WORDS_PER_STEP}.`);
	if (fresh.length > COMMANDS_PER_STEP)
		problems.push(
			`it introduces ${fresh.length} new commands (${fresh.join(', ')}); the limit is ${COMMANDS_PER_STEP}.`
		);
	return problems;
}

function notForEssays({ blocks }: Step): string[] {
	const others = blocks.filter(({ type }) => !['html', 'note', 'output', 'simulation'].includes(type));
	return others.map(({ type }) => `an essay only has text, and figures with a cluster. Remove the \`${type}\`.`);
}

/** True for links that only essays may use: to the site's pages, the essay's figures, or a diagram's legend. */
const isEssayLink = (href: string, lesson: Lesson): boolean =>
	lesson.isEssay === true &&
	(/^#(\/|legend-)/.test(href) || figuresOf(lesson).some(({ id }) => href === `#figure-${id}`));

function hintProblems(step: Step, tally: Tally): string[] {
	const hints = step.blocks.flatMap((block) => (block.type === 'hint' ? [block.html] : []));
	tally['CI-11'] += hints.length;
	const commands = step.solutions.flatMap(({ actions }) =>
		actions.flatMap((action) => (action.type === 'command' ? [action.text] : []))
	);
	return commands
		.filter((text) => text.length > 8 && hints.some((html) => htmlToText(html).includes(text)))
		.map((text) => `a hint gives away the command \`${text}\`. Hints should only point in the right direction.`);
}

/**
 * Checks `turn` blocks, which ask learners to write a command themselves. They have their own word limit, and mustn't
 * reveal the command.
 */
function turnProblems({ blocks }: Step): string[] {
	return blocks.flatMap((block, index) => {
		const words = block.type === 'turn' ? wordsIn(htmlToText(block.html)) : 0;
		if (words > WORDS_PER_TURN) return `a \`turn\` has ${words} words; the limit is ${WORDS_PER_TURN}.`;
		if (block.type !== 'command' || !block.turn) return [];
		const { text } = block.command;
		const above = blocks.slice(0, index).filter((one) => one.type === 'html' || one.type === 'turn');
		return text.includes(' ') && above.some(({ html }) => htmlToText(html).includes(text))
			? `the text gives away the command \`${text}\`, which a \`turn\` asks for. Say what it should do instead.`
			: [];
	});
}

/** Links within a lesson must lead to one of its steps, and images need a description. The parser checks terms and marks. */
function linkProblems(step: Step, lesson: Lesson, tally: Tally): string[] {
	const html = step.blocks.map((block) => ('html' in block && block.type !== 'checklist' ? block.html : '')).join('');
	const links = [...html.matchAll(/<a [^>]*href="([^"]*)"/g)].map(([, href]) => href!);
	const pictures = [...html.matchAll(/<img [^>]*>/g)].map(([picture]) => picture);
	tally['CI-11'] += links.length + pictures.length + [...html.matchAll(/data-(?:term|points-at)=/g)].length;
	const lost = links.filter(
		(href) =>
			!/^(https?:\/\/|#\/(lesson|article)\/)[^/]+/.test(href) &&
			href !== '#/drill' &&
			!lesson.steps.some(({ id }) => href === `#${id}`) &&
			!isEssayLink(href, lesson)
	);
	return [
		...lost.map(
			(href) =>
				`the link ${href} leads nowhere. Use a full URL or one of the steps: ${lesson.steps.map(({ id }) => `#${id}`).join(', ')}.`
		),
		...pictures
			.filter((picture) => !/alt="[^"]+"/.test(picture))
			.map(() => 'an image has no description. Write it in the brackets: `![what it shows](…)`.')
	];
}

/** Checks that a step's predictions, commands, faults and solutions are consistent with each other. */
function consistencyProblems(step: Step, tally: Tally): string[] {
	const problems: string[] = [];
	const goals = checksOf(step).length;
	for (const block of step.blocks) {
		if (block.type === 'predict' && typeof block.reveal === 'number' && block.reveal >= goals)
			problems.push(
				`\`reveal: ${block.reveal + 1}\` points to a check that doesn't exist; the step has ${goals} ${goals === 1 ? 'check' : 'checks'}.`
			);
	}
	const tried = [...step.solutions, ...step.wrongs.map(({ attempt }) => attempt)]
		.flatMap(({ actions }) => actions)
		.filter((action) => action.type === 'command');
	const shown = commandsOf(step);
	tally['CI-5'] += shown.length;
	for (const { node, text } of shown) {
		// Allow a substring match, because a solution may pipe in a password that the learner would type.
		if (!tried.some((one) => one.node === node && one.text.includes(text)))
			problems.push(`it shows the command \`${text}\`, but no \`solution\` or \`wrong\` block runs it.`);
	}
	const types = step.blocks.map(({ type }) => type);
	if (types.includes('fault') && !types.includes('predict') && !step.isSetup)
		problems.push('it has a `fault` but no `predict`. Ask learners what they expect before something breaks.');
	return problems;
}

function effortOf(step: Step, seen: Set<string>): StepStats {
	const words = countWords(step);
	const names = commandsOf(step).map(commandName);
	const fresh = [...new Set(names)].filter((name) => !seen.has(name));
	for (const name of fresh) seen.add(name);
	const doing = step.blocks.reduce((sum, { type }) => sum + BLOCKS[type].minutes, 0);
	const minutes = words / PACE.wordsPerMinute + doing + (step.challenge ? PACE.challengeMinutes : 0);
	return { step: step.id, words, fresh, commands: names.length, minutes };
}

/** Returns a command's program name, plus the subcommand for docker. Used to count the new commands in a step. */
export function commandName({ text }: { text: string }): string {
	return text
		.split(/\s+/)
		.slice(0, text.startsWith('docker ') ? 3 : 1)
		.filter((word) => !word.startsWith('-'))
		.join(' ');
}

function countWords(step: Step): number {
	const text = step.blocks
		.map((block) => (block.type === 'html' || block.type === 'note' ? htmlToText(block.html) : ''))
		.join(' ');
	return wordsIn(text);
}

export function wordsIn(text: string): number {
	// A Chinese word is about one and a half characters long.
	const han = (text.match(/\p{Script=Han}/gu) ?? []).length;
	const words = (text.match(/[\p{Script=Latin}\d][\p{L}\d.'’:/-]*/gu) ?? []).length;
	return Math.round(han / 1.5) + words;
}

/** Converts HTML from our Markdown renderer to plain text. */
export function htmlToText(html: string): string {
	return html
		.replace(/<[^<>]*>/g, '')
		.replace(/&quot;/g, '"')
		.replace(/&lt;/g, '<')
		.replace(/&gt;/g, '>')
		.replace(/&amp;/g, '&');
}
