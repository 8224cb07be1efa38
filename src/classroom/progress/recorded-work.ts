// What a file's attempts at a lesson claim. The attempts haven't been validated, so any part may be missing.
import { isStringArray } from './progress.ts';

interface ClaimedAttempt {
	done: string[];
	edition?: unknown;
	simulation?: unknown;
	recording?: { inputs?: unknown } | null;
}

/** Returns the attempts that claim at least one step. */
const claimsIn = (attempts: unknown): ClaimedAttempt[] =>
	(Array.isArray(attempts) ? attempts : []).filter(
		(one: Partial<ClaimedAttempt> | null): one is ClaimedAttempt => isStringArray(one?.done) && one.done.length > 0
	);

export const claimedSteps = (attempts: unknown): string[] => [
	...new Set(claimsIn(attempts).flatMap(({ done }) => done))
];

export const claimedEditions = (attempts: unknown): Set<unknown> =>
	new Set(claimsIn(attempts).map(({ edition }) => edition));

/** Returns true if `later` claims the same steps with the same recordings. These may go on after their last step. */
export function repeatsClaims(earlier: unknown, later: unknown): boolean {
	const inputsOf = ({ recording }: ClaimedAttempt): unknown[] =>
		Array.isArray(recording?.inputs) ? recording.inputs : [];
	const textOf = (one: ClaimedAttempt, inputs: number): string =>
		JSON.stringify([one.done, one.edition, one.simulation, inputsOf(one).slice(0, inputs)]);
	const [before, after] = [claimsIn(earlier), claimsIn(later)];
	return (
		before.length > 0 &&
		before.length === after.length &&
		before.every((one, i) => textOf(one, Infinity) === textOf(after[i]!, inputsOf(one).length))
	);
}

/**
 * Returns true if the learner has done something in an attempt that claims a step. A claim alone isn't enough, because
 * a step without goals is done as soon as it's opened.
 */
export const hasRecordedWork = (attempts: unknown): boolean =>
	claimsIn(attempts).some(({ recording }) => Array.isArray(recording?.inputs) && recording.inputs.some(isAction));

/** Returns false for the packed inputs that the page records when it opens a step or resizes a terminal. */
function isAction(packed: unknown): boolean {
	const { type } = ((Array.isArray(packed) && packed[1]) || {}) as { type?: unknown };
	return type !== 'step' && type !== 'size';
}
