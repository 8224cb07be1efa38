import { isSameCommand } from '../../core/lesson/script/same-command.ts';
import type { Step } from '../../core/lesson/lesson-types.ts';
import type { CommandView } from '../../core/view/cluster.ts';

/** The command blocks that the learner clicked. Maps a `clickKey` to "stepId/blockIndex". */
type Clicks = Readonly<Record<string, string>>;

/**
 * Returns the key that identifies a click on a command block.
 * @param before the number of commands that had run on all machines before the click
 */
export function clickKey(machine: string, before: number): string {
	return `${machine} ${before}`;
}

/**
 * Matches executed commands to the step's command blocks. Clicked commands match the clicked block, and typed commands
 * match in order. A repeated command replaces its earlier run.
 * @returns the latest run of each block, by block index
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
		// Store a copy, because the original object is mutated when the command ends.
		if (index !== undefined) runs.set(index, { ...run });
	}
	return runs;
}

/**
 * Returns the block that was clicked to run `commands[position]`. This is the last click for that machine since its
 * previous command.
 */
function clickedBlock(commands: readonly CommandView[], position: number, clicks: Clicks): string | undefined {
	const { machine } = commands[position]!;
	for (let before = position; before >= 0; before--) {
		const clicked = clicks[clickKey(machine, before)];
		if (clicked !== undefined || commands[before - 1]?.machine === machine) return clicked;
	}
	return undefined;
}

/**
 * Returns true if a run retries the failed block `before`, rather than running the identical block `next`. We assume so
 * if a command between the two blocks hasn't run yet.
 */
function isRetry(
	{ blocks }: Pick<Step, 'blocks'>,
	runs: ReadonlyMap<number, CommandView>,
	before: number | undefined,
	next: number
): boolean {
	if (before === undefined || !runs.get(before)!.code) return false;
	return blocks.some(({ type }, i) => type === 'command' && i > before && i < next && !runs.has(i));
}
