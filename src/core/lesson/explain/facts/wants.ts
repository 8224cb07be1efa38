// Compares values with what a goal wants, and decides how much of that a message may tell.
import type { GoalAttempt } from '../attempt.ts';
import type { Want } from '../false-parts.ts';
import type { Need } from '../goal-fact.ts';

/** Returns a field of a snapshot or of a file's data, or undefined if it doesn't exist. */
export const valueAt = (root: object | undefined, path: readonly string[]): unknown =>
	path.reduce<unknown>(
		(value, key) =>
			typeof value === 'object' && value !== null && Object.hasOwn(value, key) ? Reflect.get(value, key) : undefined,
		root
	);

export const isChanged = ({ now, before }: GoalAttempt, path: readonly string[]): boolean =>
	JSON.stringify(valueAt(now, path)) !== JSON.stringify(valueAt(before, path));

/** Returns true if the step's text states the result, so that a message may repeat it. */
export const mayTellResult = ({ secrecy }: GoalAttempt): boolean => secrecy === 'shown' || secrecy === 'puzzle';

/** Returns the virtual time, in seconds, at which the learner's latest change to the cluster began. */
export const changedAt = ({ view }: GoalAttempt): number =>
	(view.commands.findLast(({ hasWritten }) => hasWritten)?.at ?? 0) / 1000;

export function isMet(value: number, { op, value: other }: Want): boolean {
	const difference = Math.sign(value - Number(other));
	if (op === '==' || op === '!=') return (difference === 0) === (op === '==');
	return difference === (op.startsWith('<') ? -1 : 1) || (op.endsWith('=') && difference === 0);
}

/** Returns the count that a want asks for. */
export function countFor(want: Want | undefined): Need | undefined {
	if (typeof want?.value !== 'number') return undefined;
	const { op, value } = want;
	if (op === '>') return { bound: 'atLeast', value: value + 1 };
	if (op === '<') return { bound: 'atMost', value: value - 1 };
	return valueFor(want) as Need | undefined;
}

/** Returns the text or the amount that a want asks for. Unlike a count, an amount has no next value for `<` and `>`. */
export function valueFor(want: Want | undefined): Need<string | number> | undefined {
	const { op, value } = want ?? {};
	if (typeof value !== 'number' && typeof value !== 'string') return undefined;
	if (op === '==') return { bound: 'exactly', value };
	return op === '>=' || op === '<=' ? { bound: op === '>=' ? 'atLeast' : 'atMost', value } : undefined;
}

export const textFor = (want: Want | undefined): string | undefined =>
	want?.op === '==' && typeof want.value !== 'object' ? String(want.value) : undefined;

/** Returns `{ needs }` for spreading into a fact, if there's such a value and it may be told. */
export const needing = <Value>(mayTell: boolean, needs: Value | undefined): { needs?: Value } =>
	mayTell && needs !== undefined ? { needs } : {};
