import type { CommandContext } from '../context.ts';
import { Signal, type Process } from '../../sim/process.ts';
import { readLine } from './prompt.ts';

/** Prompts for confirmation. Returns true if the user answers "y" or "yes". */
export function* confirm(context: CommandContext, question: string): Process<boolean> {
	yield* context.print(`${question} [y/N] `);
	try {
		const text = yield* readLine(context);
		return ['y', 'yes'].includes(text.trim().toLowerCase());
	} catch (error) {
		// End the prompt line after Ctrl-C. Newer clients treat Ctrl-C as "no".
		if (error instanceof Signal) yield* context.print('\n');
		if (error instanceof Signal && error.signal === 'SIGINT' && context.era.capabilities.cancels) return false;
		throw error;
	}
}
