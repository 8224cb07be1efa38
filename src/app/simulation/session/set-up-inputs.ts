import { ENVIRONMENT } from '../../../core/lesson/guide/missing-actions.ts';
import { entersStep } from '../../../core/lesson/run/test-marks.ts';
import type { Input } from '../../../core/world/recording.ts';

/** The keys with which autoplay clears a line before it types a whole command. */
const WHOLE_LINE = '\x05\x15';

/**
 * Returns how many of a lesson's first inputs only led to the step at which the learner began.
 * @param played the IDs of the steps that were autoplayed
 */
export function countSetUpInputs(inputs: readonly Input[], played: Readonly<Record<string, true>>): number {
	let count = 0;
	let step: string | undefined;
	for (const [i, input] of inputs.entries()) {
		// The earlier steps are played before there's a terminal or a Browser.
		if (input.type === 'key' || input.type === 'size' || input.type === 'browse') break;
		if (!entersStep(input)) continue;
		if (step !== undefined) {
			if (!played[step]) break;
			count = i + 1;
		}
		({ step } = input);
	}
	// Their `export` and `cd` are typed into the terminals afterwards.
	const isSetUp = (input: Input): boolean =>
		input.type === 'size' ||
		(input.type === 'key' &&
			input.data.startsWith(WHOLE_LINE) &&
			ENVIRONMENT.test(input.data.slice(WHOLE_LINE.length)));
	while (count > 0 && count < inputs.length && isSetUp(inputs[count]!)) count++;
	return count;
}
