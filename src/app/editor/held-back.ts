import { answerKey } from '../../classroom/progress/progress.ts';
import type { StackFinding } from '../../core/docker/compose/check.ts';
import { predictionsOf, type Step } from '../../core/lesson/lesson-types.ts';

/**
 * Leaves out the notes that would answer a prediction: those about a variable or a key that an unanswered question quotes.
 * @param steps the current step and those after it
 */
export function withoutSpoilers(
	findings: readonly StackFinding[],
	steps: readonly Step[],
	answers: Readonly<Record<string, unknown>>
): StackFinding[] {
	const open = steps.flatMap((step) =>
		predictionsOf(step).filter((one) => answers[answerKey(step, one)] === undefined)
	);
	const quoted = open.flatMap(({ ask }) =>
		[...ask.matchAll(/<code>([^<]*)/g)].flatMap(([, code]) => code!.split(/\W+/))
	);
	return findings.filter((one) =>
		one.kind === 'unset' ? !quoted.includes(one.variable) : one.kind !== 'ignored' || !quoted.includes(one.key)
	);
}
