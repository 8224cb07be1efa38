import type { Choice } from '../lesson-types.ts';

/**
 * Returns a question's answer for an answer key. Choices that are tied share one entry, and an answer that depends on the
 * seed only has its reason.
 */
export function printedAnswer(choices: readonly Choice[]): Pick<Choice, 'html' | 'because'> {
	const right = choices.filter((choice) => choice.right);
	return { html: right.map(({ html }) => html).join(' / '), because: (right[0] ?? choices[0])?.because ?? '' };
}
