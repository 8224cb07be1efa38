import type { Block } from '../../../core/lesson/lesson-types.ts';

/** Returns the machines that these blocks name, in a card's prompt or as code in a text or a goal. */
export function machinesNamedIn(blocks: readonly Block[], machines: readonly string[]): string[] {
	const names = (block: Block, machine: string): boolean => {
		if (block.type === 'command') return block.command.node === machine;
		const html = block.type === 'check' ? block.check.goal : block.type !== 'hint' && 'html' in block ? block.html : '';
		return html.includes(`<code>${machine}</code>`);
	};
	return machines.filter((machine) => blocks.some((block) => names(block, machine)));
}
