import { isSameCommand } from '../../../core/lesson/script/placeholders.ts';
import type { Step } from '../../../core/lesson/lesson-types.ts';
import type { CommandView } from '../../../core/view/cluster.ts';

/** Commands of the lesson that the learner has clicked: `clickKey` → 'step/index of the block'. */
type Clicks = Readonly<Record<string, string>>;

/** @param before how many commands had run by then, on all machines */
export function clickKey(machine: string, before: number): string {
	return `${machine} ${before}`;
}

/**
 * Which of the commands that ran belongs to which command of the step. Those that weren't clicked are taken in order; one
 * that runs again, or again after it has failed, has the result of its latest run.
 * @returns by index of the block
 */
export function runsOf(
	step: Pick<Step, 'id' | 'blocks'>,
	commands: readonly CommandView[],
	since: number,
	clicks: Clicks = {}
): Map<number, CommandView> {
	const runs = new Map<number, CommandView>();
	for (const [position, run] of commands.entries()) {
		if (run.at < since) continue;
		const same = step.blocks.flatMap((block, index) =>
			block.type === 'command' && block.command.node === run.machine && isSameCommand(run.line, block.command.text)
				? [index]
				: []
		);
		const clicked = clickedBlock(commands, position, clicks);
		const next = same.find((index) => !runs.has(index));
		const before = same.findLast((index) => runs.has(index));
		const index =
			same.find((block) => `${step.id}/${block}` === clicked) ??
			(next === undefined || isRetry(step, runs, before, next) ? before : next);
		// A copy: the command itself changes in place when it ends.
		if (index !== undefined) runs.set(index, { ...run });
	}
	return runs;
}

/** What was clicked last for this machine, since the command before it there. */
function clickedBlock(commands: readonly CommandView[], position: number, clicks: Clicks): string | undefined {
	const { machine } = commands[position]!;
	for (let before = position; before >= 0; before--) {
		const clicked = clicks[clickKey(machine, before)];
		if (clicked !== undefined || commands[before - 1]?.machine === machine) return clicked;
	}
	return undefined;
}

/** A command has failed and runs again, although others stand before the next one like it. */
function isRetry(
	{ blocks }: Pick<Step, 'blocks'>,
	runs: ReadonlyMap<number, CommandView>,
	before: number | undefined,
	next: number
): boolean {
	if (before === undefined || !runs.get(before)!.code) return false;
	return blocks.some(({ type }, i) => type === 'command' && i > before && i < next && !runs.has(i));
}
