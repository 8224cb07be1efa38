import type { Block } from '../../../core/lesson/lesson-types.ts';
import { textOf } from './named-machines.ts';

/**
 * Returns the lines of the cards among a step's `open` blocks, and the docker commands and options in their texts. Hints
 * and the answers to turns are left out, so that the chips give nothing away.
 */
export const shownCommands = (open: readonly Block[]): string[] =>
	open
		.filter(({ turn }) => !turn)
		.flatMap((block) =>
			block.type === 'command' ? block.command.text : (textOf(block).match(/(?<=<code>)(?:docker |-)[^<&]+/g) ?? [])
		)
		.flatMap((text) => text.split('\n'));
