import type { Input } from '../../../core/world/recording.ts';
import { sameInputs, type KeptBranch } from '../../simulation/session/branches.svelte.ts';
import { withFewerSaves, type IsQuiet } from './fewer-saves.ts';
import { withWholeLines, type IsAtPrompt } from './typed-lines.ts';

/**
 * Compacts an inactive branch for a link, and recomputes the prefix that it shares with the current branch.
 * @param shown the current branch's inputs, before and after compacting
 * @param isAtPrompt like `isQuiet`, describes the current branch, and is only valid up to the fork point
 */
export function shortBranch(
	branch: KeptBranch,
	shown: { typed: readonly Input[]; whole: readonly Input[] },
	isAtPrompt: IsAtPrompt,
	isQuiet: IsQuiet = () => false
): KeptBranch {
	const typed = [...shown.typed.slice(0, branch.same), ...branch.inputs];
	const parted = Math.min(shown.typed[branch.same]?.t ?? Infinity, branch.inputs[0]?.t ?? Infinity);
	// Don't compact the input that stopped the simulation, or any later inputs.
	const stop = branch.stopsAt ?? typed.length;
	const lines = withWholeLines(
		typed.slice(0, stop),
		(machine, from, to) => to < parted && isAtPrompt(machine, from, to)
	);
	const before = withFewerSaves(lines, (machine, from, to) => to < parted && isQuiet(machine, from, to));
	const whole = [...before, ...typed.slice(stop)];
	const same = sameInputs(whole, shown.whole);
	return {
		...branch,
		...(branch.stopsAt !== undefined && { stopsAt: before.length }),
		same,
		inputs: whole.slice(same)
	};
}
