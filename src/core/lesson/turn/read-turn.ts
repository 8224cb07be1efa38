import type { Blocks } from '../parse/blocks.ts';
import type { Fence } from '../parse/fence.ts';
import { checksOf, type Block, type Step } from '../lesson-types.ts';
import type { Mistakes } from '../parse/mistakes.ts';
import { checkedExpression } from '../expressions/read-expression.ts';
import { equivalentOf } from './equivalent.ts';
import type { TurnCondition } from './turn.ts';

/** Parses a `turn` fence. `attachTurnAnswer` completes the block after the next fence is parsed. */
export function readTurn(fence: Fence): Blocks['turn'] {
	const { text, line, markdown, fail } = fence;
	if (text.trim() === '') fail(line, 'this `turn` is empty. Say in words what the learner should do.');
	return { html: markdown.render(text), cards: 0, done: conditionIn(fence), line };
}

function conditionIn({ words, line, yaml, fail }: Fence): TurnCondition {
	const said = words.join(' ').trim();
	if (said === '') return {};
	if (/^goal [1-9]\d*$/.test(said)) return { goal: Number(words[1]) - 1 };
	if (!said.startsWith('that ')) fail(line, '`turn` can only be followed by `goal 1`, or by `that` and an expression.');
	return { that: checkedExpression(said.slice('that '.length), (problem) => fail(line, problem), yaml.definitions) };
}

/**
 * If the fence that was just parsed follows a `turn`, marks its blocks as the turn's hidden answer.
 * @param from the index of the fence's first block
 */
export function attachTurnAnswer({ blocks, gates = [] }: Step, from: number): void {
	const turn = blocks[from - 1];
	if (turn?.type !== 'turn' || gates.at(-1)?.from === from) return;
	const cards = blocks.slice(from);
	if (!cards.some(({ type }) => type === 'command' || type === 'change')) return;
	turn.cards = cards.length;
	for (const [i, card] of cards.entries()) {
		const ways = [equivalentAt(blocks, from + i), turn.done.that].filter(Boolean);
		card.turn = { ...turn.done, ...(ways.length > 0 && { that: ways.map((way) => `(${way})`).join(' || ') }) };
	}
}

function equivalentAt(blocks: readonly Block[], index: number): string {
	const card = blocks[index]!;
	const earlier = blocks.slice(0, index).filter((block) => block.type === 'command');
	return card.type === 'command' ? equivalentOf(card, earlier) : '';
}

/** Checks that each `turn` has an answer and refers to an existing goal. Call this once the whole step is parsed. */
export function checkTurns(step: Step, mistakes: Mistakes): void {
	for (const { cards, done, line } of step.blocks.filter((block) => block.type === 'turn')) {
		if (cards === 0)
			mistakes.report(line, 'a `turn` needs its answer directly below it: a `console` fence, a `diff` or a new file.');
		if (done.goal !== undefined && !checksOf(step)[done.goal])
			mistakes.report(line, `this \`turn\` names goal ${done.goal + 1}, which the step doesn't have.`);
	}
}
