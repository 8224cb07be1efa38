// Tells the actions of somebody who has shared a session from the user's own. An action is known by its virtual time,
// which stays the same through reloads, undo and redo, and in every branch.
import type { Input } from '../../../core/world/recording.ts';

const isAction = (input: Input): boolean => (input.type === 'key' ? /[\r\n]/.test(input.data) : input.type !== 'size');

export const actionTimes = (inputs: readonly Input[]): number[] => [
	...new Set(inputs.filter(isAction).map(({ t }) => t))
];

/**
 * Returns the time of the user's first own action, Infinity if there's none yet, or 0 if the session is their own.
 * @param shared the `actionTimes` of what was shared
 */
export function ownSince(inputs: readonly Input[], shared: readonly number[] | undefined): number {
	if (!shared) return 0;
	const times = new Set(shared);
	return inputs.find((input) => isAction(input) && !times.has(input.t))?.t ?? Infinity;
}
