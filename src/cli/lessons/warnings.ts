import { patternProblemsIn } from '../../core/lesson/expressions/compile.ts';
import { checksOf, predictionsOf, type Block, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import { plain, told } from './lint.ts';

/** Words with which a text points at something that the page only shows if the step asks for it. */
const MENTIONS = {
	diagram: /\bdiagram\b|图中|图里|看图|(?:Raft |副本|网格|调度)图/,
	timeline: /\btimeline\b|\bthe clock\b|时间轴|时钟/
} as const;

const ACTS: ReadonlySet<Block['type']> = new Set(['command', 'fault', 'experiment', 'checklist', 'download']);
const EXPLANATIONS: ReadonlySet<Block['type']> = new Set(['html', 'note', 'figure', 'simulation', 'quiz']);

/** What may mislead learners. These are guesses from the lesson's form, so they don't make it fail. */
export function warningsOf(lesson: Lesson): string[] {
	const outdated = (lesson.misfits ?? []).filter(({ isWarning }) => isWarning);
	const guesses = lesson.steps.flatMap((step) =>
		[
			...toldEarly(step),
			...(step.blocks.some(({ type }) => type === 'simulation') || lesson.isEssay ? [] : unseen(step)),
			...oddPatterns(step)
		].map((warning) => told(lesson, step.line, `step \`${step.id}\`: ${warning}`))
	);
	const ofLines = [...outdated, ...(lesson.warnings ?? [])];
	return [...ofLines.map(({ line, problem }) => told(lesson, line, problem)), ...guesses];
}

/** Text below the commands that answer a question usually says what they do. */
function toldEarly({ blocks, gates = [], challenge }: Step): string[] {
	const asked = blocks.findIndex(({ type }) => type === 'predict');
	if (asked < 0 || gates.some(({ from }) => from > asked)) return [];
	const lastAct = blocks.findLastIndex(({ type }) => ACTS.has(type));
	// The page holds back the end of a challenge by itself.
	const end = challenge ? blocks.findLastIndex(({ type }) => type === 'check') : blocks.length;
	if (lastAct < asked || !blocks.slice(lastAct, end).some(({ type }) => EXPLANATIONS.has(type))) return [];
	return [
		'the text below its last command is shown as soon as the question is answered. If it tells the result, put an `after` fence above it.'
	];
}

function unseen({ blocks, show = [] }: Step): string[] {
	const text = blocks
		.map((block) => (block.type === 'html' || block.type === 'note' ? plain(block.html) : ''))
		.join(' ');
	return (['diagram', 'timeline'] as const)
		.filter((part) => MENTIONS[part].test(text) && !show.includes(part))
		.map((part) => `its text mentions the ${part}, which may not be on the screen. Add show="${part}" to the heading.`);
}

function oddPatterns(step: Step): string[] {
	const expressions = [
		...checksOf(step).flatMap(({ that, else: reasons }) => [that, ...reasons.map(({ when }) => when)]),
		...predictionsOf(step).flatMap(({ reveal, choices }) => [reveal, ...choices.map(({ that }) => that)])
	];
	return expressions.filter((one) => typeof one === 'string').flatMap(patternProblemsIn);
}
