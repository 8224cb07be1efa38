import { readOrder } from './choice-order.ts';
import { splitChoice } from './choice-text.ts';
import type { Fence } from '../parse/fence.ts';
import type { Choice } from '../lesson-types.ts';
import { questionId } from './question-id.ts';
import type { ChoiceOrder } from './shown-order.ts';
import { NEEDS_QUOTES } from '../yaml/missing-quotes.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';

const KEYS = ['ask', 'choices', 'id', 'was', 'order'] as const;

/** A multiple-choice question with a fixed answer. Unlike a prediction, it doesn't depend on the simulation. */
export interface Quiz {
	/** Learners' answers are stored under this name. */
	id: string;
	ask: string;
	/** The possible answers, each with an explanation. */
	choices: Choice[];
	order?: ChoiceOrder;
}

export function readQuiz({ text, line, step, markdown, mistakes }: Fence): Quiz {
	const yaml = new YamlBlock(text, line, KEYS, mistakes);
	const ask = yaml.need('ask', 'write the question');
	const rows = yaml.list('choices') ?? [];
	if (rows.length < 2) yaml.fail('choices', '`choices` must be a list of at least two answers.');
	const choices = rows.map((row, i): Choice => {
		if (typeof row !== 'string') return yaml.failItem('choices', i, NEEDS_QUOTES);
		const { right, say, because } = splitChoice(row);
		if (because === '')
			yaml.failItem(
				'choices',
				i,
				`the answer \`${say}\` has no reason. Write \`=>\` and why it's right or not, which learners read when they pick it.`
			);
		return { html: markdown.renderInline(say), right, because: markdown.renderInline(because) };
	});
	const right = choices.filter((choice) => choice.right).length;
	if (right !== 1)
		yaml.fail('choices', `a quiz has exactly one right answer, which starts with \`[x]\`. This one has ${right}.`);
	return { id: questionId(yaml, 'quiz', step), ask: markdown.renderInline(ask), choices, ...readOrder(yaml, rows) };
}
