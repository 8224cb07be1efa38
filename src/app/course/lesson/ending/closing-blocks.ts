import type { Block, Step } from '../../../../core/lesson/lesson-types.ts';
import { closingOf } from '../../../catalog/closing.ts';
import { isAfterGoals } from '../../../catalog/visible-blocks.ts';

/** Returns the blocks that are revealed when a step's goals are reached. */
export function shownAfterGoals(step: Step): Block[] {
	const closing: readonly Block[] = closingOf(step);
	return step.blocks.filter(
		(block) =>
			closing.includes(block) || (isAfterGoals(step, block) && !['check', 'hint', 'remember'].includes(block.type))
	);
}

/**
 * Returns the closing text to move into the lesson's summary, so that scrolling to the summary doesn't skip it.
 * Returns no blocks if any are interactive, such as a download.
 */
export function closingBlocksOf(step: Step): Block[] {
	const blocks = shownAfterGoals(step);
	const isText = blocks.every(({ type }) => type === 'html' || type === 'note' || type === 'output');
	return isText && step.challenge && step.blocks.some(({ type }) => type === 'remember') ? blocks : [];
}
