import type { Input } from '../../../core/world/recording.ts';
import { sameInputs, type KeptBranch } from '../../simulation/session/branches.svelte.ts';
import { withFewerSaves, type IsQuiet } from './fewer-saves.ts';
import { withWholeLines, type IsAtPrompt } from './typed-lines.ts';

/**
 * Another branch, for a link in which the branch in view has whole lines (typed-lines.ts).
 * @param shown the inputs of the branch in view, as they came and with whole lines
 * @param isAtPrompt of the branch in view, so it only holds until the two have parted; the same goes for `isQuiet`
 */
export function shortBranch(
	branch: KeptBranch,
	shown: { typed: readonly Input[]; whole: readonly Input[] },
	isAtPrompt: IsAtPrompt,
	isQuiet: IsQuiet = () => false
): KeptBranch {
	const typed = [...shown.typed.slice(0, branch.same), ...branch.inputs];
	const parted = Math.min(shown.typed[branch.same]?.t ?? Infinity, branch.inputs[0]?.t ?? Infinity);
	// The input that has stopped the simulation, and all after it, stay as they are.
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
