import type { Block, Step } from '../../core/lesson/lesson-types.ts';

/**
 * Returns a lesson's closing text, which follows the last goal of its challenge step. The text is shown once the
 * challenge is solved.
 */
export function closingOf(step: Step): Extract<Block, { type: 'html' }>[] {
	const lastGoal = step.blocks.findLastIndex(({ type }) => type === 'check');
	if (!step.challenge || lastGoal < 0) return [];
	return step.blocks.slice(lastGoal).filter((block) => block.type === 'html');
}
