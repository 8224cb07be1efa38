import type { Input } from '../../../core/world/recording.ts';
import { commonPrefixLength, type SavedBranch } from '../../simulation/session/branches.svelte.ts';
import { mergeSaves, type IsQuiet } from './merge-saves.ts';
import { mergeKeystrokes, type IsAtPrompt } from './merge-keystrokes.ts';

/**
 * Compacts an inactive branch for a link, and recomputes the prefix that it shares with the current branch.
 * @param shown the current branch's inputs, before and after compacting
 * @param isAtPrompt like `isQuiet`, describes the current branch, and is only valid up to the fork point
 */
export function compactBranch(
	branch: SavedBranch,
	shown: { typed: readonly Input[]; whole: readonly Input[] },
	isAtPrompt: IsAtPrompt,
	isQuiet: IsQuiet = () => false
): SavedBranch {
	const typed = [...shown.typed.slice(0, branch.same), ...branch.inputs];
	const forkTime = Math.min(shown.typed[branch.same]?.t ?? Infinity, branch.inputs[0]?.t ?? Infinity);
	// Don't compact the input that stopped the simulation, or any later inputs.
	const stop = branch.stopsAt ?? typed.length;
	const lines = mergeKeystrokes(
		typed.slice(0, stop),
		(machine, from, to) => to < forkTime && isAtPrompt(machine, from, to)
	);
	const before = mergeSaves(lines, (machine, from, to) => to < forkTime && isQuiet(machine, from, to));
	const whole = [...before, ...typed.slice(stop)];
	const same = commonPrefixLength(whole, shown.whole);
	return {
		...branch,
		...(branch.stopsAt !== undefined && { stopsAt: before.length }),
		same,
		inputs: whole.slice(same)
	};
}
