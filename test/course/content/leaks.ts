import { inLanguage } from '../../../src/core/locale/languages.ts';
import type { Block, FigureRow, Lesson, Prediction, Step } from '../../../src/core/lesson/lesson-types.ts';
import { printedAnswer } from '../../../src/core/lesson/questions/printed-answer.ts';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';

/** Stop words, which can't give away an answer. */
const EMPTY = new Set(
	`a an the and or but if so then than that this these those there here it its is are was were be been being am do does did done has have had
	can could will would may might must should of in on at to for from by with without as into onto out up down about after before when while
	until because why how what which who where you your yours they them their he she we our us i me my one ones other others another each every all any some
	no not nor only just too also even still again now yet already ever never always more most less least very much many few get gets got make makes let
	go goes use uses using same own both either neither don't doesn't didn't isn't aren't wasn't can't won't it's they're you're that's there's you've you'll it'll i
	的 了 是 在 有 和 与 或 也 都 就 还 又 再 不 没 没有 不会 不能 会 能 可以 要 需要 你 我 他 它 它们 他们 这 那 这个 那个 这些 那些 一个 个 为 为了 因为 所以 如果 但 但是 而 并 并且
	中的 从 到 把 被 让 对 向 上 下 里 中 后 前 时 时候 之后 之前 以 及 等 吗 呢 吧 着 过 地 得 什么 怎么 怎样 哪 哪些 哪个 几 多少 只 只有 其他 其它 另 另外 每 每个 所有 全部 任何 仍 仍然 已 已经 自己 本 该 其 之 于 由 则 然后 现在 一样 进行 使用 用`.split(
		/\s+/
	)
);
const NUMBERS = [
	'zero',
	'one',
	'two',
	'three',
	'four',
	'five',
	'six',
	'seven',
	'eight',
	'nine',
	'ten',
	'eleven',
	'twelve'
];
const SEGMENTERS = {
	en: new Intl.Segmenter('en', { granularity: 'word' }),
	'zh-CN': new Intl.Segmenter('zh-CN', { granularity: 'word' })
};

/** Returns the stems of a text's content words. */
function words(text: string, language: Lesson['language']): Set<string> {
	const found = [...inLanguage(SEGMENTERS, language).segment(text.toLowerCase().replaceAll('’', "'"))]
		.filter(({ isWordLike }) => isWordLike)
		.map(({ segment }) => segment)
		.filter((word) => !EMPTY.has(word))
		.map((word) => (NUMBERS.includes(word) ? String(NUMBERS.indexOf(word)) : word))
		.map((word) => (/^[a-z]{4,}$/.test(word) ? word.replace(/(?:ies|ied|ing|ed|es|e|s|y)$/, '') : word))
		.map((word) => word.replace(/(.)\1$/, '$1'));
	return new Set(found);
}

const sentences = (text: string): string[] =>
	text.split(/(?<=[.!?:])\s+|(?<=[。！？：；])|\n+/).filter((one) => one.trim() !== '');

const textsIn = (value: unknown): string[] =>
	typeof value === 'string'
		? [value]
		: typeof value === 'object' && value !== null
			? Object.values(value).flatMap(textsIn)
			: [];

function textOf(block: Block): string {
	switch (block.type) {
		case 'html':
		case 'note':
			return htmlToText(block.html.replace(/<\/(?:p|li|td|tr|h\d)>/g, '\n'));
		case 'command':
			return block.command.text;
		case 'output':
			return block.text;
		case 'check':
			return htmlToText(block.check.goal);
		case 'figure':
			return [block.caption, ...block.rows.map(wordsOf)].join('\n');
		case 'experiment':
			return block.caption;
		case 'fault':
			return block.text;
		case 'predict':
		case 'hint':
		case 'remember':
			return '';
		// For all other block types, assume that learners read the whole text.
		default:
			return textsIn(block).map(htmlToText).join('\n');
	}
}

/** The point in a step: before the answer, or between the answer and the experiment. */
type Moment = 'asked' | 'answered';

function shownAt({ blocks, gates = [] }: Step, prediction: Prediction, moment: Moment): Block[] {
	const asked = blocks.indexOf(prediction);
	if (moment === 'asked') return blocks.slice(0, asked);
	const end = gates.find(({ from }) => from > asked)?.from ?? blocks.length;
	// Goals are always visible, wherever they appear in the step.
	return blocks.filter(({ type }, i) => i < end || type === 'check');
}

/** Returns the text that a learner can see at `moment`: the titles, the previous step, and the revealed part of this step. */
function visibleAt(lesson: Lesson, index: number, prediction: Prediction, moment: Moment): string[] {
	const earlier = lesson.steps[index - 1]?.blocks ?? [];
	const shown = [...earlier, ...shownAt(lesson.steps[index]!, prediction, moment)];
	return [
		lesson.title,
		lesson.summary,
		htmlToText(index === 0 ? lesson.intro : ''),
		...lesson.steps.map(({ title }) => title),
		...shown.map(textOf)
	].flatMap(sentences);
}

export interface Leak {
	/** The part of the prediction that the visible sentence gives away. */
	of: 'answer' | 'reason';
	sentence: string;
	common: string[];
}

/**
 * Finds visible sentences that give a prediction away. A sentence does so if it's about the question and uses words unique to
 * the right answer, or if it repeats most of the answer's explanation.
 */
export function leaksOf(lesson: Lesson, index: number, prediction: Prediction, moment: Moment = 'asked'): Leak[] {
	const { language } = lesson;
	const asked = words(htmlToText(prediction.ask), language);
	const right = printedAnswer(prediction.choices);
	const wrong = new Set(
		prediction.choices.flatMap((choice) => (choice.right ? [] : [...words(htmlToText(choice.html), language)]))
	);
	const without = (text: string, known: ReadonlySet<string>): string[] =>
		[...words(text, language)].filter((word) => !known.has(word));
	const answer = without(htmlToText(right.html), new Set([...asked, ...wrong]));
	const reasons = sentences(htmlToText(right.because)).map((one) => without(one, asked));
	return visibleAt(lesson, index, prediction, moment).flatMap((sentence): Leak[] => {
		const said = words(sentence, language);
		const inCommon = (keys: readonly string[]): string[] => keys.filter((word) => said.has(word));
		// A one-word answer can appear by chance, so then the sentence must also contain half of the question's words.
		const isAbout = inCommon([...asked]).length >= (answer.length === 1 ? asked.size / 2 : 1);
		const answered = inCommon(answer);
		const reason = reasons.find((keys) => inCommon(keys).length >= Math.max(3, 0.8 * keys.length));
		return [
			...(isAbout && answered.length > 0 && answered.length >= 0.6 * answer.length
				? [{ of: 'answer' as const, sentence, common: answered }]
				: []),
			...(reason ? [{ of: 'reason' as const, sentence, common: inCommon(reason) }] : [])
		];
	});
}

function wordsOf({ label, flow }: FigureRow): string {
	return `${label}\n${flow
		.flat()
		.map((part) => (typeof part === 'string' ? part : wordsOf(part)))
		.join(' ')}`;
}
