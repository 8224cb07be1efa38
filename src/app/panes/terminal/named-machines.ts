import { solutionOf, type Block, type Step } from '../../../core/lesson/lesson-types.ts';

/** A solution that runs on this many machines is about the whole cluster, so their tabs give nothing away. */
const MANY = 4;

/**
 * Returns the machines that keep their tabs in a puzzle: those that its `open` blocks name, and the first, where most
 * commands run.
 */
export function machinesFor(step: Step, open: readonly Block[], machines: readonly string[]): string[] {
	const used = new Set(solutionOf(step).flatMap((action) => (action.type === 'command' ? action.node : [])));
	return machines.filter(
		(machine, i) => i === 0 || (used.size >= MANY && used.has(machine)) || open.some((block) => names(block, machine))
	);
}

/** Returns true if a block has the machine in its prompt, or as code in its text or goal. */
function names(block: Block, machine: string): boolean {
	if (block.type === 'command') return block.command.node === machine;
	return textOf(block).includes(`<code>${machine}</code>`);
}

/** Returns the HTML that a block shows without a click. */
export function textOf(block: Block): string {
	if (block.type === 'check') return block.check.goal;
	return block.type !== 'hint' && 'html' in block ? block.html : '';
}
